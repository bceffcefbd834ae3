import { formatCount } from '../../../../../base/text/index.ts';
import { useServer } from '../../calls/server.ts';
import { displayName } from '../../simulation-titles.ts';
import type { Planned, Submission } from './check.ts';
import type { ServerProblem } from './problems.ts';

interface OutcomeProps {
  readonly submission: Submission;
  /** The problems that are not tied to a form field. */
  readonly problems: readonly ServerProblem[];
  /** Whether any form field is invalid. */
  readonly unfinished?: boolean;
  readonly canStart: boolean;
}

/** The button that submits the surrounding form, and what it would start. */
export function StartButton(props: OutcomeProps) {
  const { isStarting } = props.submission;
  const { value: server } = useServer();
  if (server === undefined) return null;
  if (!server.mayStart)
    return (
      <p class="notice">
        This server is read-only. To run these simulations elsewhere, use the command below.
      </p>
    );
  return (
    <>
      {/* Keep the button above the summary, which changes height during typing and would move the button. */}
      <p>
        <button type="submit" class="main" disabled={!props.canStart || isStarting}>
          {isStarting ? 'Starting…' : 'Start'}
        </button>
      </p>
      <Outcome {...props} />
    </>
  );
}

/** Shows the simulations that would start, or the problems that prevent them from starting. */
function Outcome({ submission, problems, unfinished }: OutcomeProps) {
  const { answer, isChecking } = submission.checked;
  return (
    <div aria-live="polite" aria-busy={isChecking} class="outcome">
      {unfinished && <p class="wrong">Correct the marked fields to continue.</p>}
      {problems.length > 0 && <ProblemList problems={problems} />}
      {!unfinished && answer !== undefined && <PlannedJobs answer={answer} />}
      {isChecking && answer === undefined && problems.length === 0 && !unfinished && (
        <p class="quiet">Checking…</p>
      )}
    </div>
  );
}

function PlannedJobs({ answer }: { answer: Planned }) {
  const { jobs = [], warnings, read, seconds = 0 } = answer;
  const runs = jobs.reduce((sum, job) => sum + job.runs, 0);
  return (
    <>
      {read.map((line) => (
        <p key={line} class="read">
          <bdi>{line}</bdi>
        </p>
      ))}
      {answer.jobs === undefined && (
        <p>
          The search races algorithms and settings of their parameters, and stores the runs of the
          finalists.
        </p>
      )}
      {jobs.length > 0 && (
        <p>
          {formatCount(jobs.length, 'simulation')} with {formatCount(runs, 'run')} in total. Rough
          estimate: <b>{durationText(seconds)}</b>.
        </p>
      )}
      {warnings.length > 0 && (
        <ul class="warnings" aria-label="Warnings">
          {warnings.map((warning) => (
            <li key={warning}>{warning}</li>
          ))}
        </ul>
      )}
      <ul class="jobs-to-be">
        {jobs.map((job) => (
          <li key={job.name}>
            <bdi>{displayName(job, job.protocol)}</bdi>{' '}
            <bdi class="quiet">on {job.graphs.join(', ')}</bdi>
          </li>
        ))}
      </ul>
      {answer.jobs?.length === 0 && <p>No simulations to run.</p>}
    </>
  );
}

/** Formats an estimate with one significant digit, since it is rough. */
function durationText(seconds: number): string {
  if (seconds < 5) return 'a few seconds';
  const [size, unit] =
    seconds < 100 ? [1, 'second'] : seconds < 6000 ? [60, 'minute'] : [3600, 'hour'];
  return formatCount(Math.round(Number((seconds / size).toPrecision(1))), unit);
}

/** A list of problems, each with its file, line and field. */
function ProblemList({ problems }: { problems: readonly ServerProblem[] }) {
  return (
    <ul class="problems">
      {problems.map(({ file, line, field, text }) => {
        const place = [file, line === 0 ? '' : `line ${line}`, field].filter(Boolean).join(', ');
        return (
          <li key={`${place}: ${text}`}>
            {place !== '' && (
              <b>
                <bdi>{place}</bdi>:{' '}
              </b>
            )}
            <span class="wrong">{text}</span>
          </li>
        );
      })}
    </ul>
  );
}
