import { useMemo } from 'preact/hooks';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Compared } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useHistory } from '../../../calls/history.ts';
import { useRequest } from '../../../calls/use-request.ts';
import { count } from '../../../format.ts';
import { getRumorValue } from '../../../graph/paint.ts';
import { placeLink } from '../../../place.ts';
import { Sketch } from '../../../sketch/index.tsx';
import { MAX_FRAMES, selectFrames } from './frames.ts';

/** The maximum number of nodes for which a graph is drawn as a thumbnail. */
const MAX_NODES = 1500;

/**
 * Shows the first run of an execution as a strip of thumbnails. Each thumbnail shows one round and links to that round
 * in the run view. `label` names the execution.
 */
export function Film({ compared, label }: { compared: Compared; label: string }) {
  const client = useClient();
  const { folder, graph, execution } = compared.contestant!;
  const place = { graph, execution, run: 1 };
  const graphRequest = useRequest(
    async (signal) => {
      const { graphs } = await client.getSimulation({ folder, isBrief: true }, { signal });
      const nodes = graphs.find(({ name }) => name === graph)?.nodes ?? 0;
      if (nodes === 0 || nodes > MAX_NODES) return 'large';
      return (await client.getGraph({ folder, graph }, { signal })).graph ?? 'large';
    },
    [client, folder, graph],
  );
  const picture = typeof graphRequest.value === 'object' ? graphRequest.value : null;
  const history = useHistory(picture === null ? null : { folder, ...place });
  const frames = useMemo(
    () => (history.isWhole && picture !== null ? selectFrames(history.decoder) : []),
    [history, picture],
  );
  const isMean = history.decoder.beginning?.aggregate === Aggregate.MEAN;
  const isRumor = getRumorValue(history.decoder.beginning) !== null;
  if (
    graphRequest.error !== undefined ||
    graphRequest.value === 'large' ||
    history.error !== undefined ||
    isMean
  ) {
    return null;
  }
  return (
    <figure class="film">
      <figcaption class="quiet">Run 1, round by round: {label}</figcaption>
      <ol>
        {frames.length === 0
          ? Array.from({ length: MAX_FRAMES }, (_, index) => (
              <li key={index} class="empty" aria-hidden="true" />
            ))
          : frames.map(({ round, states, informed }) => (
              <li key={round}>
                <a href={placeLink('run', { simulation: folder, ...place, round })}>
                  <Sketch
                    picture={picture!}
                    states={states}
                    label={`${informed} of ${states.length} nodes ${isRumor ? 'know the rumor' : 'hold the final value'}`}
                  />
                  <span class="quiet">round {round}</span>
                  <span class="quiet">
                    <b>{count(informed)}</b> of {count(states.length)}
                  </span>
                </a>
              </li>
            ))}
      </ol>
    </figure>
  );
}
