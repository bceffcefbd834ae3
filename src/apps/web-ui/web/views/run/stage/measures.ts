import { useMemo } from 'preact/hooks';
import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useCall } from '../../../calls/use-request.ts';
import { computeDegrees } from '../../../graph/geometry.ts';

/** The graph measures that nodes can be sized by, with their labels. */
export const MEASURES = {
  degree: 'degree',
  betweenness: 'betweenness',
  eigenvector: 'eigenvector centrality',
  hubScore: 'hub score',
} as const;

export type SizeMeasure = keyof typeof MEASURES;

/** Parses the name of a measure from a URL parameter. Returns null if it is missing or unknown. */
export function parseSizeMeasure(text: string | null): SizeMeasure | null {
  return text !== null && Object.hasOwn(MEASURES, text) ? (text as SizeMeasure) : null;
}

/** The per-node values that determine node sizes, or the error that prevented loading them. */
export interface NodeSizes {
  readonly sizes: ArrayLike<number> | null;
  readonly problem: string | undefined;
}

/**
 * Returns the per-node values of the measure that nodes are sized by. Degrees are computed locally; the server computes
 * the other measures.
 */
export function useSizes(
  folder: string,
  picture: GraphPicture,
  measure: SizeMeasure | null,
): NodeSizes {
  const isDegree = measure === 'degree';
  const { value, error } = useCall(
    'getMeasure',
    measure === null || isDegree ? null : { folder, graph: picture.name, measure },
  );
  const degrees = useMemo(
    () => (isDegree ? computeDegrees(picture.x.length, picture) : null),
    [picture, isDegree],
  );
  return { sizes: degrees ?? value?.values ?? null, problem: error };
}

/**
 * Returns the community of each node, detected with the simulation's seed. Returns null if communities are hidden or
 * not loaded yet.
 */
export function useCommunities(folder: string, { name }: GraphPicture, isShown: boolean) {
  const request = isShown ? { folder, graph: name, measure: 'community' } : null;
  return useCall('getMeasure', request).value?.values ?? null;
}
