import * as z from 'zod';
import { integerText, numberList, rejectText, required } from '../base/schema/index.ts';
import { quoted, redactUrl, toBoolean } from '../base/text/index.ts';
import { nameProblem, parseGraphResource } from '../graph/formats/index.ts';
import { type Graph, type GraphSource, numberOf } from '../graph/index.ts';
import { describeNearMisses, rejectNearMisses } from '../node/near-misses.ts';
import { listProblems } from '../node/settings.ts';
import {
  executionFolder,
  float,
  type PythonValue,
  simulationFolder,
} from '../simulator/results/index.ts';
import { executions, type Parameters } from '../strategies/index.ts';
import { type NamedAddress, parseNamedAddress, parseNodeNumber } from '../transport/names.ts';
import type { NodeSimulation } from './simulation.ts';

/** One entry of the NODES environment variable. */
export interface ListedNode extends NamedAddress {
  /** The node id, which is the number at the end of the name. */
  readonly number: number;
}

/**
 * Maximum length of a simulation's name. The name of the results folder must not exceed 255 characters, and it consists
 * of the simulation's name and an id of up to 100 characters.
 */
const MAX_NAME_LENGTH = 150;

const sweep = (description: string) => numberList('numbers', () => true).describe(description);
const name = (what: string) =>
  required(what).superRefine((text, context) => {
    const problem = nameProblem(text);
    if (problem !== null) context.addIssue(`is ${quoted(text)}, which ${problem}`);
  });
const boolean = () =>
  z
    .string()
    .optional()
    .transform((text = '', context) => {
      const value = toBoolean(text || 'false');
      return typeof value === 'boolean' ? value : rejectText(context, text, 'True or False');
    });
const properties = () =>
  z
    .string()
    .optional()
    .transform((text, context) => jsonObject(text ?? '', context));

/**
 * The environment variables of a runner of node services. They include all of the original Python implementation.
 * Optional variables may be empty.
 */
export const RUNNER_VARIABLES = z.object({
  SIMULATION: name("the simulation's name")
    .refine((text) => text.length <= MAX_NAME_LENGTH, {
      error: `is too long: it must be at most ${MAX_NAME_LENGTH} characters, because it is part of file names`,
    })
    .describe('Required. The name of the simulation.'),
  SIMULATION_ID: required('the id of the simulation, such as a UUID')
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/, {
      error: ({ input }) =>
        `is ${quoted(String(input))}: it must be at most 100 letters, digits, ".", "_" and "-"`,
    })
    .describe(
      'Required. Its id, such as a UUID. The results are in the folder `SIMULATION-SIMULATION_ID`.',
    ),
  SERIES_SIMULATION: boolean().describe(
    '`True` if other runners store runs on other graphs in the same folder. Default: `False`.',
  ),
  GRAPH_NAME: name("the graph's name").describe('Required. The name of the graph.'),
  ALGORITHM: required('an algorithm\'s name, such as "default"')
    .regex(/^[\w.-]{1,100}$/, {
      error: ({ input }) =>
        `is ${quoted(String(input))}: it must be an algorithm's name, such as "default"`,
    })
    .describe('Required. The `ALGORITHM` of the nodes.'),
  REPETITIONS: required('the number of runs for each combination of parameters')
    .transform(integerText(1, 1_000_000))
    .describe('Required. The number of runs for each combination of parameters.'),
  ADJ_LIST: required('the lines of the adjacency list, each followed by a comma').describe(
    'Required. The adjacency list, with each edge once and a comma after each line: `0 1 2,1 2,2,`.',
  ),
  NODES: required(
    'the names of the nodes in the order in which they take turns, separated by commas',
  )
    .transform(nodeNames)
    .describe(
      'Required. The nodes in the order of their turns, each as `name`, `name:port`, `name=host:port` or `name=URL`. A name ends in `-n` and its number in `ADJ_LIST`: `sim-g0-n5`.',
    ),
  NODE_COMMUNITIES: z
    .string()
    .optional()
    .transform(communities)
    .describe('The community of each node, for summaries and pictures: `{"0": 1, "2": 1}`.'),
  FACTOR: sweep('The `FACTOR` of the nodes. Each value is run.'),
  PRIOR_PARTNER_FACTOR: sweep('The same for `PRIOR_PARTNER_FACTOR`.'),
  WEIGHTING_PARAM_A: sweep('The same for `WEIGHTING_PARAM_A`.'),
  VISUALIZE: boolean().describe('`True` stores pictures of the runs. Default: `False`.'),
  SIMULATION_PROPERTIES: properties().describe(
    'A JSON object that summaries hold as `algorithm_metadata`.',
  ),
  GRAPH_PROPERTIES: properties().describe('A JSON object that summaries hold as `graph_metadata`.'),
  SEED: z
    .string()
    .transform(integerText(0, Number.MAX_SAFE_INTEGER))
    .optional()
    .describe('The `SEED` of the nodes. It only labels the results.'),
});

