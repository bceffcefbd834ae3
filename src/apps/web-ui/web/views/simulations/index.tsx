import { useMemo } from 'preact/hooks';
import { MANY_ROWS } from '../../../../../analysis/answer/arrange.ts';
import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { useJobs } from '../../calls/connection.ts';
import { useSearches } from '../../calls/searches.ts';
import { useSimulations } from '../../calls/simulations.ts';
import { count } from '../../format.ts';
import { goTo, linkWith, type PageView, placeLink } from '../../place.ts';
import { describeState } from '../best/search-state.tsx';
import { Answers } from './answers/answers.tsx';
import { groupSimulations } from './answers/groups.ts';
import { Chosen } from './chosen.tsx';
import { Filter } from './filter.tsx';
import { isOver } from './job-state.ts';
import { Jobs } from './jobs.tsx';
import { LiveRuns } from './live-runs.tsx';
import { filterGraphs, findFacets, withRemarks } from './rows.ts';
import { filterOverview } from './search-rows.ts';
import { Searches } from './searches.tsx';
import { MAX_SELECTED, selectOnGraphs } from './selection.ts';
import { SimulationTable } from './table.tsx';
import { Welcome } from './welcome.tsx';
import './simulations.css';

const NO_SEARCHES: readonly Search[] = [];

/** The overview: running simulations, summaries of the latest comparisons, and all stored simulations. */
const Simulations: PageView = ({ params }) => {
  const jobs = useJobs();
  const searches = useSearches() ?? NO_SEARCHES;
  const { simulations, problems, isComplete, error } = useSimulations(searches);
  const filter = params.get('filter') ?? '';
  const chosen = params.getAll('with');
  // Leave running simulations out of the stored list, because the job list already shows them.
  const runningFolders = jobs.filter((job) => !isOver(job)).map(({ folder }) => folder);
  const listed = useMemo(() => withRemarks(simulations), [simulations]);
  const stored = useMemo(
    () => listed.filter(({ folder }) => !runningFolders.includes(folder)),
    [listed, runningFolders.join(' ')],
  );
  const { rows: found, searches: foundSearches } = useMemo(
    () => filterOverview(filter, searches, stored, describeState),
    [searches, stored, filter],
  );
  const groups = useMemo(() => groupSimulations(stored), [stored]);

  function choose(choices: readonly string[], isChosen: boolean) {
    const others = chosen.filter((other) => !choices.includes(other));
    goTo(linkWith('simulations', params, { with: isChosen ? [...others, ...choices] : others }), {
      replace: true,
    });
  }

  const countText =
    filter === ''
      ? formatCount(stored.length, 'simulation')
      : `${count(found.length)} of ${formatCount(stored.length, 'simulation')}`;
  const withRuns = found.filter(({ finished }) => finished > 0);
  const selections = withRuns
    .flatMap((row) => selectOnGraphs(row, filterGraphs(row, filter)))
    .sort();
  const isEmpty = isComplete && simulations.length === 0 && jobs.length === 0;
  // Whoever has many results comes to find one, so the filter goes above the answers, and replaces them.
  const isLong = simulations.length > MANY_ROWS || searches.length > 1;
  const search = (
    <Filter
      params={params}
      facets={findFacets(simulations)}
      found={isComplete ? countText : `${countText}, loading more…`}
    />
  );
  return (
    <div class="overview">
      <h1 class="unseen">Overview</h1>
      <Jobs />
      <LiveRuns />
      {error !== undefined && (
        <p role="alert" class="notice wrong">
          Cannot list the stored simulations: {error}
        </p>
      )}
      <Problems problems={problems} />
      {isLong && search}
      <Searches found={foundSearches} all={searches} />
      {isEmpty && <Welcome />}
      {isComplete && !(isLong && filter !== '') && <Answers groups={groups} />}
      {simulations.length > 0 && (
        <section class="stored" aria-labelledby="stored">
          <h2 id="stored">Simulations</h2>
          {!isLong && search}
          {withRuns.length > 1 && selections.length <= MAX_SELECTED && (
            <p>
              <a href={placeLink('compare', { with: selections })}>
                Compare the outcomes of these {withRuns.length}
              </a>
            </p>
          )}
          <SimulationTable simulations={found} params={params} chosen={chosen} onChoose={choose} />
          {found.length === 0 && <p class="quiet">No simulations match this filter.</p>}
        </section>
      )}
      <Chosen chosen={chosen} simulations={simulations} jobs={jobs} params={params} />
      {!isComplete && simulations.length === 0 && error === undefined && (
        <p class="quiet">Loading simulations…</p>
      )}
    </div>
  );
};

function Problems({ problems }: { problems: readonly string[] }) {
  if (problems.length === 0) return null;
  return (
    <details class="notice">
      <summary>{formatCount(problems.length, 'folder')} could not be read</summary>
      <ul>
        {problems.slice(0, 100).map((problem) => (
          <li key={problem}>{problem}</li>
        ))}
        {problems.length > 100 && <li>and {count(problems.length - 100)} more</li>}
      </ul>
    </details>
  );
}

export default Simulations;
