import {
  isMinorField,
  listFields,
  timedProtocolOf,
} from '../../../../../analysis/compare/data/distinguish/fields.ts';
import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { nameTables } from '../../../../../simulator/model/table-names.ts';
import { connectionNote } from '../../../../../simulator/networks/connection.ts';
import { foldForSearch } from '../../../search.ts';
import {
  displayName,
  fieldName,
  fieldTexts,
  formatSubject,
  nameText,
} from '../../simulation-titles.ts';
import { differences, getFieldValue, STRATEGY_FIELDS } from './differences.ts';

/** The columns that the list can be sorted by. */
const COLUMNS = ['name', 'algorithm', 'graphs', 'seed', 'runs', 'began'] as const;

export type SortColumn = (typeof COLUMNS)[number];

/** A sort order. */
export interface Sort {
  readonly column: SortColumn;
  readonly isDescending: boolean;
}

const NEWEST_FIRST: Sort = { column: 'began', isDescending: true };

/** Parses the sort order in a URL, such as "name" or "-began". The default is newest first. */
export function parseSort(text: string | null): Sort {
  const [, minus, name] = /^(-?)(.*)$/s.exec(text ?? '')!;
  const column = COLUMNS.find((known) => known === name);
  return column === undefined ? NEWEST_FIRST : { column, isDescending: minus === '-' };
}

/** Formats a sort order for the URL; the inverse of `parseSort`. The default order is formatted as an empty string. */
export function sortParam({ column, isDescending }: Sort): string {
  const isDefault = column === NEWEST_FIRST.column && isDescending === NEWEST_FIRST.isDescending;
  return isDefault ? '' : `${isDescending ? '-' : ''}${column}`;
}

/**
 * Returns the sort order after a click on a column header. A second click reverses the order. Dates and run counts
 * start in descending order.
 */
export function sortBy(column: SortColumn, before: Sort): Sort {
  if (before.column === column) return { column, isDescending: !before.isDescending };
  return { column, isDescending: column === 'began' || column === 'runs' };
}

/** Returns the rows that match a filter. A plain word must occur in what a row shows, apart from its results. */
export function filterRows<T extends Row>(rows: readonly T[], filter: string): readonly T[] {
  if (filter.trim() === '') return rows;
  return rows.filter((row) => {
    const { folder, algorithm, graphs, remarks = [] } = row;
    const seed = `${row.seed ?? ''}`;
    const names = [row.name, displayName(row, timedProtocolOf(row)), folder];
    const texts = [...names, algorithm, formatSubject(row), ...graphs, seed, ...remarks];
    return matchesFilter(filter, [...texts, describeSearch(row)], (field) =>
      field === 'seed' ? [seed] : getFieldValues(row, field),
    );
  });
}

/**
 * Whether each word of a filter occurs in one of the texts, ignoring case and accents. A word of the form `field=value`,
 * such as "schedule=random", needs that value among those of the field. "seed 8" counts as such a word.
 */
export function matchesFilter(
  filter: string,
  texts: readonly string[],
  listValues: (field: string) => readonly string[],
): boolean {
  const shown = foldForSearch(texts.join(' '));
  const words = foldForSearch(filter)
    .replace(/\bseed\s+(?=\d)/, 'seed=')
    .split(/\s+/);
  return words.every((word) => {
    const [field, ...value] = word.split('=');
    if (field === '' || value.length === 0) return shown.includes(word);
    return listValues(field).some((text) => foldForSearch(text) === value.join('='));
  });
}

/** A simulation with the lines that its row shows below its name. */
export type ListedSimulation = Simulation & { readonly remarks: readonly string[] };

/** Adds to each simulation how its graph was connected, and how it differs from the others on the same graphs. */
export function withRemarks(simulations: readonly Simulation[]): ListedSimulation[] {
  const differing = differences(simulations);
  return simulations.map((row) => {
    const remarks = [connectionNote((column) => row.fields[column]), differing.get(row)!];
    return { ...row, remarks: remarks.filter(Boolean) };
  });
}

/** Says that a simulation belongs to a search. Returns an empty string for others. */
export function describeSearch({ search, isSearchUnfinished }: Row): string {
  if (!search) return '';
  return `finalist of ${isSearchUnfinished ? 'an unfinished' : 'a'} search for the best strategy`;
}

/** Returns the graphs of a row that the filter asks for, or all of them if it asks for none in particular. */
export function filterGraphs(row: Row, filter: string): readonly string[] {
  const words = foldForSearch(filter).split(/\s+/);
  // A whole name comes first, because a simulation's own name often contains those of all its graphs.
  const named = row.graphs.filter((graph) =>
    words.some((word) => word.replace(/^graph=/, '') === foldForSearch(graph)),
  );
  if (named.length > 0) return named;
  const matching = row.graphs.filter(
    (graph) => filterRows([{ ...row, graphs: [graph] }], filter).length > 0,
  );
  return matching.length > 0 ? matching : row.graphs;
}

