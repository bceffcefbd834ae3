/**
 * The table of settings, which are the fields of a Simulation's spec. It is the single source for the YAML schema, the
 * CRD, the command-line flags, the fields of studies, the library's options, the web UI's form, the result columns, and
 * the conditions under which runs can be compared.
 */

import { bytesToHex } from '@noble/hashes/utils.js';
import * as z from 'zod';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { amountIn, amountProblem, withUnit } from '../../base/schema/amount.ts';
import { createMapSchema, isList, orOne } from '../../base/schema/index.ts';
import { isRecord } from '../../base/schema/record.ts';
import { amountText, type Dimension, parseAmount } from '../../base/schema/units.ts';
import { splitCamelCase } from '../../base/text/index.ts';
import { CONNECT } from '../../graph/generators/connect.ts';
import { NODE_ORDERS } from '../../graph/index.ts';
import { MAX_NODE_TABLE_LENGTH, TOO_LONG } from '../../graph/node-data/node-table.ts';
import { faultSpec, untilSpec } from './faults/fault-spec.ts';
import { AGGREGATES } from './node/aggregate.ts';
import { SCHEDULES } from './schedule/schedule.ts';
import { describePart } from './setting-parts.ts';
import type { SettingTexts } from './setting-texts.ts';
import { regionsSpec, SHIPPED_REGIONS } from './time/regions.ts';
import {
  DEFAULT_ITEM_BYTES,
  DEFAULT_MTU,
  DEFAULT_STREAMS,
  MAX_ITEMS,
  MAX_TIME_MICROS,
  MAX_UPLOAD,
  MTU_RANGE,
  STREAMS,
  UPLINKS,
} from './time/settings.ts';

/**
 * How a simulation runs:
 * - `rounds`: in rounds
 * - `exchanges`: as a timed simulation of an exchange protocol
 * - `broadcasts`: as a timed simulation of a broadcast or membership protocol (a `TimedProtocol`)
 */
export type Mode = 'rounds' | 'exchanges' | 'broadcasts';

/**
 * What a setting is to a comparison. An answer recommends values only for the first three, which an operator chooses. A
 * limit must hold for every value of the others.
 * - `parameter`: the strategy, or one of its parameters
 * - `compared`: what nodes do in an exchange, such as the protocol
 * - `tuning`: any other choice, such as the transport of streams
 * - `condition`: the network, the faults or the start. Runs that differ in it are never in the same table.
 * - `setup`: a condition of the experiment itself, such as its length, which the planner may derive from other settings
 * - `replicate`: selects the random draws, and so only repeats the experiment
 * - `output`: has no effect on the runs
 */
export type Role =
  | 'parameter'
  | 'compared'
  | 'tuning'
  | 'condition'
  | 'setup'
  | 'replicate'
  | 'output';

/** The declaration of a setting. Only `schema`, `help` and `role` are required for it to work in every interface. */
export interface Setting extends SettingTexts {
  /**
   * The zod schema of the setting's values. Do not add `.optional()`, because every setting is optional anyway. New
   * settings must not use zod's `.default()`, because that value would become part of every simulation id. Use the
   * `default` field below instead.
   */
  readonly schema: z.ZodType;
  readonly help: string;
  readonly role: Role;
  /**
   * The modes in which the setting applies. In other modes, any value except the default is rejected. Default: all
   * modes.
   */
  readonly modes?: readonly Mode[];
  /**
   * The dimension (duration, size or rate) of a setting whose values have a unit. Tables store such values as plain
   * numbers; see `toNumericColumn`.
   */
  readonly dimension?: Dimension;
  /**
   * The value that is equivalent to omitting the setting. If the setting has this value, it is left out of simulation
   * ids, manifests and result rows.
   */
  readonly default?: unknown;
  /**
   * The value that the planner fills in when a new simulation omits the setting. Declare it only if it is a constant
   * and differs from `default`. Analysis results only mention the setting if its value differs from `assumed`.
   */
  readonly assumed?: number | string;
  /** Describes the default in the help, if the default is not a single value. */
  readonly defaultText?: string;
  /**
   * Whether the setting is passed to the nodes as part of their behavior (see `NodeSettings`). If such a setting has a
   * non-default value, the engine uses its general round loop instead of an optimized loop.
   */
  readonly isNodeSetting?: true;
  /**
   * Set to false to leave the setting out of a simulation's id. Use this if the setting already affects the id
   * indirectly, by changing the simulation's graphs or executions.
   */
  readonly isInId?: false;
  /**
   * The placeholder that the help shows for the flag's value, such as `file` in `--node-table <file>`. null if the
   * setting has no command-line flag. The flag's name is always the setting's name in kebab case.
   */
  readonly flag?: string | null;
  /**
   * The name of the result column in simulations that use the setting, or null for no column. Default: the setting's
   * name in snake case, followed by its unit.
   */
  readonly column?: string | null;
  /**
   * Formats a value of the setting as text for result columns and comparisons. By default, an object value is shown as
   * a list of its field names and values.
   */
  text?(value: never): string;
  /**
   * The reason why the setting accepts only one value on the command line and in studies. It is shown in the error
   * message. Without this field, the setting accepts a list of values, and each value is simulated.
   */
  readonly singleValueReason?: string;
  /** Set to false if the setting is not available in study files. */
  readonly isInStudy?: false;
  /** Set to false if the setting is not available as an option of the library function `simulate`. */
  readonly isInLibrary?: false;
}

