import { useCall } from '../../calls/use-request.ts';
import './run.css';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import { useHistory } from '../../calls/history.ts';
import { usePicture } from '../../graph/layout/use-picture.ts';
import { type PageView, placeLink } from '../../place.ts';
import { parseRunParams } from './run-params.ts';
import { RunScreen } from './run-screen.tsx';
import { RunningSimulation } from './running-simulation.tsx';

/** The view of a stored run or, with the URL parameter `job`, of a running simulation. */
const RunView: PageView = ({ params }) => {
  const job = params.get('job');
  return job === null ? <StoredRun params={params} /> : <RunningSimulation key={job} id={job} />;
};

/**
 * If the aggregate is `mean` and the graph has at most this many nodes, the exact node values are loaded. For larger
 * graphs, the values are quantized to 256 levels.
 */
const MAX_EXACT_NODES = 1000;

function StoredRun({ params }: { params: URLSearchParams }) {
  const named = parseRunParams(params);
  const { folder, execution } = named;
  const about = useCall('getSimulation', { folder });
  const graph = named.graph || (about.value?.graphs[0]?.name ?? '');
  const run = { ...named, graph };
  const { picture, places, error: problem } = usePicture(folder, graph);
  const isMean = about.value?.simulation?.aggregate === Aggregate.MEAN;
  const nodes = about.value?.graphs.find(({ name }) => name === graph)?.nodes ?? 0;
  const exact = isMean && nodes <= MAX_EXACT_NODES;
  const known = about.value !== undefined && graph !== '';
  const place = { folder, graph, execution, run: run.run, exact };
  const history = useHistory(known ? place : null);

  const error = about.error ?? problem;
  if (about.value === undefined) {
    return (
      <>
        <h1>Run</h1>
        {error === undefined ? (
          <p class="quiet">Loading the simulation…</p>
        ) : (
          <Missing text={error} />
        )}
      </>
    );
  }
  return (
    <div class="run whole">
      {picture === undefined && (
        <>
          <h1 class="unseen">
            {about.value.simulation?.name} on {graph}
          </h1>
          {error === undefined ? (
            <p class="quiet waiting">Laying out the graph…</p>
          ) : (
            <Missing text={error} />
          )}
        </>
      )}
      {picture !== undefined && (
        <RunScreen
          // A new key resets the state when another run is selected.
          key={`${folder}/${graph}/${execution}/${run.run}`}
          about={about.value}
          picture={picture}
          places={places}
          known={history}
          place={place}
          run={run}
          params={params}
        />
      )}
    </div>
  );
}

function Missing({ text }: { text: string }) {
  return (
    <p class="notice">
      <span class="wrong">{text}</span> <a href={placeLink('simulations')}>All simulations</a>
    </p>
  );
}

export default RunView;
