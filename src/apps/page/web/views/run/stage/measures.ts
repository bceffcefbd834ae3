import { useMemo } from 'preact/hooks';
import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useAnswer } from '../../../calls/use-request.ts';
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

const NOTHING = Promise.resolve(null);

/** Returns the measure that node sizes show, by node. Degrees are computed here, other measures by the server. */
export function useSizes(
  folder: string,
  picture: GraphPicture | undefined,
  measure: SizeMeasure | null,
): Sized {
  const client = useClient();
  const name = picture?.name ?? '';
  const asked = measure === null || measure === 'degree' || name === '' ? '' : measure;
  const { value, error } = useAnswer(
    (signal) =>
      asked === ''
        ? NOTHING
        : client.getMeasure({ folder, graph: name, measure: asked }, { signal }),
    [client, folder, name, asked],
  );
  const degrees = useMemo(
    () =>
      measure === 'degree' && picture !== undefined ? degreesOf(picture.x.length, picture) : null,
    [picture, measure],
  );
  return { sizes: degrees ?? (asked === '' ? null : (value?.values ?? null)), problem: error };
}

/** Returns the community of each node for the seed of a simulation; null if they are hidden or not loaded yet. */
export function useCommunities(
  folder: string,
  { name }: GraphPicture,
  isShown: boolean,
): readonly number[] | null {
  const client = useClient();
  const { value } = useAnswer(
    (signal) =>
      isShown
        ? client.getMeasure({ folder, graph: name, measure: 'community' }, { signal })
        : Promise.resolve(null),
    [client, folder, name, isShown],
  );
  return value?.values ?? null;
}
