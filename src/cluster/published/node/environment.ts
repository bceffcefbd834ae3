import type { z } from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { shown } from '../../../base/schema/index.ts';
import type { Measure } from '../../../model/strategies/index.ts';
import {
  GREATEST_VALUE,
  LEAST_VALUE,
  type PublishedNodeVariables,
  publishedNodeVariables,
} from './variables.ts';

/** The schema of a node's environment variables. It also checks that they do not contradict each other. */
export const nodeEnvironment = publishedNodeVariables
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
    measures: measuresOf(variables),
    sweeps: {
      factor: variables.FACTOR,
      priorPartnerFactor: variables.PRIOR_PARTNER_FACTOR,
      weightingParamA: variables.WEIGHTING_PARAM_A,
    },
    favor: variables.FAVOR,
    seed: variables.SEED,
    graphWords: variables.GRAPH_HASH ?? [],
    index: variables.NODE_INDEX ?? indexOf(variables.HOSTNAME) ?? 0,
    strategyDirectories: variables.STRATEGY_DIR ? [variables.STRATEGY_DIR] : [],
    peerPort: variables.PEER_PORT,
    port: variables.GRPC_PORT,
  }));

/** The settings of a node from its environment variables. */
export type NodeEnvironment = z.output<typeof nodeEnvironment>;

/** The variable of each measure, for messages. */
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
 * @throws GossipError with each invalid variable, and its valid values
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

/** Yields contradictions between variables that are valid by themselves, as [variable, message]. */
function* contradictions(
  variables: PublishedNodeVariables,
): Generator<[variable: string, message: string]> {
  const { HOSTNAME, NEIGHBORS, NODE_VALUE } = variables;
  if (NEIGHBORS.includes(HOSTNAME)) {
    yield ['NEIGHBORS', `names the node itself, ${HOSTNAME}: it must name only its neighbors`];
  }
  if (!variables.RANDOM_INITIALIZATION) {
    const what = `an integer from ${LEAST_VALUE} to ${GREATEST_VALUE}, since RANDOM_INITIALIZATION is False`;
    const value = Number(NODE_VALUE);
    if (NODE_VALUE === undefined) yield ['NODE_VALUE', `is missing: it must be ${what}`];
    else if (!/^\s*[+-]?\d+\s*$/.test(NODE_VALUE) || value < LEAST_VALUE || value > GREATEST_VALUE)
      yield [
        'NODE_VALUE',
        `is ${NODE_VALUE === '' ? 'empty' : shown(NODE_VALUE)}: it must be ${what}`,
      ];
  }
  const stranger = variables.COMMUNITY_NEIGHBORS?.find((name) => !NEIGHBORS.includes(name));
  if (stranger !== undefined) {
    yield ['COMMUNITY_NEIGHBORS', `names ${stranger}: it must name nodes that are in NEIGHBORS`];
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
    indexOf(HOSTNAME) === undefined
  ) {
    yield [
      'NODE_INDEX',
      `is missing, and HOSTNAME, ${HOSTNAME}, does not end in -n and a number: with SEED, one of them must identify the node in the graph`,
    ];
  }
}

function measuresOf(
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
function indexOf(name: string): number | undefined {
  const number = Number(/-n(\d+)$/.exec(name)?.[1] ?? Number.NaN);
  return number < 2 ** 32 ? number : undefined;
}
