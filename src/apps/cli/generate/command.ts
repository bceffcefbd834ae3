import { join } from 'node:path';
import type { Command } from 'commander';
import { GossipError, inputError, spellError } from '../../../base/errors/index.ts';
import { drawSeed } from '../../../base/random/seeds.ts';
import { formatCount } from '../../../base/text/index.ts';
import { contentHash } from '../../../graph/content-hash.ts';
import { isGraphFile } from '../../../graph/formats/index.ts';
import {
  CONNECT,
  type Connect,
  FAMILIES,
  type Family,
  getFamily,
  regenerate,
} from '../../../graph/generators/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { WRITERS } from '../../../graph/writers.ts';
import {
  createGraphRequests,
  type GeneratedGraphSource,
  makeGraphs,
  type NamingOptions,
  validateGraphName,
} from '../../../simulator/generate/graphs.ts';
import type { GivenParameters } from '../../../simulator/generate/parameter-sets.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { summarizeReadGraphs } from '../../../simulator/plan/index.ts';
import { isYaml, readResources } from '../../../simulator/requests/index.ts';
import { createChoiceOption, integerFlag, MEASURES_FLAG } from '../flags/flags.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { toTextFile, writeTexts } from '../output/write-texts.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { notice, printRead } from '../terminal/print.ts';
import { parameterFlags, promptForMissing, terminalStreams } from './parameters.ts';

/** The flags that all graph families share. In addition, each parameter of a family has a flag of the same name. */
interface GenerateFlags extends Destination, NamingOptions {
  readonly seed?: number;
  readonly count?: string;
  readonly near?: string;
  readonly measures?: string;
  readonly connect: Connect;
}

/**
 * Creates the command `gossip generate FAMILY`, which generates random and regular graphs. With `--check FILE`, it
 * verifies previously generated graphs instead.
 */