const text = z.string().max(1000);
const MAX_SWEEP_LENGTH = 1000;
const list = <T extends z.ZodType>(item: T) => z.array(item).min(1).max(MAX_SWEEP_LENGTH);
const parameter = z.union([z.number(), text, z.boolean().transform(String)]);
const parameterValues = z.union(
  [...parameter.options, list(parameter)],
  `it must be a number, a text, or a list of 1 to ${MAX_SWEEP_LENGTH} of them`,
);
/** The maximum length of a Kubernetes label key, which consists of a prefix, a slash and a name. */
const MAX_LABEL_KEY_LENGTH = 317;

/** The maximum length of the `source` string. */
export const MAX_SOURCE_LENGTH = 10_000;

/**
 * Returns a short name for a node table or latency table, such as table:3fa9c1d2, for use in result rows and
 * comparisons. The name contains the first 8 hex digits of the hash of the table's content.
 */
export function tableName(content: string): string {
  const hash = createSha256();
  hash.update(content);
  return `table:${bytesToHex(hash.digest()).slice(0, 8)}`;
}

const node = z.union(
  [z.int().min(0), z.string().max(MAX_SOURCE_LENGTH)],
  `it must be a node or a list of nodes, with at most ${MAX_SOURCE_LENGTH} characters`,
);
/**
 * The schema of the `source` setting. A list of several nodes is converted to a JSON string, so that the setting is a
 * scalar in manifests, result rows and Kubernetes resources alike.
 */
const source = z.preprocess((value) => {
  const { data: nodes } = list(node).safeParse(value);
  return nodes === undefined ? value : nodes.length === 1 ? nodes[0] : JSON.stringify(nodes);
}, node);

const interest = z.strictObject({
  after: describePart(z.enum(['feedback', 'blind']).default('feedback'), {
    help: 'which exchanges count toward losing interest: "feedback" counts only exchanges in which the other node already knew the rumor, and "blind" counts all exchanges',
    label: 'Exchanges that count',
  }),
  by: describePart(z.enum(['counter', 'coin']).default('counter'), {
    help: 'with "counter", a node loses interest after k counted exchanges; with "coin", it loses interest with probability 1 / k after each counted exchange',
    label: 'How a node gives up',
  }),
  k: describePart(z.int().min(1).max(1_000_000).default(1), {
    help: 'number of counted exchanges after which a node loses interest; with the rule "coin", this is the average number',
    label: 'Exchanges until a node gives up (k)',
    hint: 'By default, nodes never stop spreading the rumor. Setting any field in this group turns on loss of interest, and k then defaults to 1.',
  }),
});

const clock = z.strictObject({
  rate: describePart(
    z.union([z.literal(1), text], 'it must be 1, "degree", or the name of a node attribute'),
    {
      help: 'each node\'s mean number of turns per round: 1, "degree", or the name of a numeric node attribute in the graph\'s file',
      label: 'Turns per round',
    },
  ),
});

const ROUNDS = ['rounds'] as const;
const TIME = ['exchanges', 'broadcasts'] as const;
const TURNS = ['rounds', 'exchanges'] as const;
const BROADCASTS = ['broadcasts'] as const;

const TIMES = { least: 0, most: MAX_TIME_MICROS };
const time = { schema: amountIn('duration', TIMES), dimension: 'duration', modes: TIME } as const;
const positiveTime = { ...time, schema: amountIn('duration', { ...TIMES, least: 1 }) } as const;

/** Matches what is meant as a duration or a range, even with a mistake such as `5 secs` or `10-50ms`, but no file name. */
const DURATIONS = /^-?\.?\d(?!.*(\.[a-z]\w*$|[/\\_]|[a-z]-[a-z]))/is;

/**
 * The schema of the `latency` setting. A duration or a range of durations is normalized to its canonical string. Any
 * other string, such as a file name, is left for the planner to interpret.
 */
const latency = withUnit((text, reject) => {
  if (text.trim() === '') return reject('it is empty: use a duration, such as 50ms');
  if (!DURATIONS.test(text.trim())) return text;
  const ends = text.split('..');
  const problem = ends.map((end) => amountProblem(end, 'duration', TIMES)).find(Boolean);
  if (problem)
    return reject(ends.length > 1 ? `${problem}; write a range as 10ms..150ms` : problem);
  const [low, high = low] = ends.map((end) => parseAmount(end, 'duration')!);
  if (ends.length > 2 || high < low) {
    return reject('a range must have two bounds with the lower bound first, such as 10ms..150ms');
  }
  return [...new Set([low, high])].map((end) => amountText(end, 'duration')).join('..');
});

/** The largest number of partners per turn. */
export const MAX_FAN_OUT = 1000;

/**
 * The default number of repetitions of a live simulation. It is low because live runs take real time. It cannot be
 * lower, because confidence intervals need at least this many runs.
 */
export const LIVE_REPETITIONS = 5;

/**
 * All settings. Manifests list them in this order, so do not reorder existing settings. New settings can be inserted
 * anywhere.
 */
