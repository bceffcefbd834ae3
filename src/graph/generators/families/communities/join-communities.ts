import { inputError } from '../../../../base/errors/index.ts';
import { deriveKey, type Key } from '../../../../base/random/index.ts';
import type { Graph } from '../../../graph.ts';
import type { GeneratorResult } from '../../family.ts';
import { createRows, matchStubs, type NeighborRows } from '../../match-stubs.ts';
import { connectBySwitches } from './connect-by-switches.ts';
import type { CommunityLayout } from './sizes.ts';

/** Ids of the random streams derived from the key. Community i uses the stream [INSIDE, i]. */
const BETWEEN = 1;
const INSIDE = 2;
const SWITCHES = 3;

/**
 * Creates a random simple graph with the given degrees, in which each node has a given number of neighbors in its own
 * community. Edges that cannot be placed within a community lead to other communities instead. The graph is connected
 * if the degrees allow it.
 *
 * @param inside for each node, its number of neighbors in its own community; at most its degree
 * @returns the graph and `endsInside`, which is twice the number of edges within communities. Returns null if some
 * edges between communities cannot be placed.
 */
export function joinCommunities(
  degrees: Uint32Array,
  inside: Uint32Array,
  layout: CommunityLayout,
  key: Key,
): { readonly graph: Graph; readonly endsInside: number } | null {
  const { communities, starts } = layout;
  const within = createRows(inside);
  for (let i = 0; i + 1 < starts.length; i++)
    matchStubs(within, starts[i], starts[i + 1], null, deriveKey([INSIDE, i], key));
  const between = createRows(degrees.map((degree, node) => degree - within.lengths[node]));
  if (hasMajority(between, layout)) return null;
  if (!matchStubs(between, 0, degrees.length, communities, deriveKey([BETWEEN], key), true))
    return null;
  const graph = connectBySwitches(within, between, layout, deriveKey([SWITCHES], key));
  return { graph, endsInside: sumValues(within.lengths) };
}

/**
 * Checks whether one community holds more than half of the endpoints of the edges between communities. If so, these
 * endpoints cannot all be paired with endpoints in other communities.
 */
function hasMajority({ offsets }: NeighborRows, { starts }: CommunityLayout): boolean {
  const ends = offsets[offsets.length - 1];
  for (let i = 0; i + 1 < starts.length; i++)
    if (2 * (offsets[starts[i + 1]] - offsets[starts[i]]) > ends) return true;
  return false;
}

/** Returns the sum of the values. */
export function sumValues(values: Uint32Array): number {
  return values.reduce((sum, value) => sum + value, 0);
}

const TRIES = 10;

/**
 * Tries to generate a graph up to ten times, each time with a different key.
 *
 * @param tryToMake returns a graph, or a message with the problem and the fix
 * @throws GossipError with the last message if all attempts fail
 */
export function generateWithRetries(
  key: Key,
  tryToMake: (key: Key) => GeneratorResult | string,
): GeneratorResult {
  let problem = '';
  for (let attempt = 0; attempt < TRIES; attempt++) {
    const made = tryToMake(deriveKey([attempt], key));
    if (typeof made !== 'string') return made;
    problem = made;
  }
  throw inputError(`no graph was found in ${TRIES} tries: ${problem}`);
}
