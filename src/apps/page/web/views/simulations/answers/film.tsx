import { useMemo } from 'preact/hooks';
import { Aggregate } from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type { Compared } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../../calls/client.ts';
import { useHistory } from '../../../calls/history.ts';
import { useAnswer } from '../../../calls/use-request.ts';
import { count } from '../../../format.ts';
import { placeLink } from '../../../place.ts';
import { Sketch } from '../../../sketch/index.tsx';
import { framesOf, MOST_FRAMES } from './frames.ts';

/** Graphs with more nodes are not drawn this small. */
const MOST_NODES = 1500;

/** The first run of a strategy in a few pictures, each of which links to its round. */
export function Film({ contestant }: { contestant: Compared | undefined }) {
  const client = useClient();
  const { folder = '', graph = '', execution = 1 } = contestant?.contestant ?? {};
  const run = contestant?.runs[0] ?? 1;
  const asked = useAnswer(
    async (signal) => {
      if (folder === '') return null;
      const { graphs } = await client.getSimulation({ folder }, { signal });
      const nodes = graphs.find(({ name }) => name === graph)?.nodes ?? 0;
      if (nodes === 0 || nodes > MOST_NODES) return 'large';
      return (await client.getGraph({ folder, graph }, { signal })).graph ?? 'large';
    },
    [client, folder, graph],
  );
  const picture = typeof asked.value === 'object' ? asked.value : null;
  const history = useHistory(picture === null ? null : { folder, graph, execution, run });
  const frames = useMemo(
    () => (history.isWhole && picture !== null ? framesOf(history.decoder) : []),
    [history, picture],
  );
  const isMean = history.decoder.beginning?.aggregate === Aggregate.MEAN;
  if (
    asked.error !== undefined ||
    asked.value === 'large' ||
    history.error !== undefined ||
    isMean
  ) {
    return null;
  }
  return (
    <ol class="film" aria-label={`Run ${run} with ${contestant?.algorithm ?? ''}, round by round`}>
      {frames.length === 0
        ? Array.from({ length: MOST_FRAMES }, (_, index) => (
            <li key={index} class="empty" aria-hidden="true" />
          ))
        : frames.map(({ round, states, heard }) => (
            <li key={round}>
              <a href={placeLink('run', { simulation: folder, graph, execution, run, round })}>
                <Sketch
                  picture={picture!}
                  states={states}
                  label={`${heard} of ${states.length} nodes hold the final value`}
                />
                <span class="quiet">
                  round {round} · <b>{count(heard)}</b> of {count(states.length)}
                </span>
              </a>
            </li>
          ))}
    </ol>
  );
}
