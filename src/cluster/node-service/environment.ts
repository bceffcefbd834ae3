import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import {
  integerText,
  isName,
  nameList,
  numberList,
  quoteInput,
  rejectText,
  required,
} from '../../base/schema/index.ts';
import { wordsOfHash } from '../../graph/content-hash.ts';
import type { Measure } from '../../model/strategies/index.ts';

/** The range of node values, which are int32 in the original Python implementation's protocol. */
export const MIN_VALUE = -(2 ** 31);
export const MAX_VALUE = 2 ** 31 - 1;

const wholeNumber = Number.isSafeInteger;
const share = (value: number) => value >= 0 && value <= 1;
const centralities = () => numberList('numbers from 0 to 1, one per neighbor', share);
const sweep = () => numberList('numbers', () => true);
const port = (what: string) =>
  z.string().transform(integerText(0, 65535)).optional().describe(what);

/**
 * The environment variables of a node in the original Python implementation. The variables from `SEED` onward are
 * optional additions. Each per-neighbor list must have as many items as `NEIGHBORS`, except for `COMMUNITY_NEIGHBORS`.
 * The algorithm determines which lists are required.
 */
const publishedNodeVariables = z.object({
  HOSTNAME: required('the name of this node, as its neighbors know it')
    .refine(isName, {
      error: (issue) =>
        `is ${quoteInput(String(issue.input))}: it must be a host name, such as sim-g0-n5`,
    })
    .describe('name of the node, which resolves to its address'),
  NEIGHBORS: required(
    'the names of the neighbors, sorted by ascending node number and separated by commas',
  )
    .transform(nameList)
    .describe('names of the neighbors, sorted by node number'),
  ALGORITHM: required(
    'an algorithm\'s name, such as "default" (run "gossip strategies" to list the names)',
  ),
  REPETITIONS: required('the number of runs for each combination of parameters').transform(
    integerText(1, 2 ** 31 - 1),
  ),
  RANDOM_INITIALIZATION: required('True or False')
    .transform((text) => text.toLowerCase() !== 'false')
    .describe(
      'if False, the node starts with NODE_VALUE instead of a random value; any other text means True',
    ),
  NODE_VALUE: z
    .string()
    .optional()
    .describe('start value, an int32; used only if RANDOM_INITIALIZATION is False'),
  COMMUNITY_NEIGHBORS: z
    .string()
    .transform((text, context) => (text === '' ? [] : nameList(text, context)))
    .optional()
    .describe("names of the neighbors in the node's community; may be empty"),
  SAME_COMMUNITY_PROBABILITIES_NEIGHBORS: numberList(
    'numbers above 0 and at most 1, one per neighbor',
    (value) => value > 0 && value <= 1,
  ).describe(
    "for each neighbor, the fraction of that neighbor's own neighbors that are in this node's community",
  ),
  NEIGHBORING_COMMUNITIES: numberList(
    'community ids (integers of at least 0), one per neighbor',
    (value) => wholeNumber(value) && value >= 0 && value < 2 ** 24,
  ).describe('for each neighbor, the id of its community'),
  BETWEENNESS_CENTRALITIES_NEIGHBORS: centralities(),
  EIGENVECTOR_CENTRALITIES_NEIGHBORS: centralities(),
  HUB_SCORES_NEIGHBORS: centralities(),
  FACTOR: sweep().describe('one value, or several to sweep'),
  PRIOR_PARTNER_FACTOR: sweep().describe('one value, or several to sweep'),
  WEIGHTING_PARAM_A: sweep().describe(
    'one value, or several to sweep; in a sweep, it varies faster than FACTOR and PRIOR_PARTNER_FACTOR',
  ),

  SEED: z
    .string()
    .transform(integerText(0, Number.MAX_SAFE_INTEGER))
    .optional()
    .describe('seed of all random numbers (default: a random seed)'),
  GRAPH_HASH: z
    .string()
    .transform(graphWords)
    .optional()
    .describe(
      "SHA-256 of the graph's content in hex, which is combined with SEED to generate random numbers",
    ),
  NODE_INDEX: z
    .string()
    .transform(integerText(0, 2 ** 32 - 1))
    .optional()
    .describe('index of the node in the graph, from 0 (default: the number in HOSTNAME)'),
  DEGREES_NEIGHBORS: numberList(
    'integers of at least 1, one per neighbor',
    (value) => wholeNumber(value) && value >= 1,
  ).describe('degree of each neighbor, for custom strategies'),
  FAVOR: z.string().optional().describe('inside or outside (default: inside)'),
  STRATEGY_DIR: z.string().optional().describe('folder with custom strategies'),
  PEER_PORT: port('port for exchanges between nodes (default: 90)'),
  GRPC_PORT: port('port for the runner (default: 50051)'),
});

/** The parsed variables. Contradictions between them are not checked yet. */
type PublishedNodeVariables = z.output<typeof publishedNodeVariables>;

/**
 * Converts a graph's hash to the integers that are mixed into every random draw. They are the first 16 bytes of the
 * hash, read as little-endian 32-bit words.
 */
function graphWords(text: string, context: z.RefinementCtx): number[] {
  if (!/^[0-9a-f]{64}$/i.test(text)) return rejectText(context, text, '64 hexadecimal digits');
  return wordsOfHash(Buffer.from(text, 'hex'));
}