export const SETTINGS = {
  algorithm: {
    schema: text.default('default'),
    help: 'the strategy that chooses a node\'s partner; run "gossip strategies" to list the available strategies; outside a cluster, "all" stands for the 28 algorithms of the original Python implementation and your custom ones',
    role: 'parameter',
    label: 'Strategies',
  },
  repetitions: {
    schema: z.int().min(1).max(1_000_000).default(1),
    help: 'number of runs for each graph and each combination of parameters',
    defaultText: `30, but 1 in a Simulation resource; ${LIVE_REPETITIONS} for live runs`,
    role: 'replicate',
    column: null,
    singleValueReason:
      'raising the number of repetitions only adds runs and keeps the earlier runs the same, so give only the largest number',
    hint: 'Number of runs for each combination of settings.',
  },
  randomInitialization: {
    schema: z.boolean(),
    help: 'draw random start values from 0 to 100',
    defaultText: 'true if the graph has no valueList',
    role: 'condition',
    modes: TURNS,
    column: null,
    isInLibrary: false,
    label: 'Random start values',
    hint: 'Gives each node a random start value from 0 to 100. By default, random values are used only if the graph has no node values.',
  },
  visualize: {
    schema: z.boolean().default(false),
    help: 'write pictures of each run: a GEXF file for each round, an animated GIF, and a PNG of up to six rounds',
    role: 'output',
    modes: ROUNDS,
    column: null,
    singleValueReason: 'writing pictures does not affect the runs',
    isInStudy: false,
    isInLibrary: false,
    label: 'Save pictures',
  },
  factor: {
    schema: orOne(list(z.number().gt(0))),
    help: 'weight of the favored neighbors, which the setting "favor" selects; other neighbors have weight 1; multiple values define a sweep',
    assumed: 1.5,
    role: 'parameter',
    isInId: false,
    phrase: 'factor {}',
  },
  priorPartnerFactor: {
    schema: orOne(list(z.number().min(0).max(1))),
    help: 'for algorithms with memory, the weight of a previous partner is multiplied by this factor, from 0 to 1; multiple values define a sweep',
    assumed: 0.5,
    role: 'parameter',
    isInId: false,
    term: 'memory factor',
    phrase: 'memory factor {}',
  },
  weightingParamA: {
    schema: orOne(list(z.number().min(0).max(1))),
    help: 'for strategies that mix community-based weights with a centrality, the share of the mix that comes from the community-based weights, from 0 to 1; multiple values define a sweep',
    assumed: 0.5,
    role: 'parameter',
    isInId: false,
    term: 'community share',
    phrase: 'community share {}',
  },
  favor: {
    schema: z.enum(['inside', 'outside']),
    help: 'which neighbors get the weight from the setting "factor": those inside the node\'s community, or those outside it',
    assumed: 'inside',
    role: 'parameter',
    isInId: false,
    flag: 'side',
    phrase: 'favors {}',
  },
  parameters: {
    schema: createMapSchema(1000, parameterValues, 100).default({}),
    help: 'parameters of a custom strategy or of a broadcast or membership protocol, by name; each parameter takes one value, or a list of values to sweep',
    role: 'parameter',
    isInId: false,
  },
  aggregate: {
    schema: z.enum(AGGREGATES).default('minimum'),
    help: 'how the two nodes of an exchange combine their values',
    role: 'condition',
    modes: TURNS,
    label: 'What nodes agree on',
    placeInTitles: 8,
    phrase: '{}',
    valuePhrases: { mean: 'averaging' },
  },
  protocol: {
    schema: text,
    help: 'the protocol that defines what nodes send each other; run "gossip protocols" for a list',
    default: 'push-pull',
    role: 'compared',
    placeInTitles: 1,
  },
  fanOut: {
    schema: z.int().min(1).max(MAX_FAN_OUT),
    help: 'number of partners that a node chooses per turn',
    default: 1,
    role: 'compared',
    modes: TURNS,
    isNodeSetting: true,
    flag: 'k',
    term: 'fan-out',
    placeInTitles: 6,
    phrase: 'fan-out {}',
  },
  interest: {
    schema: interest,
    help: 'the rule by which nodes lose interest in a rumor and stop spreading it',
    defaultText: 'never',
    role: 'compared',
    modes: ROUNDS,
    isNodeSetting: true,
    text: (rule?: z.output<typeof interest>) =>
      rule === undefined ? 'never lost' : `${rule.after} ${rule.by} ${rule.k}`,
    label: 'Loss of interest in a rumor',
    absentText: 'interest never lost',
    placeInTitles: 7,
  },
  beta: {
    schema: z.number().min(0).max(1),
    help: 'with the protocols sir, si and cascade, the probability that an active node passes the rumor to a given neighbor in a round',
    role: 'compared',
    modes: ROUNDS,
    isNodeSetting: true,
    flag: 'p',
    hint: 'The probability that an active node passes the rumor to a given neighbor in a round, from 0 to 1.',
    placeInTitles: 3,
  },
  gamma: {
    schema: z.number().min(0).max(1),
    help: 'with the protocol sir, the probability that an active node stops permanently at the end of a round',
    defaultText: '0 with si, and 1 with cascade',
    role: 'compared',
    modes: ROUNDS,
    isNodeSetting: true,
    flag: 'p',
    hint: 'In SIR, the probability that an active node stops at the end of a round, from 0 to 1.',
    placeInTitles: 4,
  },
  tolerance: {
    schema: z.number().gt(0).lt(1).default(0.001),
    help: 'with aggregate: mean, a run has converged when the spread of the values (max - min) has fallen to this fraction of the initial spread',
    role: 'condition',
    modes: TURNS,
    hint: 'The nodes count as agreeing once the range of their values (maximum minus minimum) has shrunk to this fraction of the initial range.',
    placeInTitles: 'minor',
  },
  schedule: {
    schema: z.enum(SCHEDULES).default('ascending'),
    help: 'the order in which nodes start their exchanges in a round; the protocols sir, si and cascade are always synchronous',
    role: 'condition',
    modes: TURNS,
    placeInTitles: 9,
    phrase: '{} schedule',
  },
  orderNodes: {
    schema: z.enum(NODE_ORDERS),
    help: 'how to order nodes that have text labels: "file" keeps their order in the file, and "name" sorts them by name',
    defaultText: 'file',
    role: 'setup',
    isInId: false,
    flag: 'by',
    column: null,
    label: 'Order of named nodes',
  },
  connect: {
    schema: z.enum(CONNECT),
    help: 'how to handle a disconnected graph: "largest" keeps only the largest connected component (or, if you name a source node, the component that contains it); "edges" joins the components with random edges; "none" uses the graph as it is',
    defaultText: '"largest", or "none" if you set a round limit or use a membership protocol',
    role: 'setup',
    isInId: false,
    flag: 'how',
    column: null,
    label: 'If the graph is disconnected',
  },
  start: {
    schema: z.enum(['values', 'numbers', 'random', 'source']),
    help: 'what the nodes start with: "values" uses the valueList of the graph, or else the node attribute "value"; "numbers" uses the numeric node ids; "random" draws random values; "source" starts a rumor that only the source nodes know',
    assumed: 'random',
    defaultText: '"values" if the graph has a valueList, otherwise "random"',
    role: 'condition',
    label: 'Start values',
    hint: "Nodes can start with the values stored in the graph, their node numbers, random values, or a rumor that only a source node knows. The default is the graph's values, or random values if the graph has none.",
    phrase: 'start {}',
    valuePhrases: {
      source: 'a rumor',
      values: 'values from the graph',
      numbers: 'node ids as values',
      random: 'random values',
    },
  },
  source: {
    schema: source,
    help: 'with start: source, the nodes that know the rumor first; with a broadcast or membership protocol, the nodes that publish the items. Use a list of ids or names (such as ann,bob), a selection by attribute (such as class=home), or one of the keywords "random" and "max-degree"',
    assumed: 'random',
    role: 'condition',
    flag: 'nodes',
    label: 'Informed node',
    hint: 'The nodes that know the rumor at the start. Enter node names, such as "ann,bob". You can also enter "random" for a random choice, or "max-degree" for the node with the most neighbors.',
    phrase: 'source {}',
    valuePhrases: { random: 'random source' },
  },
  sources: {
    schema: z.int().min(1),
    help: 'with start: source, the number of nodes that know the rumor first; they are chosen at random unless the setting "source" names them',
    default: 1,
    role: 'condition',
    modes: TURNS,
    label: 'Number of informed nodes',
    hint: 'The nodes are chosen at random, unless you name them.',
    placeInTitles: 11,
    phrase: '{source}',
  },
  clock: {
    schema: clock,
    help: 'with schedule: asynchronous, how often each node takes a turn',
    default: { rate: 1 },
    role: 'condition',
    modes: TURNS,
    column: 'clock_rate',
    text: ({ rate }: z.output<typeof clock>) => String(rate),
    label: 'Turns per round',
    placeInTitles: 10,
  },
  runningFor: {
    schema: z.int().min(0).max(1_000_000),
    help: 'simulate a cluster that has run for this many rounds, up to 1,000,000, before the start values appear; nodes keep one random order of turns, as with equal clocks and random phases, and those rounds have the faults of round 1',
    defaultText: 'none, so all nodes start when the values appear',
    role: 'condition',
    modes: ROUNDS,
    flag: 'rounds',
    label: 'Rounds before the news',
    hint: 'For a cluster that is already running. Nodes keep one random order of turns, and the faults of round 1 hold during these rounds. 0 is a cold start in such an order.',
    placeInTitles: 10,
    phrase: 'running for {round}',
    absentText: 'no running cluster',
  },
  faults: {
    schema: faultSpec,
    help: 'simulated faults',
    defaultText: 'none',
    role: 'condition',
    absentText: 'no faults',
    placeInTitles: 5,
  },
  until: {
    schema: untilSpec,
    help: 'when a run ends',
    defaultText: 'when all running nodes agree',
    role: 'condition',
    modes: ROUNDS,
    label: 'End of a run',
    placeInTitles: 12,
  },
  redraw: {
    schema: z.enum(['graph', 'run']).default('graph'),
    help: 'draw random start values and sources, and the random edges of a broadcast without a graph file, again for each run, or once for all runs',
    defaultText: '"run"',
    role: 'condition',
    flag: 'when',
    label: 'Draw at random for each',
    placeInTitles: 'minor',
    phrase: 'drawn at random for each {}',
  },
  communities: {
    schema: z.enum(['louvain', 'planted'], 'it must be "louvain" or "planted"'),
    help: 'how to find the communities of the graph: "louvain" detects them with the Louvain method, and "planted" uses the communities stored with the graph',
    default: 'louvain',
    role: 'tuning',
    column: null,
  },
  seed: {
    schema: z.int().min(0).max(Number.MAX_SAFE_INTEGER),
    help: 'seed of all random numbers; the same seed gives the same runs',
    defaultText: 'a random seed, which is saved with the results',
    role: 'replicate',
    hint: 'The same seed gives the same runs. All simulations of this form share it.',
  },
  maxRounds: {
    schema: z.int().min(1).max(1_000_000_000),
    help: 'stop a run after this many rounds, even if it has not converged',
    assumed: 10_000,
    role: 'setup',
    modes: ROUNDS,
    label: 'Round limit',
    placeInTitles: 'minor',
    phrase: 'at most {round}',
  },
  measureDecimals: {
    schema: z.int().min(1).max(15),
    help: 'number of decimal places to which graph measures are rounded',
    defaultText: '4 for graphs with up to 1,000 nodes; no rounding for larger graphs',
    role: 'tuning',
    label: 'Decimals of measures',
    placeInTitles: 'minor',
  },
  nodes: {
    schema: z.int().min(2).max(10_000_000),
    help: 'simulate this many nodes, without a graph file',
    defaultText: 'the nodes of the graph',
    role: 'setup',
    column: null,
    hint: 'The number of nodes to simulate.',
  },
  nodeTable: {
    schema: z.string().min(1).max(MAX_NODE_TABLE_LENGTH, TOO_LONG),
    help: 'a table of node attributes, such as "region", "latitude", "longitude", "upload" or "class". Without a graph, each row defines one node, or several nodes if the row has a value in the column "count". On the command line and in study files, give a file name; everywhere else, give the text itself, as CSV or JSON',
    role: 'condition',
    flag: 'file',
    text: (table?: string) => (table === undefined ? 'none' : tableName(table)),
    hint: 'An optional table with a row for each node or group of nodes, and columns such as region, upload, class and count.',
    placeInTitles: 'notable',
  },
  peers: {
    schema: z.int().min(1).max(10_000),
    help: 'number of neighbors per node in the generated random graph; only applies to a broadcast protocol without a graph file',
    assumed: 20,
    defaultText: '20, or fewer in a small network',
    role: 'tuning',
    modes: BROADCASTS,
    phrase: '{peer}',
  },
  latency: {
    ...time,
    schema: latency,
    help: `the one-way delay of a message. Use a duration such as 50ms; a range such as 10ms..150ms, to draw a delay for each pair of nodes; "edges" or "edges:NAME", to read the delay from an edge attribute; "distance", to compute the delay from the nodes' coordinates; "regions", or a subset such as "regions:east-us,west-europe", to use the built-in latencies between regions (${SHIPPED_REGIONS.names.join(', ')}); or a file with a table of latencies between sites`,
    defaultText:
      'in a timed simulation, the latencies on the edges, or those between the locations in the node table; without these, 50ms for a broadcast or membership protocol; 0ms in live runs, and for an exchange protocol if "period" is set; otherwise the simulation has no latency and runs in rounds',
    role: 'condition',
    flag: 'delay',
    hint: 'The one-way delay: 50ms, a range such as 10ms..150ms, "regions", or an uploaded table. If it is empty, protocols that spread a value run in rounds, and the others get the latencies of the graph or the node table, or else 50ms.',
    topic: 'network',
  },
  regions: {
    schema: regionsSpec,
    help: 'a custom table of latencies between regions; if it is set, the latency setting defaults to "regions"',
    defaultText: 'eight Azure regions',
    role: 'setup',
    modes: TIME,
    flag: null,
    column: null,
    singleValueReason: 'to compare several tables, list their files in the latency setting',
  },
  roundTrip: {
    schema: z.boolean(),
    help: 'whether the latencies in a table or an edge attribute are round-trip times, which are then halved',
    defaultText: 'inferred from the table header, table title or attribute name; otherwise false',
    role: 'condition',
    modes: TIME,
    singleValueReason: 'the latencies in a file are either one-way or round-trip times',
    label: 'Round-trip times',
    topic: 'network',
  },
  latencyUnit: {
    schema: z.enum(['s', 'ms', 'us', 'ns']),
    help: 'the unit of the latencies in a table or an edge attribute',
    defaultText: 'inferred from the table header, table title or attribute name; otherwise ms',
    role: 'condition',
    modes: TIME,
    flag: 'unit',
    singleValueReason: 'the latencies in a file have only one unit',
    label: 'Unit of the latencies',
    topic: 'network',
  },
  latencyColumn: {
    schema: text.min(1),
    help: 'where to read the latencies: the name or position (starting at 1) of a table column, or the name of an edge attribute',
    defaultText: 'the column whose name suggests a latency, a mean or a median',
    role: 'setup',
    modes: TIME,
    column: null,
    singleValueReason:
      'to compare edge attributes, list them in the latency setting, as in edges:min,edges:max',
    label: 'Column of the latencies',
    topic: 'network',
  },
  jitter: {
    ...time,
    help: 'mean of the random extra delay added to each message',
    default: '0ms',
    role: 'condition',
    topic: 'network',
    placeInTitles: 'notable',
  },
  upload: {
    schema: amountIn('rate', { least: 1, most: MAX_UPLOAD }, 'unlimited', 'nodes'),
    help: 'each node\'s upload bandwidth per second, such as 20Mbit; use "nodes" to read each node\'s bandwidth from the node attribute "upload" or "host_bandwidth_up"',
    default: 'unlimited',
    defaultText: '"nodes" if the nodes have that attribute, otherwise unlimited',
    role: 'condition',
    modes: TIME,
    dimension: 'rate',
    label: 'Upload bandwidth',
    topic: 'network',
    placeInTitles: 'notable',
    absentText: 'unlimited upload',
  },
  uplink: {
    schema: z.enum(UPLINKS),
    help: 'how a node shares its limited upload bandwidth: "fair" gives each peer an equal share, and "fifo" sends one message at a time',
    default: 'fair',
    role: 'condition',
    modes: TIME,
    flag: 'kind',
    topic: 'network',
    placeInTitles: 'notable',
  },
  mtu: {
    schema: amountIn('size', MTU_RANGE, 'none'),
    help: 'the largest IP packet, such as 1500B, from 68B to 64KiB: a datagram that does not fit is split into fragments, and is lost if any of them is; a datagram above 65,507 B, the limit of UDP, is refused; with "none", a datagram of any size is one packet; streams and byte counts are not affected',
    // A stored spec without an MTU has none. That is no `default`, because a new spec must keep `none`.
    assumed: amountText(DEFAULT_MTU, 'size'),
    defaultText: '1500B, unless the protocol has its own default',
    role: 'condition',
    modes: TIME,
    dimension: 'size',
    term: 'MTU',
    topic: 'network',
    placeInTitles: 'notable',
    absentText: 'no MTU',
  },
  streams: {
    schema: z.enum(STREAMS),
    help: 'the transport model for streams: "tcp" (Linux), "tcp-no-idle-restart" (the same with tcp_slow_start_after_idle=0) and "quic" (quic-go) have a congestion window, and loss affects individual segments; "retransmitted" has no window, and resends the whole message after a loss; "reliable" has no window and no random loss',
    // `default` only applies to stored specs that lack this setting. For a new simulation, the planner always records
    // an explicit value (`assumed`, unless the user sets another).
    default: 'retransmitted',
    assumed: DEFAULT_STREAMS,
    role: 'tuning',
    modes: BROADCASTS,
    flag: 'kind',
    topic: 'network',
  },
  streamTimeout: {
    ...positiveTime,
    help: 'how long a sender keeps retransmitting a message on a stream before it gives up',
    assumed: '10s',
    defaultText:
      "30s for the protocols gossipsub and flood; otherwise the protocol's own default, or 10s if it has none",
    role: 'tuning',
    modes: BROADCASTS,
    topic: 'network',
    placeInTitles: 'minor',
  },
  items: {
    schema: z.int().min(0).max(MAX_ITEMS),
    help: 'number of items that are published in a run; 0 is only allowed with a membership protocol',
    assumed: 20,
    defaultText:
      '20, or as many as fit into the duration; more if a fault begins or ends after the last item; 0 with the protocols swim and scuttlebutt',
    role: 'setup',
    modes: BROADCASTS,
    topic: 'workload',
    phrase: '{item}',
  },
  itemSize: {
    schema: amountIn('size', { least: 1, most: 2 ** 30 }),
    help: 'the payload size of an item, or the message size of an exchange protocol',
    assumed: amountText(DEFAULT_ITEM_BYTES, 'size'),
    defaultText: '200B; 8B with swim and scuttlebutt',
    role: 'condition',
    modes: TIME,
    dimension: 'size',
    column: 'item_bytes',
    topic: 'workload',
    phrase: 'items of {} bytes',
  },
  itemInterval: {
    ...time,
    help: 'the time between two items',
    assumed: '3s',
    role: 'setup',
    modes: BROADCASTS,
    topic: 'workload',
  },
  warmUp: {
    ...time,
    help: 'length of the initial period in which no items are published, no faults start and no outcomes are counted; all other times are measured from the end of this period',
    defaultText: 'set by the protocol',
    role: 'setup',
    label: 'Warm-up',
    topic: 'workload',
    placeInTitles: 'minor',
  },
  duration: {
    ...positiveTime,
    help: 'the length of a run after the warm-up; a run of an exchange protocol ends earlier if all running nodes agree',
    defaultText:
      'the number of items multiplied by the item interval, plus 10s or the deadline if that is longer; a membership protocol also gets enough time to react to the last fault; an exchange protocol runs until 1000 periods after the last fault',
    role: 'setup',
    // The name duration_ms is taken by the outcome that reports how long a run actually took.
    column: 'max_duration_ms',
    topic: 'workload',
    placeInTitles: 'minor',
  },
  deadline: {
    ...positiveTime,
    help: 'adds the outcome "delivered_in_time": the share of the expected deliveries that happen within this time of the publication of their item',
    role: 'condition',
    hint: 'Adds the share of the deliveries that happen within this time after an item is published.',
    topic: 'workload',
    placeInTitles: 'notable',
  },
  readInterval: {
    ...time,
    schema: amountIn('duration', TIMES, 'end'),
    help: 'for a program, the longest time between an event of a node and the read that finds its new items, which is the resolution of delivery times; 0ms reads after every event, which is exact but slow with many items; "end" reads only at the end and around outages, and gives no times',
    defaultText:
      '0ms for up to 100 items and in live runs; otherwise 1ms per 10 items, but at most a twentieth of the deadline',
    role: 'setup',
    modes: BROADCASTS,
    topic: 'workload',
  },
  period: {
    ...positiveTime,
    help: 'for an exchange protocol, the time between two turns of a node',
    assumed: '200ms',
    defaultText:
      '200ms if "latency" is set; otherwise the simulation has no period and runs in rounds',
    role: 'compared',
    modes: ['exchanges'],
  },
  preset: {
    schema: text,
    help: 'a named set of parameter values for a broadcast or membership protocol; run "gossip protocols" for a list',
    role: 'compared',
    modes: BROADCASTS,
    placeInTitles: 2,
  },
  live: {
    schema: z.boolean(),
    help: 'run the nodes with real timers and network connections, and show the measured results next to the results that a simulation predicts; the nodes must run in separate processes or pods',
    default: false,
    role: 'condition',
    modes: TIME,
    singleValueReason:
      'the results of live runs already include the results that a simulation predicts, for comparison',
    isInStudy: false,
    isInLibrary: false,
    placeInTitles: 'notable',
    absentText: 'simulated',
    phrase: 'live',
  },
  measurement: {
    schema: z
      .string()
      .max(64)
      .regex(/^[a-z0-9-]{1,64}$/, 'it must be up to 64 lowercase letters, digits and hyphens'),
    help: 'a name for this set of live runs, to tell repeated measurements apart; reusing a name resumes that measurement',
    defaultText: 'a new name each time, which is saved with the results',
    role: 'setup',
    modes: TIME,
    flag: null,
    singleValueReason: 'each command is one measurement',
    isInStudy: false,
    isInLibrary: false,
    placeInTitles: 'minor',
  },
  simulationProperties: {
    schema: createMapSchema(1000, text, 1000).default({}),
    help: 'additional properties of the simulation, copied into its results',
    role: 'output',
    flag: null,
    column: null,
    singleValueReason: 'simulation properties do not affect the runs',
    isInLibrary: false,
  },
} as const satisfies Readonly<Record<string, Setting>>;

