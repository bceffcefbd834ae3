/** The searches of the overview: which of them a filter finds, and what tells them apart. */
import type { Search } from '../../../../../base/gen/gossip/v1/best_pb.ts';
import { filterRows, matchesFilter, type Row } from './rows.ts';

type SearchRow = Pick<Search, 'id' | 'graph' | 'conditions' | 'command' | 'headline'>;

/**
 * Returns the searches and the simulations that a filter finds. A finalist brings its search, and a search its
 * finalists, unless only its state matches: that names the winner, and whoever types a strategy does not want the others.
 */
export function filterOverview<S extends SearchRow, R extends Row>(
  filter: string,
  searches: readonly S[],
  rows: readonly R[],
  describeState: (search: S) => string,
): { searches: S[]; rows: R[] } {
  const asked = searches.filter((search) => matchesSearch(filter, search, ''));
  const ids = new Set(asked.map(({ id }) => id));
  const matching = new Set(filterRows(rows, filter));
  const parents = new Set([...matching].map(({ search }) => search));
  return {
    searches: searches.filter(
      (search) => parents.has(search.id) || matchesSearch(filter, search, describeState(search)),
    ),
    rows: rows.filter((row) => matching.has(row) || ids.has(row.search ?? '')),
  };
}

function matchesSearch(
  filter: string,
  { graph, conditions, command }: SearchRow,
  state: string,
): boolean {
  const seeds = conditions.flatMap((condition) => /^seed (\d+)$/.exec(condition)?.[1] ?? []);
  return matchesFilter(
    filter,
    [`Fastest strategy on ${graph}`, ...conditions, state, command],
    (field) => (field === 'graph' ? [graph] : field === 'seed' ? seeds : []),
  );
}

/**
 * Returns the conditions of a search. Finished searches that would read the same, as after an edge of the graph was
 * moved, also get their order.
 *
 * @param all the finished ones must be the newest first
 */
export function describeConditions(search: SearchRow, all: readonly SearchRow[]): string {
  const textOf = ({ conditions }: SearchRow): string => conditions.join(' · ');
  const text = textOf(search);
  const twins = all.filter(
    (other) => other.graph === search.graph && other.headline !== '' && textOf(other) === text,
  );
  const index = twins.indexOf(search);
  if (twins.length < 2 || index === -1) return text;
  const order = `search ${twins.length - index} of ${twins.length} with these settings`;
  return `${text} · ${order}${index === 0 ? ', the latest' : ''}`;
}