/** Returns the rows in the given order. Ties are broken by folder. */
export function sortRows<T extends Row>(rows: readonly T[], { column, isDescending }: Sort): T[] {
  const direction = isDescending ? -1 : 1;
  return rows
    .map((row) => ({ row, key: getSortKey(row, column) }))
    .sort((a, b) => direction * compare(a.key, b.key) || compare(a.row.folder, b.row.folder))
    .map(({ row }) => row);
}

function getSortKey(row: Row, column: SortColumn): string | number | bigint {
  switch (column) {
    case 'seed':
      return row.seed ?? -1;
    case 'runs':
      return row.finished;
    case 'began':
      return row.timestamp;
    case 'graphs':
      return row.graphs.join(' ');
    case 'algorithm':
      return formatSubject(row);
    default:
      return row[column];
  }
}

function compare(a: string | number | bigint, b: string | number | bigint): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The properties of a simulation from which the filter's dropdowns (facets) are built. */
export type Faceted = Pick<
  Simulation,
  'algorithm' | 'graphs' | 'fields' | 'faults' | 'isTimed' | 'tableFiles'
>;

/** The fields that the list filters, sorts and groups by. */
export type Row = Faceted &
  Pick<Simulation, 'folder' | 'name' | 'seed' | 'finished' | 'timestamp'> &
  Partial<Pick<ListedSimulation, 'remarks' | 'search' | 'isSearchUnfinished'>>;

/**
 * A field that the list can be filtered by, with the distinct values that it has across the simulations. In the filter
 * text, "name=value" selects a value.
 */
export interface Facet {
  readonly name: string;
  readonly values: readonly string[];
  /** The display text of each value. */
  readonly texts: readonly string[];
}

const MAX_FACETS = 5;
const MAX_VALUES = 40;

/**
 * Returns the most useful fields to filter by, starting with those that every simulation has. Only fields in which the
 * simulations differ are included.
 */
export function findFacets(simulations: readonly Faceted[]): Facet[] {
  const names = listFields(simulations);
  const tables = nameTables(simulations.map(({ tableFiles }) => tableFiles));
  return [...new Set(['kind', 'protocol', 'strategy', 'graph', 'faults', 'preset', ...names])]
    .filter((name) => !isMinorField(name) && !STRATEGY_FIELDS.includes(name))
    .map((name) => ({ name, values: listFacetValues(simulations, name) }))
    .filter(({ values }) => values.length > 1 && values.length <= MAX_VALUES)
    .slice(0, MAX_FACETS)
    .map(({ name, values }) => ({
      name,
      values,
      texts: values.map((value) => facetText(simulations, name, value, tables)),
    }));
}

function listFacetValues(simulations: readonly Faceted[], name: string): string[] {
  const values = new Set(simulations.flatMap((simulation) => getFieldValues(simulation, name)));
  return [...values].filter((value) => value !== '' && !/\s/.test(value)).sort();
}

function getFieldValues(
  { algorithm, graphs, fields, isTimed }: Faceted,
  name: string,
): readonly string[] {
  if (name === 'kind') return [isTimed ? 'timed' : 'rounds'];
  if (name === 'strategy') return [algorithm];
  if (name === 'graph') return graphs;
  // Replace spaces, because the filter is split into words at spaces.
  const value = getFieldValue({ fields }, name)?.replaceAll(/\s+/g, '_');
  return value === undefined ? [] : [value];
}

function facetText(
  simulations: readonly Faceted[],
  name: string,
  value: string,
  tables: ReadonlyMap<string, string>,
): string {
  if (name === 'graph' || name === 'kind') return value;
  if (name === 'strategy') return nameText(value);
  const isNone = value === '-' || (name === 'faults' && value === 'none');
  if (isNone) return `no ${fieldName(name)}`;
  const having = simulations.find((simulation) =>
    getFieldValues(simulation, name).includes(value),
  )!;
  const text = tables.get(value) ?? getFieldValue(having, name)!;
  return (name === 'faults' ? having.faults : fieldTexts(name, text)).join(' · ');
}

/** Returns the value that a filter selects for a field, or an empty string if it does not filter by that field. */
export function getFacetSelection(filter: string, name: string): string {
  const word = filter.split(/\s+/).findLast((term) => term.startsWith(`${name}=`));
  return word === undefined ? '' : word.slice(name.length + 1);
}

/** Returns the filter with a new value for a field. An empty value removes the field from the filter. */
export function withFacetSelection(filter: string, name: string, value: string): string {
  const others = filter.split(/\s+/).filter((term) => term !== '' && !term.startsWith(`${name}=`));
  return [...others, ...(value === '' ? [] : [`${name}=${value}`])].join(' ');
}
