import { Command } from 'commander';
import {
  CONNECT,
  type Connect,
  FAMILIES,
  type Family,
  familyNamed,
} from '../../graph/generators/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { WRITERS } from '../../graph/writers/index.ts';
import { drawSeed } from '../../simulation/plan/index.ts';
import { formatExamples } from './flags/examples.ts';
import { createChoiceOption, integerFlag } from './flags/flags.ts';
import { MEASURES_FLAG } from './flags/measure-names.ts';
import { askMissing, type Given, personAtTerminal } from './generate/ask-missing.ts';
import { askedGraphs } from './generate/asked-graphs.ts';
import { checkOrigins } from './generate/check-origins.ts';
import { type MadeGraph, makeGraphs, type Naming, refuseName } from './generate/made-graphs.ts';
import { parameterFlags } from './generate/parameter-flags.ts';
import { type Destination, writeGraphs } from './generate/write-graphs.ts';
import { notice } from './terminal/print.ts';

/** The flags that all families share. The flags of parameters have the parameters' names. */
interface GenerateFlags extends Destination, Naming {
  readonly seed?: number;
  readonly count?: string;
  readonly near?: string;
  readonly measures?: string;
  readonly connect: Connect;
}

/** Creates `gossip generate FAMILY` for random and regular graphs, and `gossip generate --check FILE`. */
export function generateCommand(done: (code: number) => void): Command {
  const command = new Command('generate')
    .description('generate graphs of a family, such as barabasi-albert')
    .argument('[family]', 'graph family; gossip generate FAMILY --help lists its parameters')
    .option('--check <file>', 'regenerate the graphs of this file and check that they are equal')
    .addHelpText(
      'after',
      formatExamples(
        'gossip generate barabasi-albert --node-count 500 --new-edges 2 --output graph.gexf',
        'gossip generate erdos-renyi --node-count 100 --probability 0.1..0.3 --count 5 --output graphs',
      ),
    )
    .action(async (family: string | undefined, { check }: { check?: string }) => {
      // Each known family is a subcommand, so this one is unknown and familyNamed throws.
      if (family !== undefined) familyNamed(family);
      else if (check === undefined) command.help();
      else done(await checkOrigins(check));
    });
  command.commandsGroup('Families:');
  for (const [name, family] of Object.entries(FAMILIES))
    command.addCommand(familyCommand(name, family));
  return command;
}

function familyCommand(name: string, family: Family): Command {
  const parameters = parameterFlags(family);
  const command = new Command(name).description(family.summary).optionsGroup('Parameters:');
  for (const { option } of parameters) command.addOption(option);
  return command
    .optionsGroup('Graphs:')
    .option(
      '--seed <n>',
      'seed of the first graph; each further graph uses the next seed (default: drawn)',
      integerFlag(0, 2 ** 52),
    )
    .option(
      '--count <n>',
      'number of graphs; MxN: N graphs for each of M parameter sets (default: 1)',
    )
    .option(
      '--near <measure=value>',
      'keep the graph whose measure is nearest to this value; with --count K/N, the K nearest of N',
    )
    .option(...MEASURES_FLAG)
    .addOption(
      createChoiceOption(
        '--connect <how>',
        'how to connect a graph in several parts: add edges, keep the largest part, or do nothing',
        CONNECT,
      ).default('edges'),
    )
    .option('--name <name>', 'name of the graph (default: made from the parameters)')
    .option('--series <label>', 'series label, by which Simulations can select the graphs')
    .option('--values', 'add start values, drawn from 1 to the number of nodes')
    .optionsGroup('Output:')
    .option(
      '--output <path>',
      'folder, or file such as graph.gexf or graph.edgelist.gz (default: standard output)',
    )
    .addOption(
      createChoiceOption(
        '--format <format>',
        'output format',
        Object.keys(WRITERS),
        'from --output, or else yaml',
      ),
    )
    .action(async (flags: GenerateFlags & Given) => {
      const { seed = drawSeed() % 2 ** 52, connect, near } = flags;
      refuseName('--name', flags.name);
      const given = await askMissing(parameters, flags, personAtTerminal());
      const { requests, near: chosenBy } = await askedGraphs(name, parameters, given, {
        ...{ count: flags.count, near, measures: flags.measures, seed, connect },
      });
      const tally = { addedEdges: 0, removedNodes: 0, graphs: 0 };
      await writeGraphs(
        counted(makeGraphs(requests, flags, chosenBy), tally),
        requests.length > 1,
        flags,
      );
      const { addedEdges, removedNodes, graphs } = tally;
      if (addedEdges > 0)
        notice(`added ${addedEdges} edges to connect the graphs (--connect none adds no edges)`);
      if (removedNodes > 0)
        notice(`removed ${removedNodes} nodes that are not connected to the largest part`);
      notice(
        `generated ${graphs} ${graphs === 1 ? 'graph' : 'graphs'}; repeat with --seed ${seed}`,
      );
    });
}

function* counted(
  graphs: Iterable<MadeGraph>,
  tally: { addedEdges: number; removedNodes: number; graphs: number },
): Generator<GraphSource> {
  for (const graph of graphs) {
    tally.addedEdges += graph.addedEdges;
    tally.removedNodes += graph.removedNodes;
    tally.graphs++;
    yield graph.source;
  }
}
