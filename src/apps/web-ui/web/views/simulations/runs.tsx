import { NOT_REACHED } from '../../../../../analysis/answer/format.ts';
import type { Run, Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { OUTCOMES, type RunOutcome } from '../../../../../simulator/record/outcomes.ts';
import { outcomeIn } from '../../../run-outcomes.ts';
import { useClient } from '../../calls/client.ts';
import { useRequest } from '../../calls/use-request.ts';
import { CsvButton } from '../../charts/download-button.tsx';
import { count, decimal } from '../../format.ts';
import { endVerbOf } from '../../simulation-titles.ts';
import { Heads, Scroll, VirtualRows } from '../../table.tsx';
import { isNotReached, listShownOutcomes } from '../time/outcomes.ts';
import { fetchAllRuns, type RunsPlace, runsCsv } from './runs-csv.ts';
import { watchLink } from './selection.ts';

/** The outcomes that the table can show for runs in rounds. Outcomes measured in rounds come first. */
const LISTED = OUTCOMES.filter(({ isDetail }) => !isDetail).sort(
  (a, b) => Number(b.dimension === 'rounds') - Number(a.dimension === 'rounds'),
);

/** Capitalizes a heading, unless it is a symbol such as t50. */
function formatHeading({ heading }: RunOutcome): string {
  return /^[a-z ]+$/.test(heading) ? heading[0].toUpperCase() + heading.slice(1) : heading;
}

function formatTimedHeading({ heading, unit }: RunOutcome): string {
  return `${heading} (${unit})`;
}

function formatCell(run: Run, outcome: RunOutcome): string {
  if (isNotReached(run, outcome)) return NOT_REACHED;
  const { name, type, max } = outcome;
  const value = outcomeIn(run, name);
  if (value === null) return '–';
  if (type === 'integer') return count(value);
  // Do not round fractions (outcomes from 0 to 1), because they can be very close to 0 or 1.
  return max === 1 ? String(value) : decimal(value);
}

interface RunsProps extends RunsPlace {
  readonly simulation: Simulation;
}

/** The runs of one execution on one graph, with links to each run. */
export function Runs({ simulation, folder, graph, execution }: RunsProps) {
  const { isTimed } = simulation;
  const client = useClient();
  const place = { folder, graph, execution };
  const { value: runs, error } = useRequest(
    (signal) => fetchAllRuns(client, place, signal),
    [client, folder, graph, execution],
  );
  if (error !== undefined) return <p class="wrong">{error}</p>;
  if (runs === undefined) return <p class="quiet">Loading runs…</p>;
  const outcomes = isTimed
    ? listShownOutcomes(runs)
    : LISTED.filter(
        ({ name, exists }) => !exists || runs.some((run) => outcomeIn(run, name) !== null),
      );
  const columns = ['Run', ...outcomes.map(isTimed ? formatTimedHeading : formatHeading)];
  return (
    <section aria-label="Runs">
      <p class="row">
        <span>{formatCount(runs.length, 'run')}</span>
        <CsvButton
          label="Download as CSV"
          title={`${folder}-${graph}-${execution}-runs`}
          fetchText={() => runsCsv(client, [place])}
        />
        <CsvButton
          label="Download all runs of the simulation"
          title={`${folder}-runs`}
          fetchText={() => runsCsv(client, [{ folder, graph: '', execution: 0 }])}
        />
      </p>
      <Scroll label="Table of runs" isTall>
        <table aria-rowcount={runs.length + 1}>
          <thead>
            <tr>
              <Heads names={columns} isNumber />
              <Heads names={[endVerbOf(simulation) === 'ended' ? 'Ended' : 'Converged']} />
            </tr>
          </thead>
          <VirtualRows
            rows={runs}
            columns={columns.length + 1}
            row={(run, index) => (
              <tr key={run.run} aria-rowindex={index + 2}>
                <td class="number">
                  <a href={watchLink(place, isTimed, run.run)}>{run.run}</a>
                </td>
                {outcomes.map((outcome) => (
                  <td key={outcome.name} class="number">
                    {formatCell(run, outcome)}
                  </td>
                ))}
                <td>
                  {run.converged ? (
                    'yes'
                  ) : (
                    <span class="wrong">{run.outcomes.cut_off ? 'no, cut off' : 'no'}</span>
                  )}
                </td>
              </tr>
            )}
          />
        </table>
      </Scroll>
    </section>
  );
}