type Table = typeof SETTINGS;
/** The name of a setting. */
export type SettingName = keyof Table;

/** The names of the settings whose declarations match `Fields`. */
export type NamesWith<Fields> = {
  [Name in SettingName]: Table[Name] extends Fields ? Name : never;
}[SettingName];
/** The type of a setting's value. */
export type SettingValue<Name extends SettingName> = z.output<Table[Name]['schema']>;

/** Returns the name and declaration of each setting that satisfies `test`, in table order. */
export function settingsWhere(test: (setting: Setting) => unknown): [SettingName, Setting][] {
  return (Object.entries(SETTINGS) as [SettingName, Setting][]).filter(([, setting]) =>
    test(setting),
  );
}

/** Returns the names of the settings that satisfy `test`, in table order. */
export function namesWhere(test: (setting: Setting) => unknown): SettingName[] {
  return settingsWhere(test).map(([name]) => name);
}

/** The names of the strategy parameters that accept a list of values to sweep. */
export const SWEEPS = namesWhere(({ role, schema }) => role === 'parameter' && isList(schema));

/**
 * Returns whether a spec describes a timed simulation. The spec must have been through the planner, which sets
 * `latency` for every timed simulation.
 */
export function isTimed(spec: Partial<SimulationSpec>): boolean {
  return spec.latency !== undefined;
}

