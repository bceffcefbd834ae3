import { Fragment } from 'preact';
import { lazy, Suspense } from 'preact/compat';
import { goTo, linkWith } from '../../place.ts';
import { Scroll, VirtualRows } from '../../table.tsx';
import { Row } from './row.tsx';
import {
  filterGraphs,
  type ListedSimulation,
  parseSort,
  type Sort,
  type SortColumn,
  sortBy,
  sortParam,
  sortRows,
} from './rows.ts';

const Unavailable = () => <p class="wrong">The details could not be loaded. Reload the page.</p>;
/** The details need the declarations of all outcomes, so the first view does not load them. */
const Detail = lazy(() => import('./detail.tsx').catch(() => ({ default: Unavailable })));

type Title = readonly [column: SortColumn, title: string];

/** The columns to the left (`BEFORE`) and right (`AFTER`) of the result columns. */
const BEFORE: readonly Title[] = [
  ['name', 'Name'],
  ['algorithm', 'Protocol or strategy'],
  ['graphs', 'Graph'],
];
const AFTER: readonly Title[] = [
  ['runs', 'Runs'],
  ['seed', 'Seed'],
  ['began', 'Started (UTC)'],
];
const NUMBERS: readonly SortColumn[] = ['seed', 'runs'];
/** The result columns. They are loaded row by row, so they are not sortable. */
const RESULTS = ['Spread', 'Result'];
const COLUMNS = BEFORE.length + AFTER.length + RESULTS.length + 1;

/** The table of simulations. The URL determines the sort order and which simulation is expanded. */
export function SimulationTable({
  simulations,
  params,
  chosen,
  onChoose,
}: {
  simulations: readonly ListedSimulation[];
  params: URLSearchParams;
  chosen: readonly string[];
  onChoose: (choices: readonly string[], isChosen: boolean) => void;
}) {
  const sort = parseSort(params.get('sort'));
  const open = params.get('simulation');
  const rows = sortRows(simulations, sort);
  const head = ([column, title]: Title) => (
    <Head key={column} column={column} title={title} sort={sort} params={params} />
  );
  return (
    <Scroll label="Table of simulations">
      <table class="simulations" aria-rowcount={rows.length + 1}>
        <thead>
          <tr>
            <th scope="col" class="narrow">
              <span class="unseen">Compare</span>
            </th>
            {BEFORE.map(head)}
            {RESULTS.map((title) => (
              <th key={title} scope="col" class={`of-${title.toLowerCase()}`}>
                {title}
              </th>
            ))}
            {AFTER.map(head)}
          </tr>
        </thead>
        <VirtualRows
          rows={rows}
          columns={COLUMNS}
          pinned={rows.findIndex(({ folder }) => folder === open)}
          row={(row, index) => (
            <Fragment key={row.folder}>
              <Row
                row={row}
                index={index}
                isOpen={row.folder === open}
                chosen={chosen}
                params={params}
                onChoose={onChoose}
              />
              {row.folder === open && (
                <tr class="opened">
                  <td colSpan={COLUMNS}>
                    <Suspense fallback={<p class="quiet">Loading…</p>}>
                      <Detail
                        folder={row.folder}
                        wanted={filterGraphs(row, params.get('filter') ?? '')}
                        params={params}
                        chosen={chosen}
                        onChoose={onChoose}
                      />
                    </Suspense>
                  </td>
                </tr>
              )}
            </Fragment>
          )}
        />
      </table>
    </Scroll>
  );
}

function Head({
  column,
  title,
  sort,
  params,
}: {
  column: SortColumn;
  title: string;
  sort: Sort;
  params: URLSearchParams;
}) {
  const isSorted = sort.column === column;
  return (
    <th
      scope="col"
      class={NUMBERS.includes(column) ? `number of-${column}` : `of-${column}`}
      aria-sort={!isSorted ? 'none' : sort.isDescending ? 'descending' : 'ascending'}
    >
      <button
        type="button"
        class="sort"
        onClick={() =>
          goTo(linkWith('simulations', params, { sort: sortParam(sortBy(column, sort)) }), {
            replace: true,
          })
        }
      >
        {title}
        <span aria-hidden="true" class="arrow">
          {isSorted ? (sort.isDescending ? '▼' : '▲') : ''}
        </span>
      </button>
    </th>
  );
}
