import * as z from 'zod';
import { GossipError, inputError } from '../../base/errors/index.ts';
import {
  integerText,
  isName,
  numberList,
  quoteInput,
  rejectText,
  required,
} from '../../base/schema/index.ts';
import { nameProblem, parseGraphResource } from '../../graph/formats/index.ts';
import { type Graph, type GraphSource, numberOf } from '../../graph/index.ts';
import { executions, type Parameters } from '../../model/strategies/index.ts';
import {
  executionFolder,
  float,
  type PythonValue,
  simulationFolder,
} from '../../simulation/storage/index.ts';
import { formatAddress, parseAddress } from '../transport/address.ts';

/** One entry of the NODES environment variable. */
interface PublishedNodeName {
  readonly name: string;
  /** The node id, which is the number at the end of the name. */
  readonly number: number;
  /** The "host:port" address at which the runner calls the node. Null means the node's name with the default port. */
  readonly address: string | null;
}

/**
 * Maximum length of a simulation's name. The name of the results folder must not exceed 255 characters, and it consists
 * of the simulation's name and an id of up to 100 characters.
 */
const MAX_NAME_LENGTH = 150;

const sweep = () => numberList('numbers', () => true).describe('one value, or several to sweep');
const name = (what: string) =>
  required(what).superRefine((text, context) => {
    const problem = nameProblem(text);
    if (problem !== null) context.addIssue(`is ${quoteInput(text)}, which ${problem}`);
  });
const booleanVariable = (what: string) =>
  required(what).transform((text, context) =>
    /^(true|false)$/i.test(text)
      ? text.toLowerCase() === 'true'
      : rejectText(context, text, 'True or False'),
  );
const properties = () =>
  z
    .string()
    .optional()
    .transform((text, context) => jsonObject(text ?? '', context));

/**
 * The environment variables of the original Python implementation's runner, plus a few additions. Optional variables
 * may be empty.
 */
const publishedRunnerVariables = z.object({
  SIMULATION: name("the simulation's name")
    .refine((text) => text.length <= MAX_NAME_LENGTH, {
      error: `is too long: it must be at most ${MAX_NAME_LENGTH} characters, because it is part of file names`,
    })
    .describe('prefix of the names of all stored result objects'),
  SIMULATION_ID: required('the id of the simulation, such as a UUID')
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/, {
      error: ({ input }) =>
        `is ${quoteInput(String(input))}: it must be at most 100 letters, digits, ".", "_" and "-"`,
    })
    .describe('id of the simulation; the results folder is named SIMULATION-SIMULATION_ID'),
  SERIES_SIMULATION: booleanVariable('True or False').describe(
    'whether the graph is one of a series',
  ),
  GRAPH_NAME: name("the graph's name"),
  ALGORITHM: required('an algorithm\'s name, such as "default"').regex(/^[\w.-]{1,100}$/, {
    error: ({ input }) =>
      `is ${quoteInput(String(input))}: it must be an algorithm's name, such as "default"`,
  }),
  REPETITIONS: required('the number of runs for each combination of parameters').transform(
    integerText(1, 1_000_000),
  ),
  ADJ_LIST: required('the lines of the adjacency list, each followed by a comma').describe(
    'adjacency list in which each edge appears once, such as "0 1 2,1 2,2,"',
  ),
  NODES: required(
    'the names of the nodes in the order in which they take turns, separated by commas',
  )
    .transform(nodeNames)
    .describe(
      'node names such as sim-g0-n5, each ending in -n and a number; to give an address, write name:port or name=host:port',
    ),
  NODE_COMMUNITIES: z
    .string()
    .optional()
    .transform(communities)
    .describe(
      'community of each node, such as {"0": 1}; leave it unset if no communities are used',
    ),
  FACTOR: sweep(),
  PRIOR_PARTNER_FACTOR: sweep(),
  WEIGHTING_PARAM_A: sweep(),
  VISUALIZE: z
    .string()
    .optional()
    .transform((text) => (text ?? 'false').toLowerCase() !== 'false')
    .describe('whether to write pictures; any text except "false" means yes'),
  SIMULATION_PROPERTIES: properties(),
  GRAPH_PROPERTIES: properties().describe('properties of the graph, including graphType'),

  SEED: z
    .string()
    .transform(integerText(0, Number.MAX_SAFE_INTEGER))
    .optional()
    .describe('the random seed with which all nodes were started'),
});

