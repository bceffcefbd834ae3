import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { GraphPicture, Job, Run } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryDecoder } from '../../../replay/history-decoder.ts';
import { useClient } from '../../calls/client.ts';
import { emptyHistory, type LoadedHistory } from '../../calls/history.ts';
import { StreamEnded } from '../../calls/retrying.ts';
import { useServer } from '../../calls/server.ts';
import { useCall, useStream } from '../../calls/use-request.ts';
import { count, decimal } from '../../format.ts';
import type { NodePositions } from '../../graph/geometry.ts';
import { usePicture } from '../../graph/layout/use-picture.ts';
import { Name, TitleLine } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { createTitles, titleText } from '../../simulation-titles.ts';
import { Heads, Scroll } from '../../table.tsx';
import { useTitle } from '../../title.ts';
import { useSettled } from '../../use-settled.ts';
import { isOver, jobText, useJobAction } from '../simulations/job-state.ts';
import { Stage } from './stage/stage.tsx';
import { useLatestRound } from './stage/use-latest-round.ts';

/** Shows the progress of a running simulation, and displays the rounds of one of its runs as they arrive. */
export function RunningSimulation({ id }: { id: string }) {
  const { job, runs, history, error } = useJobProgress(id);
  const announcement = useSettled(job === undefined ? '' : jobText(job), 1000);
  const place = history.decoder.beginning?.place;
  const { folder = '', graph = '' } = place ?? {};
  const { picture, places, error: problem } = usePicture(folder, graph);
  const stored = useCall('getSimulation', folder === '' ? null : { folder }).value?.simulation;
  const [title] = createTitles([stored ?? { algorithm: job?.algorithm ?? '', fields: {} }]);
  useTitle(
    job === undefined
      ? 'Simulation progress'
      : `${titleText(title, job.graphs.join(', '))} · progress`,
  );
  if (job === undefined) {
    return (
      <>
        <h1>Simulation progress</h1>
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
      <TitleLine title={title} graph={job.graphs.join(', ')} />
    </h1>
  );
  return (
    <div class="run whole live">
      <p class="unseen" role="status">
        {announcement}
      </p>
      {picture === undefined ? (
        <div class="stages">
          <div class="stage">
            <div class="stage-head">{heading}</div>
          </div>
        </div>
      ) : (
        <LatestRoundScreen picture={picture} places={places} history={history}>
          {heading}
        </LatestRoundScreen>
      )}
      <div class="progress">
        {[error, problem].map((message) => message !== undefined && <p class="wrong">{message}</p>)}
        <Progress job={job} runs={runs} />
        <RunRows folder={job.folder} runs={runs} />
      </div>
    </div>
  );
}

function Progress({ job, runs }: { job: Job; runs: readonly Run[] }) {
  const { value: server } = useServer();
  const { isSent, problem, send } = useJobAction(job.id, useClient().cancelSimulation);
  const [first] = runs;
  const over = isOver(job);
  return (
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
        <button type="button" disabled={isSent} onClick={send}>
          {isSent ? 'Canceling…' : 'Cancel'}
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
  );
}

/** Shows the most recent round that has been received for a run. */
function LatestRoundScreen({
  picture,
  places,
  history,
  children,
}: {
  picture: GraphPicture;
  places: NodePositions | null;
  history: LoadedHistory;
  children: ComponentChildren;
}) {
  const track = useLatestRound(history, picture.names.length);
  if (track === null) return <div class="stages" />;
  return (
    <div class="stages">
      <Stage picture={picture} places={places} track={track} communities={null} selected={null}>
        {children}
      </Stage>
    </div>
  );
}

/** Maximum number of runs shown. */
const MAX_ROWS = 50;

/** The finished runs, latest first. */
function RunRows({ folder, runs }: { folder: string; runs: readonly Run[] }) {
  if (runs.length === 0) return null;
  return (
    <section aria-labelledby="runs-over">
      <h2 id="runs-over">
        {runs.length > MAX_ROWS
          ? `Last ${MAX_ROWS} of ${count(runs.length)} runs`
          : 'Finished runs'}
      </h2>
      <Scroll label="Finished runs" isTall>
        <table>
          <thead>
            <tr>
              <Heads names={['Graph']} />
              <Heads names={['Execution']} isNumber />
              <Heads names={['Run']} />
              <Heads names={['Rounds', 't99', 'Busiest node']} isNumber />
            </tr>
          </thead>
          <tbody>
            {runs
              .slice(-MAX_ROWS)
              .reverse()
              .map(({ graph, execution, run, rounds, converged, t99, maxLoad, outcomes }) => (
                <tr key={`${graph}/${execution}/${run}`}>
                  <td>
                    <Name text={graph} />
                  </td>
                  <td class="number">{execution}</td>
                  <td>
                    <a href={placeLink('run', { simulation: folder, graph, execution, run })}>
                      run {run}
                    </a>
                  </td>
                  <td class="number">
                    {converged
                      ? count(rounds)
                      : `${count(rounds)} (${outcomes.cut_off ? 'cut off' : 'not converged'})`}
                  </td>
                  <td class="number">{t99 ?? '–'}</td>
                  <td class="number">{decimal(maxLoad)}</td>
                </tr>
              ))}
          </tbody>
        </table>
      </Scroll>
    </section>
  );
}

/** The state received so far for a running simulation. */
interface JobProgress {
  readonly job: Job | undefined;
  /** The finished runs, in the order in which they finished. */
  readonly runs: readonly Run[];
  /** The rounds of one run in progress. */
  readonly history: LoadedHistory;
  /** The error message, if the simulation's progress cannot be received. */
  readonly error: string | undefined;
}

/** Subscribes to the progress of a running simulation, and reconnects if the connection is lost. */
function useJobProgress(id: string): JobProgress {
  const client = useClient();
  const [progress, setProgress] = useState<JobProgress>(() => ({
    job: undefined,
    runs: [],
    history: emptyHistory(),
    error: undefined,
  }));
  useStream(
    async (signal, answered) => {
      const runs = new Map<string, Run>();
      const decoder = createHistoryDecoder();
      let over = false;
      for await (const message of client.followSimulation({ id }, { signal })) {
        answered();
        for (const run of message.runs) runs.set(`${run.graph}/${run.execution}/${run.run}`, run);
        if (message.part !== undefined) decoder.add(message.part);
        const { job } = message;
        over = job !== undefined && isOver(job);
        setProgress((before) => ({
          job: job ?? before.job,
          runs:
            message.runs.length === 0 && before.runs.length === runs.size
              ? before.runs
              : [...runs.values()],
          // Keep showing the previous run until the first round of the next run has arrived.
          history:
            message.part === undefined || decoder.rounds.length === 0
              ? before.history
              : { decoder, isWhole: false, error: undefined },
          error: undefined,
        }));
      }
      if (!over) throw new StreamEnded('the server closed the stream');
    },
    (error) => setProgress((before) => ({ ...before, error })),
    [client, id],
  );
  return progress;
}