/** Returns how a simulation runs (see `Mode`). The spec must have been through the planner. */
export function inferMode(spec: Partial<SimulationSpec>): Mode {
  if (!isTimed(spec)) return 'rounds';
  return spec.period === undefined ? 'broadcasts' : 'exchanges';
}

/** Whether the graph of a spec, whose `peers` must be resolved, is generated at random. A complete graph is not. */
export function hasRandomEdges({ nodes = 0, peers = nodes }: Partial<SimulationSpec>): boolean {
  return peers < nodes - 1;
}

/** Returns whether a setting applies in a mode. */
export function appliesIn({ modes }: Setting, mode: Mode): boolean {
  return modes?.includes(mode) ?? true;
}

/**
 * For each dimension, the unit that result tables use, and its conversion factor: the number of microseconds, bytes or
 * bits per second in one such unit.
 */
const TABLE_UNITS = { duration: ['ms', 1e3], size: ['bytes', 1], rate: ['mbit', 1e6] } as const;

/**
 * Converts a quantity with a unit to a column name and a number, such as `['jitter_ms', 5]`. Returns null if the value
 * is not such a quantity.
 *
 * @param name the name of the setting or field
 */
export function toNumericColumn(
  name: string,
  { dimension, column }: Pick<Setting, 'dimension' | 'column'>,
  value: unknown,
): [column: string, value: number] | null {
  const amount = dimension && typeof value === 'string' ? parseAmount(value, dimension) : null;
  if (amount === null) return null;
  const [unit, factor] = TABLE_UNITS[dimension!];
  return [column ?? `${splitCamelCase(name, '_')}_${unit}`, amount / factor];
}

