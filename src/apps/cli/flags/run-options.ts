import { availableParallelism } from 'node:os';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { NODE_ORDERS } from '../../../graph/index.ts';
import { AGGREGATES, SCHEDULES } from '../../../model/index.ts';
import { valueOfText } from '../../../model/strategies/parameters.ts';
import { PROTOCOLS_FLAG, STRATEGIES_FLAG } from './code-folders.ts';
import { RESULTS_FLAG } from './default-results.ts';
import { faultOptions } from './fault-flags.ts';
import {
  createChoiceOption,
  integerFlag,
  listFlag,
  numberFlag,
  numbersFlag,
  wordFlag,
} from './flags.ts';

const MOST = Number.MAX_SAFE_INTEGER;

/** Adds the options of RunFlags: the simulation, its preparation, and its results. */
export function runOptions(
  command: Command,
  formats: readonly string[] = ['table', 'json', 'csv'],
): Command {
  simulationOptions(command).optionsGroup('Preparation:');
  return preparingOptions(command)
    .optionsGroup('Results:')
    .option(...RESULTS_FLAG)
    .option('--resume', 'continue an interrupted simulation with its seed')
    .addOption(
      createBooleanOption('--visualize', 'write each round as GEXF, and each run as GIF and PNG'),
    )
    .addOption(
      createChoiceOption(
        '--history <kind>',
        'details to store of each run',
        ['rounds', 'changes', 'summaries', 'none'],
        'rounds, or none above 10000 nodes',
      ),
    )
    .addOption(createChoiceOption('--format <format>', 'output format', formats).default('table'))
    .option(
      '--baseline <a>',
      'algorithm that speed-ups are relative to (default: the one named default, or else the first)',
    )
    .option('--with-measures <a,b,…>', 'also print these measures of the graphs', listFlag);
}

/** Creates an option that may be followed by true or false, to override a field of Simulations. */
function createBooleanOption(flag: string, description: string): Option {
  return new Option(`${flag} [boolean]`, description).argParser(
    (text) => wordFlag(['true', 'false'])(text) === 'true',
  );
}

/** Adds the options that define a simulation. */
function simulationOptions(command: Command): Command {
  const chosen = command
    .optionsGroup('Simulation (flags override the fields of Simulation resources):')
    .option(
      '--algorithm <a,b,…>',
      'how nodes choose partners (gossip strategies lists all algorithms)',
      listFlag,
    )
    .option(
      '--repetitions <n>',
      'runs of each parameter combination (default: 30, or as in the Simulation)',
      integerFlag(1, 1e6),
    )
    .option(
      '--factor <x,…>',
      'weight of neighbors on the favored side of the community border (default: 1.5)',
      numbersFlag,
    )
    .addOption(
      createChoiceOption(
        '--favor <side>',
        'side of the community border that --factor favors',
        ['inside', 'outside'],
        'inside',
      ),
    )
    .option(
      '--prior-partner-factor <x,…>',
      'for algorithms with memory: factor for the weight of previous partners, 0 to 1 (default: 0.5)',
      numbersFlag,
    )
    .option(
      '--weighting-param-a <x,…>',
      'share of community weights, 0 to 1; the rest is the node measure (default: 0.5)',
      numbersFlag,
    )
    .option('--parameter <name=x,…>', 'parameter of a custom strategy', parameterFlag);
  const common = startOptions(orderOptions(chosen))
    .option(
      '--communities <which>',
      'louvain: detect communities; planted: use those of the graph; or a file with the community of each node (default: louvain)',
    )
    .addOption(
      createBooleanOption('--random-initialization', 'draw start values from 0 to 100 at random'),
    )
    .option(
      '--tolerance <x>',
      'with --aggregate mean: final max - min as a share of the initial max - min (default: 0.001)',
      numberFlag,
    )
    .option(
      '--max-rounds <n>',
      'stop runs that have not converged after this many rounds (default: 10000)',
      integerFlag(1, 1e9),
    )
    .option(
      '--measure-decimals <n>',
      'round node measures to this many decimals (default: 4; unrounded above 1000 nodes)',
      integerFlag(1, 15),
    )
    .option(
      '--seed <n>',
      'random seed; the same seed repeats the same runs (default: drawn)',
      integerFlag(0, MOST),
    )
    .option('--name <name>', 'name of the simulation (default: from the first path)')
    .option('--from <manifest>', 'repeat the simulation of this manifest.json');
  return faultOptions(exchangeOptions(common));
}

