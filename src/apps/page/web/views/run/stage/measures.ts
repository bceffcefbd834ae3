import { useMemo } from 'preact/hooks';
import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useCall } from '../../../calls/use-request.ts';
import { degreesOf } from '../../../graph/geometry.ts';

/** The measures that node sizes can show, with their labels. */
export const MEASURES = {
  degree: 'degree',
  betweenness: 'betweenness',
  eigenvector: 'eigenvector centrality',
  hubScore: 'hub score',
} as const;

export type SizeMeasure = keyof typeof MEASURES;

/** Returns the measure that a URL names; null: none. */
export function measureOf(text: string | null): SizeMeasure | null {
  return text !== null && Object.hasOwn(MEASURES, text) ? (text as SizeMeasure) : null;
}

/** The measure that node sizes show, by node, or the reason why it is missing. */
export interface Sized {
  readonly sizes: ArrayLike<number> | null;
  readonly problem: string | undefined;
}

/** Returns the measure that node sizes show, by node. Degrees are computed here, other measures by the server. */
export function useSizes(
  folder: string,
  picture: GraphPicture,
  measure: SizeMeasure | null,
): Sized {
  const isDegree = measure === 'degree';
  const { value, error } = useCall(
    'getMeasure',
    measure === null || isDegree ? null : { folder, graph: picture.name, measure },
  );
  const degrees = useMemo(
    () => (isDegree ? degreesOf(picture.x.length, picture) : null),
    [picture, isDegree],
  );
  return { sizes: degrees ?? value?.values ?? null, problem: error };
}

/** Returns the community of each node for the seed of a simulation; null if they are hidden or not loaded yet. */
export function useCommunities(folder: string, { name }: GraphPicture, isShown: boolean) {
  const request = isShown ? { folder, graph: name, measure: 'community' } : null;
  return useCall('getMeasure', request).value?.values ?? null;
}