/** Returns the schema of a setting, or of one of its fields, without `.default()` or `.optional()`. */
export function unwrapSchema({ schema }: Pick<Setting, 'schema'>): z.ZodType {
  const isWrapped = schema instanceof z.ZodOptional || schema instanceof z.ZodDefault;
  return isWrapped ? (schema.unwrap() as z.ZodType) : schema;
}

/** Returns whether a setting only accepts integers. */
export function isInteger(setting: Setting): boolean {
  const values = unwrapSchema(setting);
  return values instanceof z.ZodNumber && values.isInt;
}

/**
 * Returns the value that a setting has when it is omitted. Returns undefined if there is no default, or if the default
 * depends on other settings.
 */
export function resolveDefault({ schema, assumed, default: value }: Setting): unknown {
  return assumed ?? value ?? schema.safeParse(undefined).data;
}

/** Returns a setting's help text, followed by its default. */
export function formatSettingHelp(setting: Setting): string {
  const shown = setting.defaultText ?? describeValue(resolveDefault(setting) ?? 'none');
  return `${setting.help} (default: ${shown || 'none'})`;
}

/** Formats a setting's value, or the setting's default if the value is undefined. */
export function settingText(setting: Setting, value: unknown = setting.default): string {
  return setting.text?.(value as never) ?? describeValue(value ?? 'none');
}