/** Adds the options for how nodes combine values, and in which order they play. */
function orderOptions(command: Command): Command {
  return command
    .addOption(
      createChoiceOption(
        '--aggregate <a>',
        'value that nodes keep after an exchange',
        AGGREGATES,
        AGGREGATES[0],
      ),
    )
    .addOption(
      createChoiceOption(
        '--schedule <s>',
        'order in which nodes initiate exchanges in a round',
        SCHEDULES,
        SCHEDULES[0],
      ),
    );
}

/** Adds the options for what nodes do in an exchange, and for their clocks. */
function exchangeOptions(command: Command): Command {
  return command
    .optionsGroup('Simulation: protocol and clocks:')
    .option(
      '--protocol <name>',
      'what two nodes tell each other; gossip protocols lists all (default: push-pull)',
    )
    .option('--fan-out <k>', 'number of partners per turn (default: 1)', integerFlag(1, 1000))
    .option(
      '--interest <after,by,k>',
      'nodes lose interest in a rumor after feedback or blind, by counter or coin: feedback,counter,2 (default: never)',
      interestFlag,
    )
    .option(
      '--clock <rate>',
      'with --schedule asynchronous, turns per round of each node: 1, degree or a node attribute (default: 1)',
      (text) => ({ rate: text === '1' ? 1 : text }),
    );
}

/** Adds the options for what nodes start with. */
function startOptions(command: Command): Command {
  return command
    .addOption(
      createChoiceOption(
        '--order-nodes <by>',
        'order of nodes with text labels',
        NODE_ORDERS,
        'file',
      ),
    )
    .addOption(
      createChoiceOption(
        '--start <s>',
        'start values of the nodes',
        ['values', 'numbers', 'random', 'source'],
        'values if the graph has any, or else random',
      ),
    )
    .option(
      '--source <id>',
      'informed node for --start source: its id, random or max-degree (default: random)',
    )
    .option(
      '--sources <n>',
      'number of informed nodes for --start source, all random (default: 1)',
      integerFlag(1, 1e9),
    )
    .addOption(
      createChoiceOption(
        '--redraw <when>',
        'draw new start values for each',
        ['graph', 'run'],
        'graph',
      ),
    );
}

/** Adds the options for custom code, betweenness and threads. */
export function preparingOptions(command: Command): Command {
  return command
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option('--exact', 'compute exact betweenness, even if it takes over 10 minutes')
    .option('--sample <k>', 'estimate betweenness from k nodes', integerFlag(1, 2 ** 32))
    .option('--jobs <n>', 'number of worker threads', integerFlag(1, 1024), availableParallelism());
}

/** Parses a flag name=value[,value…] into a record of lists. A repeated flag adds to them. */
function parameterFlag(
  text: string,
  before: Record<string, (number | string)[]> = {},
): Record<string, (number | string)[]> {
  const [name, values, ...others] = text.split('=');
  if (!name || !values || others.length > 0) {
    throw new InvalidArgumentError('It must be name=value or name=value,value.');
  }
  const more = values.split(',').map((item) => valueOfText(item.trim()));
  return { ...before, [name]: [...(Object.hasOwn(before, name) ? before[name] : []), ...more] };
}

/** Parses a flag after,by,k. The schema of the spec checks the words. */
function interestFlag(text: string): { after: string; by: string; k: number } {
  const [after, by, k, ...others] = text.split(',').map((part) => part.trim());
  if (!k || others.length > 0) {
    throw new InvalidArgumentError('It must have three parts, such as feedback,counter,2.');
  }
  return { after, by, k: Number(k) };
}
