import { deriveStreamKey, type Key, Purpose } from '../../base/random/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import type { Measure } from '../../strategies/index.ts';
import type { NodeMeasures } from '../../strategies/view.ts';
import type { PlannedGraph } from '../plan/index.ts';

/** Computes the node measures of one graph. `key` seeds the computation's random draws. */
export interface NodeComputations {
  communities(key: Key): Promise<Uint32Array> | Uint32Array;
  betweenness(key: Key): Promise<Float64Array>;
  eigenvector(): Promise<Float64Array> | Float64Array;
  hubScore(): Promise<Float64Array> | Float64Array;
  plannedRounds(key: Key): Promise<Uint32Array> | Uint32Array;
}

/** Computes only the node data that the requested measures need. Errors from `compute` are passed on. */
export async function measureNodes(
  {
    words,
    decimals,
    communities: planted,
  }: Pick<PlannedGraph, 'words' | 'decimals' | 'communities'>,
  measures: readonly Measure[],
  seed: number,
  compute: NodeComputations,
): Promise<NodeMeasures> {
  const keyFor = (purpose: number) => deriveStreamKey({ seed, graphWords: words }, purpose);
  const wants = (...names: Measure[]) => names.some((name) => measures.includes(name));
  const result: { -readonly [Name in keyof NodeMeasures]: NodeMeasures[Name] } = { decimals };
  if (wants('community', 'sameCommunity', 'communityProbability')) {
    result.communities = planted ?? (await compute.communities(keyFor(Purpose.community)));
  }
  if (wants('betweenness')) result.betweenness = await compute.betweenness(keyFor(Purpose.pivot));
  if (wants('eigenvector')) result.eigenvector = await compute.eigenvector();
  if (wants('hubScore')) result.hubScore = await compute.hubScore();
  if (wants('plannedRounds'))
    result.plannedRounds = await compute.plannedRounds(keyFor(Purpose.timetable));
  return result;
}

/** Returns a notice about the precision of betweenness that was estimated from a sample of nodes. */
export function estimateNotice(
  { name, graph }: Pick<GraphSource, 'name' | 'graph'>,
  sample: number,
  errorBound: number,
): string {
  const { nodeCount } = graph;
  return `${name}: betweenness is estimated from ${Math.min(sample, nodeCount)} of ${nodeCount} nodes; with 95 % probability, no node's error exceeds ${errorBound.toPrecision(2)}`;
}
