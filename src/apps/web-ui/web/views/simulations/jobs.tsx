import { type Job, JobState } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useClient } from '../../calls/client.ts';
import { useJobs } from '../../calls/connection.ts';
import { useServer } from '../../calls/server.ts';
import { Name } from '../../name.tsx';
import { placeLink } from '../../place.ts';
import { displayName, nameText } from '../../simulation-titles.ts';
import { announcement, isOver, jobText, useJobAction } from './job-state.ts';
import { watchLink } from './selection.ts';

/** Lists the simulations that are queued, running, failed or canceled. */
export function Jobs() {
  const all = useJobs();
  const { value: server } = useServer();
  // Finished simulations appear in the stored list, and also stay here while any job is queued or running.
  const isBusy = all.some((job) => !isOver(job));
  const jobs = isBusy ? all : all.filter(({ state }) => state !== JobState.FINISHED);
  if (jobs.length === 0) return null;
  return (
    <section aria-labelledby="jobs">
      <h2 id="jobs">{isBusy ? 'Running' : 'Stopped'}</h2>
      <p role="status" class="unseen">
        {announcement(jobs.map((job) => ({ ...job, name: displayName(job, job.protocol) })))}
      </p>
      <ul class="jobs">
        {jobs.map((job) => (
          <JobRow key={job.id} job={job} mayCancel={server?.mayStart ?? false} />
        ))}
      </ul>
    </section>
  );
}

function JobRow({ job, mayCancel }: { job: Job; mayCancel: boolean }) {
  const { isSent, problem, send } = useJobAction(job.id, useClient().cancelSimulation);
  const { id, folder, algorithm, protocol, graphs, finished, runs } = job;
  const name = displayName(job, protocol);
  const over = isOver(job);
  const stored = finished > 0 && watchLink({ folder, graph: graphs[0], execution: 1 }, job.isTimed);
  // Only rounds can be followed as they happen. Other jobs have nothing to show until a run is stored.
  const link = over || job.isTimed ? stored : placeLink('run', { job: id });

  return (
    <li class="job">
      <div class="what">
        <Name text={name} />
        <span class="quiet">
          <Name text={nameText(protocol || algorithm)} /> on <Name text={graphs.join(', ')} />
        </span>
      </div>
      <div class="how">
        {!over && (
          <progress
            value={runs === 0 ? undefined : finished}
            max={Math.max(1, runs)}
            aria-label={`Runs of ${name.slice(0, 80)}`}
          />
        )}
        <span class={problem || job.problem ? 'wrong' : ''}>{problem || jobText(job)}</span>
      </div>
      <div class="row">
        {link && (
          <a href={link} aria-label={`${over ? 'View' : 'Watch'} ${name.slice(0, 80)}`}>
            {over ? 'View' : 'Watch'}
          </a>
        )}
        {!over && mayCancel && (
          <button
            type="button"
            disabled={isSent}
            onClick={send}
            aria-label={`Cancel ${name.slice(0, 80)}`}
          >
            {isSent ? 'Canceling…' : 'Cancel'}
          </button>
        )}
      </div>
    </li>
  );
}