/** The schema of a node's environment variables. It also checks that they do not contradict each other. */
const nodeEnvironment = publishedNodeVariables
  .check(({ value, issues }) => {
    for (const [variable, message] of contradictions(value)) {
      issues.push({ code: 'custom', path: [variable], message, input: value });
    }
  })
  .transform((variables) => ({
    name: variables.HOSTNAME,
    neighbors: variables.NEIGHBORS,
    algorithm: variables.ALGORITHM,
    repetitions: variables.REPETITIONS,
    start: variables.RANDOM_INITIALIZATION ? ('random' as const) : Number(variables.NODE_VALUE),
    measures: collectMeasures(variables),
    sweeps: {
      factor: variables.FACTOR,
      priorPartnerFactor: variables.PRIOR_PARTNER_FACTOR,
      weightingParamA: variables.WEIGHTING_PARAM_A,
    },
    favor: variables.FAVOR,
    seed: variables.SEED,
    graphWords: variables.GRAPH_HASH ?? [],
    index: variables.NODE_INDEX ?? parseNodeIndex(variables.HOSTNAME) ?? 0,
    strategyDirectories: variables.STRATEGY_DIR ? [variables.STRATEGY_DIR] : [],
    peerPort: variables.PEER_PORT,
    port: variables.GRPC_PORT,
  }));

/** The settings of a node from its environment variables. */
export type NodeEnvironment = z.output<typeof nodeEnvironment>;

/** The environment variable that provides each measure, for error messages. */
export const VARIABLE_OF_MEASURE: Readonly<Record<Measure, string>> = {
  degree: 'DEGREES_NEIGHBORS',
  sameCommunity: 'COMMUNITY_NEIGHBORS',
  community: 'NEIGHBORING_COMMUNITIES',
  communityProbability: 'SAME_COMMUNITY_PROBABILITIES_NEIGHBORS',
  betweenness: 'BETWEENNESS_CENTRALITIES_NEIGHBORS',
  eigenvector: 'EIGENVECTOR_CENTRALITIES_NEIGHBORS',
  hubScore: 'HUB_SCORES_NEIGHBORS',
};

/**
 * Reads the environment variables of a node.
 *
 * @throws GossipError that lists each invalid variable and its valid values
 */
export function readNodeEnvironment(
  variables: Readonly<Record<string, string | undefined>>,
): NodeEnvironment {
  const result = nodeEnvironment.safeParse(variables);
  if (result.success) return result.data;
  throw inputError(
    result.error.issues
      .map(({ path, message }) => `${String(path[0])} ${message}`)
      .join('\n        '),
  );
}

/** Yields a `[variable, message]` pair for each conflict between variables that are individually valid. */
function* contradictions(
  variables: PublishedNodeVariables,
): Generator<[variable: string, message: string]> {
  const { HOSTNAME, NEIGHBORS, NODE_VALUE } = variables;
  if (NEIGHBORS.includes(HOSTNAME)) {
    yield ['NEIGHBORS', `names the node itself, ${HOSTNAME}: it must name only its neighbors`];
  }
  if (!variables.RANDOM_INITIALIZATION) {
    const what = `an integer from ${MIN_VALUE} to ${MAX_VALUE}, since RANDOM_INITIALIZATION is False`;
    const value = Number(NODE_VALUE);
    if (NODE_VALUE === undefined) yield ['NODE_VALUE', `is missing: it must be ${what}`];
    else if (!/^\s*[+-]?\d+\s*$/.test(NODE_VALUE) || value < MIN_VALUE || value > MAX_VALUE)
      yield [
        'NODE_VALUE',
        `is ${NODE_VALUE === '' ? 'empty' : quoteInput(NODE_VALUE)}: it must be ${what}`,
      ];
  }
  const nonNeighbor = variables.COMMUNITY_NEIGHBORS?.find((name) => !NEIGHBORS.includes(name));
  if (nonNeighbor !== undefined) {
    yield [
      'COMMUNITY_NEIGHBORS',
      `names ${nonNeighbor}: it must name only nodes that are in NEIGHBORS`,
    ];
  }
  for (const variable of Object.values(VARIABLE_OF_MEASURE)) {
    const list = variables[variable as keyof PublishedNodeVariables];
    if (!(list instanceof Float64Array) || list.length === NEIGHBORS.length) continue;
    yield [
      variable,
      `has ${list.length} numbers, but NEIGHBORS has ${NEIGHBORS.length} names: give one for each neighbor`,
    ];
  }
  if (
    variables.SEED !== undefined &&
    variables.NODE_INDEX === undefined &&
    parseNodeIndex(HOSTNAME) === undefined
  ) {
    yield [
      'NODE_INDEX',
      `is missing, and HOSTNAME (${HOSTNAME}) does not end in -n<number>: when SEED is set, either NODE_INDEX or HOSTNAME must give the node's index in the graph`,
    ];
  }
}

function collectMeasures(
  variables: PublishedNodeVariables,
): Readonly<Partial<Record<Measure, Float64Array>>> {
  const { NEIGHBORS, COMMUNITY_NEIGHBORS } = variables;
  return {
    degree: variables.DEGREES_NEIGHBORS,
    sameCommunity:
      COMMUNITY_NEIGHBORS &&
      Float64Array.from(NEIGHBORS, (name) => (COMMUNITY_NEIGHBORS.includes(name) ? 1 : 0)),
    community: variables.NEIGHBORING_COMMUNITIES,
    communityProbability: variables.SAME_COMMUNITY_PROBABILITIES_NEIGHBORS,
    betweenness: variables.BETWEENNESS_CENTRALITIES_NEIGHBORS,
    eigenvector: variables.EIGENVECTOR_CENTRALITIES_NEIGHBORS,
    hubScore: variables.HUB_SCORES_NEIGHBORS,
  };
}

/** Returns the number at the end of `<simulation>-g<graph>-n<number>`. */
function parseNodeIndex(name: string): number | undefined {
  const number = Number(/-n(\d+)$/.exec(name)?.[1] ?? Number.NaN);
  return number < 2 ** 32 ? number : undefined;
}