/** The parsed variables. Contradictions between them are not checked yet. */
type PublishedRunnerVariables = z.output<typeof publishedRunnerVariables>;

function nodeNames(text: string, context: z.RefinementCtx): PublishedNodeName[] {
  // The list may end with a comma.
  const nodes = text.replace(/,\s*$/, '').split(',').map(nodeName);
  const wrong = nodes.indexOf(null);
  if (wrong !== -1) {
    context.addIssue(
      `has ${quoteInput(text.split(',')[wrong])} at position ${wrong + 1}: each entry must have the form name, name:port or name=host:port, where the name ends in -n and a number, such as sim-g0-n5`,
    );
    return z.NEVER;
  }
  const named = nodes as PublishedNodeName[];
  const seen = new Set<number>();
  const duplicate = named.find(({ number }) => seen.size === seen.add(number).size);
  if (duplicate === undefined) return named;
  context.addIssue(
    `has two nodes with the number ${duplicate.number}: it must name each node once`,
  );
  return z.NEVER;
}

function nodeName(text: string): PublishedNodeName | null {
  const [, name = '', port, elsewhere] = /^([^:=]*)(?::(\d+)|=(.*))?$/.exec(text.trim()) ?? [];
  const number = Number(/-n(\d+)$/.exec(name)?.[1] ?? Number.NaN);
  if (!isName(name) || !Number.isSafeInteger(number)) return null;
  const address = port === undefined ? elsewhere : `${name}:${port}`;
  if (address === undefined) return { name, number, address: null };
  try {
    return { name, number, address: formatAddress(parseAddress(address)) };
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/**
 * Parses `[node id, community]` pairs, preserving their order in the text. `JSON.parse` would sort the numeric keys.
 */
function communities(
  text: string | undefined,
  context: z.RefinementCtx,
): [number, number][] | null {
  if (text === undefined || text === '') return null;
  if (!/^\s*\{\s*("\d{1,15}"\s*:\s*\d{1,15}\s*(,\s*(?=")|(?=\})))*\}\s*$/.test(text)) {
    return rejectText(
      context,
      text,
      'a JSON object that maps nodes to their communities, such as {"0": 1, "2": 1}',
    );
  }
  return Array.from(text.matchAll(/"(\d+)"\s*:\s*(\d+)/g), ([, node, community]) => [
    Number(node),
    Number(community),
  ]);
}

/**
 * Parses a JSON object. As in Python, a number that is written as a float, such as 1.0, stays a float instead of
 * becoming an integer.
 */
function jsonObject(text: string, context: z.RefinementCtx): Readonly<Record<string, PythonValue>> {
  if (text === '') return {};
  try {
    const value = JSON.parse(text, (_, value, context?: { source: string }) =>
      typeof value === 'number' && /[.e]/i.test(context?.source ?? '') ? float(value) : value,
    );
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  } catch {}
  return rejectText(context, text, 'a JSON object, such as {"nodeCount": "20"}');
}

/** A runner's settings, read from the environment variables of the original Python implementation. */
export interface PublishedEnvironment {
  readonly variables: PublishedRunnerVariables;
  /** The results folder, `<SIMULATION>-<SIMULATION_ID>`. */
  readonly folder: string;
  readonly graph: Graph;
  /** The text of ADJ_LIST without the last comma. */
  readonly adjacencyText: string;
  /** The nodes, in the order in which they take their turns. */
  readonly nodes: readonly PublishedNodeName[];
  /** The combinations of parameters, in the order in which the nodes use them. */
  readonly executions: readonly Parameters[];
}

/**
 * Reads the runner's environment variables, as defined by the original Python implementation.
 *
 * @throws GossipError `input` that lists each invalid variable and its valid values
 */
export function readPublishedEnvironment(
  variables: Readonly<Record<string, string | undefined>>,
): PublishedEnvironment {
  const result = publishedRunnerVariables.safeParse(variables);
  if (!result.success) throw wrong(result.error.issues);
  const { data } = result;
  const { graph } = parseAdjacency(data);
  const issues = [...contradictions(data, graph)];
  if (issues.length > 0) throw wrong(issues);
  const folder = simulationFolder(data.SIMULATION, data.SIMULATION_ID);
  executionFolder({ folder, graph: data.GRAPH_NAME, execution: 1, executions: 1 });
  return {
    variables: data,
    folder,
    graph,
    adjacencyText: data.ADJ_LIST.replace(/,\s*$/, ''),
    nodes: data.NODES,
    executions: listExecutions(data),
  };
}

interface Issue {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

function wrong(issues: readonly Issue[]) {
  const lines = issues.map(({ path, message }) => `${String(path[0])} ${message}`);
  return inputError(lines.join('\n        '));
}

function parseAdjacency({ ADJ_LIST, GRAPH_NAME }: PublishedRunnerVariables): GraphSource {
  const adjacencyList = ADJ_LIST.replace(/,\s*$/, '').split(',');
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name: GRAPH_NAME },
    spec: { adjacencyList },
  };
  return parseGraphResource(resource, 'ADJ_LIST', () => undefined);
}

/** Yields an issue for each conflict between variables that are individually valid. */
function* contradictions(
  { NODES, NODE_COMMUNITIES }: PublishedRunnerVariables,
  graph: Graph,
): Generator<Issue> {
  const numbers = new Set(
    Array.from({ length: graph.nodeCount }, (_, node) => numberOf(graph, node)),
  );
  const named = new Set(NODES.map(({ number }) => number));
  const unknownNode = NODES.find(({ number }) => !numbers.has(number));
  if (unknownNode !== undefined) {
    yield {
      path: ['NODES'],
      message: `names ${unknownNode.name}, but ADJ_LIST has no node ${unknownNode.number}: NODES and ADJ_LIST must have the same nodes`,
    };
  }
  const missing = [...numbers].find((number) => !named.has(number));
  if (missing !== undefined) {
    yield {
      path: ['NODES'],
      message: `has no name that ends in -n${missing}, but ADJ_LIST has the node ${missing}: NODES and ADJ_LIST must have the same nodes`,
    };
  }
  if (NODE_COMMUNITIES === null) return;
  const known = new Set(NODE_COMMUNITIES.map(([number]) => number));
  const without = [...numbers].find((number) => !known.has(number));
  if (
    without !== undefined ||
    known.size !== numbers.size ||
    NODE_COMMUNITIES.length !== known.size
  ) {
    const what =
      without === undefined
        ? 'has duplicate nodes or nodes that are not in ADJ_LIST'
        : `has no node ${without}`;
    yield {
      path: ['NODE_COMMUNITIES'],
      message: `${what}: it must list each node of ADJ_LIST exactly once`,
    };
  }
}

/**
 * Returns all combinations of the parameter values in the environment. Every parameter that is set is included, because
 * the runner does not know which parameters the nodes' algorithm uses.
 */
function listExecutions(variables: PublishedRunnerVariables): Parameters[] {
  const { FACTOR, PRIOR_PARTNER_FACTOR, WEIGHTING_PARAM_A } = variables;
  const given = Object.entries({
    factor: FACTOR,
    priorPartnerFactor: PRIOR_PARTNER_FACTOR,
    weightingParamA: WEIGHTING_PARAM_A,
  }).flatMap(([name, list]) => (list === undefined ? [] : [[name, [...list]] as const]));
  const parameters = Object.fromEntries(
    given.map(([name, [first]]) => [
      name,
      { type: 'number', description: name, default: first } as const,
    ]),
  );
  return executions({ name: variables.ALGORITHM, parameters }, Object.fromEntries(given));
}
