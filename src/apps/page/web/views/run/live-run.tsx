import type { ComponentChildren } from 'preact';
import type { GraphPicture, Job, Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { KnownHistory } from '../../calls/history.ts';
import { useServer } from '../../calls/server.ts';
import { count } from '../../format.ts';
import type { Places } from '../../graph/drawings.ts';
import { usePicture } from '../../graph/layout/use-picture.ts';
import { Name } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { useTitle } from '../../title.ts';
import { TokenForm } from '../../token-field.tsx';
import { isOver, jobText } from '../simulations/job-text.ts';
import { useCancel } from '../simulations/use-cancel.ts';
import { RunRows } from './run-rows.tsx';
import { Stage } from './stage/stage.tsx';
import { useShown } from './stage/use-shown.ts';
import { useLive } from './use-live.ts';
import { useSettled } from './use-settled.ts';
import { momentText } from './words.ts';

/** A running simulation: its progress, and the rounds of one run as they happen. */
export function LiveRun({ id }: { id: string }) {
  const { job, runs, history, error } = useLive(id);
  useTitle(job === undefined ? 'Live' : `${job.name}, live`);
  const said = useSettled(job === undefined ? '' : jobText(job), 1000);
  const place = history.decoder.beginning?.place;
  const { folder = '', graph = '' } = place ?? {};
  const { picture, places, error: problem } = usePicture(folder, graph);
  if (job === undefined) {
    return (
      <>
        <h1>Live</h1>
        {error === undefined ? (
          <p class="quiet">Loading…</p>
        ) : (
          <p class="notice">
            <span class="wrong">{error}</span>{' '}
            <a href={placeLink('simulations')}>All simulations</a>
          </p>
        )}
      </>
    );
  }
  const heading = (
    <h1>
      <Name text={job.name} /> on <Name text={job.graphs.join(', ')} />
    </h1>
  );
  return (
    <div class="run whole live">
      <p class="unseen" role="status">
        {said}
      </p>
      {picture === undefined ? (
        <div class="stages">
          <div class="stage">
            <div class="stage-head">{heading}</div>
          </div>
        </div>
      ) : (
        <LiveScreen picture={picture} places={places} history={history}>
          {heading}
        </LiveScreen>
      )}
      <div class="progress">
        {[error, problem].map((one) => one !== undefined && <p class="wrong">{one}</p>)}
        <Progress job={job} runs={runs} />
        <RunRows folder={job.folder} runs={runs} />
      </div>
    </div>
  );
}

function Progress({ job, runs }: { job: Job; runs: readonly Run[] }) {
  const { value: server } = useServer();
  const { isEnding, problem, cancel } = useCancel(job.id);
  const [first] = runs;
  const over = isOver(job);
  return (
    <>
      <div class="row">
        {!over && (
          <progress
            value={job.runs === 0 ? undefined : job.finished}
            max={Math.max(1, job.runs)}
            aria-label="Runs"
          />
        )}
        <span class={job.problem ? 'wrong' : ''}>{jobText(job)}</span>
        {!over && server?.mayStart && (
          <button type="button" disabled={isEnding} onClick={cancel}>
            {isEnding ? 'Canceling…' : 'Cancel'}
          </button>
        )}
        {over && first !== undefined && (
          <a
            class="button main"
            href={placeLink('run', {
              simulation: job.folder,
              graph: first.graph,
              execution: first.execution,
              run: first.run,
            })}
          >
            View runs
          </a>
        )}
        {problem !== '' && (
          <span class="wrong" role="status">
            {problem}
          </span>
        )}
      </div>
      {!over && <TokenForm />}
    </>
  );
}

/** The latest known moment of a run. */
function LiveScreen({
  picture,
  places,
  history,
  children,
}: {
  picture: GraphPicture;
  places: Places | null;
  history: KnownHistory;
  children: ComponentChildren;
}) {
  const { beginning, rounds } = history.decoder;
  const nodes = picture.names.length;
  const round = rounds.at(-1)?.round ?? 0;
  const position = { round, exchange: null };
  const shown = useShown(history, nodes, position, undefined, false);
  if (shown === null || beginning === null) return <div class="stages" />;
  const isWhole = beginning.lastRound !== undefined;
  const last = beginning.lastRound ?? round;
  const { isRumor = false, affected } = shown.paint;
  const now = momentText({
    ...{ ...shown, isRumor, affected, position, last, isWhole, exchanges: null, nodes },
  });
  const text = `run ${count(beginning.place?.run ?? 1)}, ${now}`;
  const still = { exchange: null, flight: null, exchangeText: '' };
  return (
    <div class="stages">
      <Stage
        picture={picture}
        places={places}
        track={{ shown, position, text, ...still }}
        communities={null}
        selected={null}
      >
        {children}
      </Stage>
    </div>
  );
}
