import { useMemo } from 'preact/hooks';
import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useAnswer } from '../../../calls/use-request.ts';
import { degreesOf } from '../../../graph/radii.ts';
import type { Measure } from './measures.ts';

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
  measure: Measure | null,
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
