import { formatCount } from '../../../../../base/errors/index.ts';
import type { StartSimulationsResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { storedToken } from '../../calls/token.ts';
import { Name } from '../../name.tsx';
import { nameText } from '../../simulation-titles.ts';
import type { CheckResult } from './check.ts';
import type { ServerProblem } from './problems.ts';

/** Shows the simulations that would start, or the problems that prevent them from starting. */
export function Outcome({
  checked,
  problems,
  unfinished,
}: {
  checked: CheckResult;
  /** The problems that are not tied to a form field. */
  problems: readonly ServerProblem[];
  /** Whether any form field is invalid, in which case the request is not sent to the server. */
  unfinished: boolean;
}) {
  const { answer, isChecking, needsToken } = checked;
  return (
    <div aria-live="polite" aria-busy={isChecking} class="outcome">
      {unfinished && <p class="wrong">Correct the marked fields to continue.</p>}
      {needsToken && !isChecking && (
        <p class="wrong">
          {storedToken() === ''
            ? 'Enter the access token for this server.'
            : 'The token is invalid.'}
        </p>
      )}
      {problems.length > 0 && <ProblemList problems={problems} />}
      {!unfinished && answer !== undefined && <PlannedJobs answer={answer} />}
      {isChecking && answer === undefined && problems.length === 0 && !unfinished && (
        <p class="quiet">Checking…</p>
      )}
    </div>
  );
}

function PlannedJobs({ answer }: { answer: StartSimulationsResponse }) {
  const { jobs, warnings, read } = answer;
  return (
    <>
      {read.map((line) => (
        <p key={line} class="read">
          <bdi>{line}</bdi>
        </p>
      ))}
      <ul class="jobs-to-be">
        {jobs.map(({ name, algorithm, graphs, runs }) => (
          <li key={name}>
            <Name text={name} />{' '}
            <span class="quiet">
              <Name text={nameText(algorithm)} /> on <Name text={graphs.join(', ')} />,{' '}
              {formatCount(runs, 'run')}
            </span>
          </li>
        ))}
      </ul>
      {jobs.length === 0 && <p>No simulations to run.</p>}
      {warnings.length > 0 && (
        <ul class="warnings" aria-label="Warnings">
          {warnings.map((warning) => (
            <li key={warning}>{warning}</li>
          ))}
        </ul>
      )}
    </>
  );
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