/**
 * Formats the fields of a spec, as in "loss 0.05, crash (share 0.1, at 5)". Fields that are false or undefined are
 * omitted.
 */
export function describeFields(fields: object): string {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => {
      if (Array.isArray(value) && value.some(isRecord))
        return `${name} (${describeEntries(value)})`;
      return `${name} ${isRecord(value) ? `(${describeFields(value)})` : [value].flat().join(' ')}`;
    })
    .join(', ');
}

/** The number of entries of a schedule that a description lists. */
const MAX_DESCRIBED_ENTRIES = 4;

/** Formats the entries of a schedule. A long schedule is cut short, and a hash then tells it from others. */
export function describeEntries(entries: readonly object[]): string {
  if (entries.length <= MAX_DESCRIBED_ENTRIES) return entries.map(describeFields).join(', ');
  const hash = createSha256();
  hash.update(JSON.stringify(entries));
  return `${describeFields(entries[0])} and ${entries.length - 1} more faults, ${bytesToHex(hash.digest().subarray(0, 6))}`;
}

function describeValue(value: unknown): string {
  return typeof value === 'object' ? describeFields(value!) : String(value);
}

type Field<Schema extends z.ZodType> = Schema extends z.ZodDefault ? Schema : z.ZodOptional<Schema>;