export function generateCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('generate')
    .description('generate graphs of a family, such as barabasi-albert')
    .argument(
      '[family]',
      'graph family; to list the parameters of a family, run gossip generate FAMILY --help',
    )
    .option(
      '--check <file>',
      'regenerate the graphs that this file contains, and check that the new graphs match the stored ones',
    )
    .examples(
      'gossip generate barabasi-albert --node-count 500 --new-edges 2 --output graph.gexf',
      'gossip generate erdos-renyi --node-count 100 --probability 0.1..0.3 --count 5 --output graphs',
    )
    .action(async (family: string | undefined, { check }: { check?: string }) => {
      // Each known family is a subcommand, so a name that arrives here is unknown, and `getFamily` throws.
      if (family !== undefined) getFamily(family);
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
  const command = new DocumentedCommand(name)
    .description(family.summary)
    .optionsGroup('Parameters:');
  for (const { option } of parameters) command.addOption(option);
  return command
    .optionsGroup('Graphs:')
    .option(
      '--seed <n>',
      'seed of the first graph; each later graph uses the next seed (default: random)',
      integerFlag(0, 2 ** 52),
    )
    .option(
      '--count <n>',
      'number of graphs: 5 generates 5 graphs; 3x5 generates 5 graphs for each of 3 parameter sets (default: 1)',
    )
    .option(
      '--near <measure=value>',
      'a measure and a target value, such as transitivity=0.3; keep only the generated graph that is nearest to the target; with --count 2/10, generate 10 graphs and keep the 2 nearest',
    )
    .option(...MEASURES_FLAG)
    .addOption(
      createChoiceOption(
        '--connect <how>',
        'how to handle a disconnected graph: add edges, keep the largest component, or do nothing',
        CONNECT,
      ).default('edges'),
    )
    .option('--name <name>', 'name of the graph (default: derived from the parameters)')
    .option(
      '--series <label>',
      'give the graphs this series label, so that a Simulation can select them as a group',
    )
    .option('--values', 'give each node a random start value between 1 and the number of nodes')
    .optionsGroup('Output:')
    .option(
      '--output <path>',
      'folder, or file such as graph.gexf or graph.edgelist.gz (default: standard output)',
    )
    .option(...FORCE_FLAG)
    .addOption(
      createChoiceOption(
        '--format <format>',
        'output format',
        Object.keys(WRITERS),
        'from --output, or else yaml',
      ),
    )
    .action(async (flags: GenerateFlags & GivenParameters) => {
      const { seed = drawSeed() % 2 ** 52, connect, near } = flags;
      validateGraphName(flags.name);
      const given = await promptForMissing(parameters, flags, terminalStreams());
      const { requests, near: chosenBy } = await createGraphRequests(name, given, {
        count: flags.count,
        near,
        measures: flags.measures,
        seed,
        connect,
      });
      const tally = { addedEdges: 0, removedNodes: 0, graphs: 0 };
      await writeGraphs(
        counted(makeGraphs(requests, flags, chosenBy), tally),
        requests.length > 1,
        flags,
      );
      const { addedEdges, removedNodes, graphs } = tally;
      if (addedEdges > 0)
        notice(
          `added ${formatCount(addedEdges, 'edge')} to make each graph connected (to add no edges, use --connect none)`,
        );
      if (removedNodes > 0)
        notice(`removed ${formatCount(removedNodes, 'node')} outside the largest component`);
      notice(`generated ${formatCount(graphs, 'graph')}; repeat with --seed ${seed}`);
    });
}

function* counted(
  graphs: Iterable<GeneratedGraphSource>,
  tally: { addedEdges: number; removedNodes: number; graphs: number },
): Generator<GraphSource> {
  for (const graph of graphs) {
    tally.addedEdges += graph.addedEdges;
    tally.removedNodes += graph.removedNodes;
    tally.graphs++;
    yield graph.source;
  }
}

/** Where and how to write graphs. */
interface Destination {
  /**
   * The output path. It is treated as a file if it has the extension of a graph format, and otherwise as a folder.
   * Default: standard output.
   */
  readonly output: string | undefined;
  /** A key of WRITERS. Default: from the extension of the file, or else YAML. */
  readonly format: string | undefined;
  /** Only YAML supports `series` and `values`. */
  readonly series?: string;
  readonly values?: boolean;
}

/** The only format that stores everything about a graph and can hold several graphs in one file. */
const LOSSLESS_FORMAT = 'yaml';

/**
 * Writes graphs one after the other, each as soon as it is generated.
 *
 * @param several whether there is more than one graph
 * @throws GossipError `input` before the first graph is generated, if the output format cannot hold the graphs
 */
async function writeGraphs(
  graphs: Iterable<GraphSource>,
  several: boolean,
  { output, format, ...more }: Destination,
): Promise<void> {
  const ending = /\.([a-z]+)(\.gz)?$/.exec(output ?? '');
  const named = ending !== null && Object.hasOwn(WRITERS, ending[1]) ? ending[1] : null;
  if (output !== undefined && named === null && (isYaml(output) || isGraphFile(output))) {
    const endings = Object.keys(WRITERS).map((key) => `.${key}`);
    throw inputError(
      `--output ${output}: it must be a folder, or end in one of ${endings.join(', ')}`,
    );
  }
  const chosen = format ?? named ?? LOSSLESS_FORMAT;
  if (named !== null && named !== chosen)
    throw inputError(`--format ${chosen} contradicts --output, which ends in .${named}`);
  const unsupportedFlag = (['values', 'series'] as const).find((flag) => more[flag]);
  if (unsupportedFlag !== undefined && chosen !== LOSSLESS_FORMAT)
    throw inputError(
      `--${unsupportedFlag} is not supported by the format "${chosen}": use --format yaml`,
    );
  const isFolder = output !== undefined && named === null;
  if (several && !isFolder && chosen !== LOSSLESS_FORMAT)
    throw inputError(`a ${chosen} file holds only one graph: pass a folder to --output`);
  if (!isFolder) {
    const write = WRITERS[chosen];
    const texts = function* () {
      for (const graph of graphs) yield* write(graph);
    };
    return writeTexts(output, texts());
  }
  const files = function* () {
    for (const graph of graphs)
      yield toTextFile(join(output, `${graph.name}.${chosen}`), WRITERS[chosen](graph));
  };
  await writeOutputs(files(), output);
}

/**
 * Regenerates the graphs of a file and prints whether each matches. Returns the exit code, which is 1 if any graph
 * differs.
 */
async function checkOrigins(path: string): Promise<number> {
  const { graphs } = await readResources([path]);
  printRead(summarizeReadGraphs(graphs));
  if (graphs.length === 0) throw inputError('the file contains no graph', { place: path });
  let code = 0;
  for (const source of graphs) {
    const { isSame, said } = checkOrigin(source);
    if (!isSame) code = 1;
    console.log(`${source.name} ${said}`);
  }
  return code;
}

/**
 * Regenerates a graph from its recorded origin (family, parameters and seed), and compares the result with the given
 * graph. `said` describes the outcome, and is printed after the name of the graph.
 */
function checkOrigin({ origin, graph }: GraphSource): { isSame: boolean; said: string } {
  if (origin === undefined)
    return {
      isSame: false,
      said: 'has no record of how it was generated, so it cannot be generated again',
    };
  try {
    const made = regenerate(origin, graph);
    const isSame = made !== null && Buffer.from(contentHash(made.graph)).equals(contentHash(graph));
    const description = `${isSame ? 'equals' : 'differs from'} the ${origin.family} graph with seed ${origin.seed}`;
    return { isSame, said: description };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return {
      isSame: false,
      said: `cannot be generated again: ${spellError(error, spellFlag).words}`,
    };
  }
}