/** The parsed variables. Contradictions between them are not checked yet. */
type RunnerVariables = z.output<typeof RUNNER_VARIABLES>;

function nodeNames(text: string, context: z.RefinementCtx): ListedNode[] {
  // The list may end with a comma.
  const nodes = text.replace(/,\s*$/, '').split(',').map(nodeName);
  const wrong = nodes.indexOf(null);
  if (wrong !== -1) {
    context.addIssue(
      `has ${quoted(redactUrl(text.split(',')[wrong]))} at position ${wrong + 1}: each entry must have the form name, name:port, name=host:port or name=URL, where the name ends in -n and a number, such as sim-g0-n5`,
    );
    return z.NEVER;
  }
  const named = nodes as ListedNode[];
  const seen = new Set<number>();
  const duplicate = named.find(({ number }) => seen.size === seen.add(number).size);
  if (duplicate === undefined) return named;
  context.addIssue(
    `has two nodes with the number ${duplicate.number}: it must name each node once`,
  );
  return z.NEVER;
}

function nodeName(text: string): ListedNode | null {
  const named = parseNamedAddress(text);
  const number = parseNodeNumber(named?.name ?? '');
  return named === null || number === undefined ? null : { ...named, number };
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

/**
 * Reads a simulation from the runner's environment variables, and its nodes in the order in which they take turns.
 *
 * @throws GossipError `input` that lists each invalid variable and its valid values
 */
export function readRunnerEnvironment(environment: Readonly<Record<string, string | undefined>>): {
  simulation: NodeSimulation;
  listed: ListedNode[];
} {
  const result = RUNNER_VARIABLES.safeParse(environment);
  if (!result.success) throw wrong(result.error.issues);
  const variables = result.data;
  const { graph } = parseAdjacency(variables);
  const issues = [...contradictions(variables, graph)];
  if (issues.length > 0) throw wrong(issues);
  const folder = simulationFolder(variables.SIMULATION, variables.SIMULATION_ID);
  executionFolder({ folder, graph: variables.GRAPH_NAME, execution: 1, executions: 1 });
  const simulation = {
    name: variables.SIMULATION,
    folder,
    source: {
      name: variables.GRAPH_NAME,
      graph,
      adjacencyText: variables.ADJ_LIST.replace(/,\s*$/, ''),
    },
    algorithm: variables.ALGORITHM,
    executions: listExecutions(variables),
    repetitions: variables.REPETITIONS,
    seed: variables.SEED ?? null,
    isSeries: variables.SERIES_SIMULATION,
    visualize: variables.VISUALIZE,
    metadata: {
      graphMetadata: {
        properties: variables.GRAPH_PROPERTIES,
        graphType: null, // included in `properties`
        nodeCommunities: variables.NODE_COMMUNITIES,
      },
      algorithmMetadata: variables.SIMULATION_PROPERTIES,
    },
  };
  return { simulation, listed: variables.NODES };
}

/** Returns the warnings about misspelled names among the runner's variables. Throws the errors of `rejectNearMisses`. */
export function checkRunnerNames(
  environment: Readonly<Record<string, string | undefined>>,
): string[] {
  // Without MINIO_ENDPOINT, results silently go to a folder. Missing credentials cause an error that names them.
  const known = [...Object.keys(RUNNER_VARIABLES.shape), 'GOSSIP_TOKEN', 'MINIO_ENDPOINT'];
  rejectNearMisses(environment, known);
  return describeNearMisses(environment, known);
}

interface Issue {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

function wrong(issues: readonly Issue[]) {
  return listProblems(issues.map(({ path, message }) => `${String(path[0])} ${message}`));
}

function parseAdjacency({ ADJ_LIST, GRAPH_NAME }: RunnerVariables): GraphSource {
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
  { NODES, NODE_COMMUNITIES }: RunnerVariables,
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
function listExecutions(variables: RunnerVariables): Parameters[] {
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