/** The schema of a Simulation's spec (gossip.io/v1), as written in YAML files: the graph selector and all settings. */
export const simulationSpec = z.strictObject({
  graphSelector: z
    .strictObject({
      matchLabels: createMapSchema(MAX_LABEL_KEY_LENGTH, text, 100).describe(
        'the labels that a Graph must have',
      ),
    })
    .default({ matchLabels: {} })
    .describe(
      'which Graphs to simulate: the label "name: X" selects the Graph named X, and "series: X" selects every Graph in the series X; cannot be combined with the setting "nodes"',
    ),
  ...(Object.fromEntries(
    settingsWhere(() => true).map(([name, setting]) => {
      const { schema, help } = setting;
      if (schema instanceof z.ZodDefault) return [name, schema.describe(help)];
      return [name, schema.optional().describe(formatSettingHelp(setting))];
    }),
  ) as { -readonly [Name in SettingName]: Field<Table[Name]['schema']> }),
});

/**
 * The parsed spec of a Simulation. Parsing fills in only those defaults that are part of a simulation's id. Other
 * omitted settings stay undefined.
 */
export type SimulationSpec = z.infer<typeof simulationSpec>;

/** The settings that are passed to nodes. An omitted setting has its default, or null if it has no default. */
export type NodeSettings = {
  readonly [Name in NamesWith<{ isNodeSetting: true }>]:
    | SettingValue<Name>
    | (Table[Name] extends { default: unknown } ? never : null);
};

/** Extracts the settings that are passed to nodes from a spec. */
export function extractNodeSettings(spec: Partial<SimulationSpec>): NodeSettings {
  const settings = settingsWhere(({ isNodeSetting }) => isNodeSetting);
  return Object.fromEntries(
    settings.map(([name, setting]) => [name, spec[name] ?? setting.default ?? null]),
  ) as NodeSettings;
}

/** Returns a copy of a spec without the settings that equal their `default`. */
export function withoutDefaults(spec: SimulationSpec): SimulationSpec {
  const shorter: Record<string, unknown> = { ...spec };
  for (const [name, setting] of settingsWhere((candidate) => candidate.default !== undefined)) {
    if (JSON.stringify(spec[name]) === JSON.stringify(setting.default)) delete shorter[name];
  }
  return shorter as SimulationSpec;
}

/**
 * Returns whether a spec sets a protocol or node setting that differs from the plain push-pull exchange. The spec's
 * defaults must already have been removed with `withoutDefaults`.
 */
export function hasNonDefaultBehavior(spec: Partial<SimulationSpec>): boolean {
  const names = ['protocol' as const, ...namesWhere(({ isNodeSetting }) => isNodeSetting)];
  return names.some((name) => spec[name] !== undefined);
}
