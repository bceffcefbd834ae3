import './timed.css';
import { useState } from 'preact/hooks';
import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type TimedExecution, useExecutions } from '../../calls/timed.ts';
import { count } from '../../format.ts';
import { placeLink } from '../../place.ts';
import { createTitles, titleText } from '../../simulation-titles.ts';
import { Heads, Scroll } from '../../table.tsx';
import { QuestionLinks } from '../ask/links.tsx';
import { outcomeTitle, TABLE_OUTCOMES } from '../time/outcomes.ts';

/** The number of simulations shown initially. Each click on "Show more" adds this many again. */
const PAGE_SIZE = 12;

/** Lists the timed simulations, newest first, in one table per graph. */
export function TimedSimulations({ simulations }: { simulations: readonly Simulation[] }) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const shown = simulations
    .toSorted((simulation, other) => other.timestamp.localeCompare(simulation.timestamp))
    .slice(0, limit);
  const { value = [], error } = useExecutions(
    shown.map(({ folder }) => folder),
    shown.map(({ finished }) => finished).join(),
  );
  return (
    <section class="stored timed" aria-labelledby="timed">
      <h2 id="timed">Timed simulations</h2>
      <p class="quiet">
        Select a simulation to watch its messages. Each value is the mean over all runs. Times
        include only the nodes that received an item. To rank the simulations, run{' '}
        <code>gossip compare</code>.
      </p>
      <QuestionLinks />
      {error !== undefined && <p class="notice wrong">{error}</p>}
      {[...Map.groupBy(value, ({ summary }) => summary.graph)].map(([graph, onGraph]) => (
        <Executions key={graph} graph={graph} executions={onGraph} />
      ))}
      {simulations.length > limit && (
        <button type="button" onClick={() => setLimit(limit + PAGE_SIZE)}>
          Show more ({count(simulations.length)} in total)
        </button>
      )}
    </section>
  );
}

function Executions({
  graph,
  executions,
}: {
  graph: string;
  executions: readonly TimedExecution[];
}) {
  const titles = createTitles(executions);
  const columns = TABLE_OUTCOMES.filter(
    ({ name, priority }) =>
      priority === 1 && executions.some(({ summary }) => name in summary.cells),
  );
  return (
    <Scroll label={`On ${graph}`}>
      <table>
        <thead>
          <tr>
            <Heads names={[`On ${graph}`]} />
            <Heads names={[...columns.map(outcomeTitle), 'Runs']} isNumber />
          </tr>
        </thead>
        <tbody>
          {executions.map(
            ({ folder, about, summary: { execution, runs, outcomes, cells } }, at) => (
              <tr key={`${folder} ${execution}`}>
                <th scope="row">
                  {runs === 0 ? (
                    titleText(titles[at])
                  ) : (
                    <a href={placeLink('time', { simulation: folder, graph, execution })}>
                      {titleText(titles[at])}
                    </a>
                  )}
                </th>
                {columns.map(({ name }) => (
                  <td key={name} class="number">
                    {cells[name] ?? '–'}
                  </td>
                ))}
                <td class="number">
                  {runs < about.repetitions
                    ? `${count(runs)} of ${count(about.repetitions)}`
                    : count(runs)}
                  {outcomes.is_late > 0 && `, ${Math.round(outcomes.is_late * runs)} late`}
                </td>
              </tr>
            ),
          )}
        </tbody>
      </table>
    </Scroll>
  );
}
