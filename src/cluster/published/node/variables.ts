import { z } from 'zod';
import {
  integerText,
  isName,
  nameList,
  numberList,
  refuse,
  required,
  shown,
} from '../../../base/schema/index.ts';
import { wordsOfHash } from '../../../graph/content-hash.ts';

/** The limits of values, which are int32 in the published protocol. */
export const LEAST_VALUE = -(2 ** 31);
export const GREATEST_VALUE = 2 ** 31 - 1;

const wholeNumber = Number.isSafeInteger;
const share = (value: number) => value >= 0 && value <= 1;
const centralities = () => numberList('numbers from 0 to 1, one per neighbor', share);
const sweep = () => numberList('numbers', () => true);
const port = (what: string) =>
  z.string().transform(integerText(0, 65535)).optional().describe(what);

/**
 * The environment variables of a published node, and our additions (from SEED on, all optional). Lists have one item per
 * item of NEIGHBORS, except COMMUNITY_NEIGHBORS. Which of them are required depends on the algorithm.
 */
export const publishedNodeVariables = z.object({
  HOSTNAME: required('the name of this node, as its neighbors know it')
    .refine(isName, {
      error: (issue) =>
        `is ${shown(String(issue.input))}: it must be a host name, such as sim-g0-n5`,
    })
    .describe('name of the node, which resolves to its address'),
  NEIGHBORS: required('the names of the neighbors by ascending number, separated by commas')
    .transform(nameList)
    .describe('names of the neighbors, sorted by number'),
  ALGORITHM: required("an algorithm's name, such as default (gossip strategies lists them)"),
  REPETITIONS: required('the number of runs for each combination of parameters').transform(
    integerText(1, 2 ** 31 - 1),
  ),
  RANDOM_INITIALIZATION: required('True or False')
    .transform((text) => text.toLowerCase() !== 'false')
    .describe('False starts with NODE_VALUE; any other text means True'),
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
  ).describe("for each neighbor, the share of its neighbors in this node's community"),
  NEIGHBORING_COMMUNITIES: numberList(
    'the numbers of communities (from 0), one per neighbor',
    (value) => wholeNumber(value) && value >= 0 && value < 2 ** 24,
  ).describe('for each neighbor, the number of its community'),
  BETWEENNESS_CENTRALITIES_NEIGHBORS: centralities(),
  EIGENVECTOR_CENTRALITIES_NEIGHBORS: centralities(),
  HUB_SCORES_NEIGHBORS: centralities(),
  FACTOR: sweep().describe('one value, or several to sweep'),
  PRIOR_PARTNER_FACTOR: sweep().describe('one value, or several to sweep'),
  WEIGHTING_PARAM_A: sweep().describe(
    'one value, or several to sweep; of the three lists, this one varies fastest',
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
    .describe("SHA-256 of the graph's content in hex, an input of the random numbers"),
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
export type PublishedNodeVariables = z.output<typeof publishedNodeVariables>;

/** Converts a graph's hash to the integers that are an input of every random draw: its first 16 bytes, little-endian. */
function graphWords(text: string, context: z.RefinementCtx): number[] {
  if (!/^[0-9a-f]{64}$/i.test(text)) return refuse(context, text, '64 hexadecimal digits');
  return wordsOfHash(Buffer.from(text, 'hex'));
}
