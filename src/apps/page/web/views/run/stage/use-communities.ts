import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useAnswer } from '../../../calls/use-request.ts';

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
