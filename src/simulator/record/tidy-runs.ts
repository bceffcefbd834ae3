/**
 * Builds the runs table that Gossip exports. A stored runs.csv has columns only for the settings that its simulation
 * uses. Merging such tables would leave empty cells, and pandas drops rows with an empty key when it groups them.
 * Exports therefore fill in a value for every setting, and append the columns that stored tables lack.
 */
import { splitCamelCase } from '../../base/text/index.ts';
import type { Origin } from '../../graph/index.ts';
import { type Manifest, timedKindOf } from '../manifests/manifest.ts';
import { FAULT_COLUMNS } from '../model/faults/fault-list.ts';
import { type SettingValues, settingValues } from '../model/setting-values.ts';
import {
  appliesIn,
  inferMode,
  SETTINGS,
  type SimulationSpec,
  settingsWhere,
  settingText,
} from '../model/settings.ts';
import { type Cell, type PartialRunRow, RUN_COLUMNS } from '../results/runs-csv.ts';
import { listRunOutcomes } from './create-record.ts';
import {
  type Cells,
  type Column,
  describeRuns,
  mergeColumns,
  SCHEDULE_COLUMN,
} from './describe-runs.ts';
import { isTimedRow, LATER_OUTCOMES, OUTCOME, OUTCOMES, UNRESERVED } from './outcomes.ts';
import { HISTOGRAM_COLUMN } from './timed-outcomes.ts';

/**
 * The layout of an export of several simulations: the columns that follow `RUN_COLUMNS`, and the functions that fill in
 * each row's settings.
 */
export interface TidyRuns {
  /** The columns that stored tables also have. */
  readonly described: readonly Column[];
  /** The columns that only exports have. They come last, so that all other columns keep their positions. */
  readonly appended: readonly Column[];
  /**
   * Returns the cells that all runs of an execution (1-based) share, given the simulation's index and the graph's name.
   */
  cellsOf(simulation: number, graph: string, execution: number): Cells;
  /**
   * Completes a row as `tidyRow` does. Settings that do not apply get the same representation as in `cellsOf`: null if
   * the output format supports it, and a fill value otherwise.
   */
  rowOf(row: PartialRunRow): PartialRunRow;
}

/** The placeholder for a number that does not apply or is unknown. No built-in setting can be negative. */
const NO_NUMBER = -1;

/**
 * The value that fills each column if a simulation has no value for it. For a setting, the fill value is the one at
 * which the setting has no effect. For data that only a manifest could provide, the fill value is `unknown`.
 */
const ABSENT: ReadonlyMap<string, number | string> = new Map<string, number | string>([
  ...['factor', 'prior_partner_factor', 'weighting_param_a'].map((name) => [name, 1] as const),
  ...FAULT_COLUMNS.flatMap((fault) => [`${fault}_share`, `${fault}_count`]).map(
    (name) => [name, 0] as const,
  ),
  ...['crash_rate', 'sources', 'left_out_nodes', 'added_edges'].map((name) => [name, 0] as const),
  ['until_among', 'up'],
  ['until_rounds', 1],
  ...['id', 'version', 'graph_hash', 'start', 'redraw'].map((name) => [name, 'unknown'] as const),
]);

/**
 * Returns the fill value for a column that does not apply to a simulation. Returns null for an outcome column, which
 * stays empty.
 */
export function absentCell({ name, type }: Column): Cell {
  if (Object.hasOwn(OUTCOME, name) && !UNRESERVED.includes(name)) return null;
  return ABSENT.get(name) ?? (type === 'text' ? 'none' : NO_NUMBER);
}

/** The only schedule and aggregate that the original Python implementation supports. */
const ORIGINAL_SETTINGS = { schedule: 'ascending', aggregate: 'minimum' } as const;

/**
 * Returns a simulation's settings, keyed by column name. A setting with several fields, such as `faults`, appears
 * twice: as a single string, and as one column per field.
 */
function settingCells(spec: Partial<SimulationSpec>): Cells {
  const texts = (['interest', 'faults', 'until'] as const).map((name) => [
    name,
    settingText(SETTINGS[name], spec[name]),
  ]);
  const cells = { ...Object.fromEntries(texts), ...valueCells(settingValues(spec)) };
  const mode = inferMode(spec);
  for (const [name, { column }] of settingsWhere((setting) => !appliesIn(setting, mode))) {
    delete cells[column ?? name];
  }
  // Broadcast items always start at sources, so `start` does not apply.
  if (mode === 'broadcasts') delete cells.start;
  // `describeRuns` puts this column after the settings, so that the others keep their positions.
  if (mode === 'broadcasts') delete cells.redraw;
  return cells;
}

/**
 * Converts setting values to table cells, and fills in defaults for the number of sources, the clock rate and the nodes
 * that each fault affects.
 */
export function valueCells(values: SettingValues): Cells {
  const cells: Record<string, Cell> = { sources: 0, ...values };
  // `clock_rate` can be an attribute name, so stored tables have it as text.
  cells.clock_rate = String(values.clock_rate ?? 1);
  for (const fault of FAULT_COLUMNS) {
    if (!Object.keys(values).some((name) => name.startsWith(`${fault}_`))) continue;
    // A fault affects all nodes (share 1), unless it selects nodes by share, count, list or community. If the fault
    // does not use `share` or `count`, that cell gets `NO_NUMBER` rather than 0.
    const isChosen = ['count', 'nodes', 'community'].some((way) => `${fault}_${way}` in values);
    cells[`${fault}_share`] ??= isChosen ? NO_NUMBER : 1;
    cells[`${fault}_count`] ??= NO_NUMBER;
  }
  return cells;
}

/**
 * Returns the cells for the family and the parameters of a generated graph. If a parameter's name is already used by
 * another column, its column gets the prefix `graph_`.
 */
export function originCells(origin: Origin | undefined, isTaken: (name: string) => boolean): Cells {
  if (origin === undefined) return {};
  const cells = Object.entries({ family: origin.family, ...origin.parameters }).map(
    ([key, value]) => {
      const name = splitCamelCase(key, '_');
      return [
        isTaken(name) ? `graph_${name}` : name,
        typeof value === 'number' ? value : String(value),
      ];
    },
  );
  return Object.fromEntries(cells);
}

const INTEGERS = ['fan_out', 'sources', 'interest_k', 'max_rounds', 'measure_decimals'];

/** Returns the columns that these cells need. */
function inferColumns(cells: Cells): Column[] {
  return Object.entries(cells).map(([name, cell]) => ({
    name,
    type: typeof cell !== 'number' ? 'text' : INTEGERS.includes(name) ? 'integer' : 'number',
  }));
}

const IMPLIED = OUTCOMES.filter(({ implied }) => implied !== undefined);

/**
 * Returns the columns and cells for exporting the runs of several simulations as one table.
 *
 * @param manifests the manifest of each simulation; null for a simulation from the original Python implementation
 * @param measures the names of the columns that the caller adds. A setting's column gets the prefix `setting_` if its
 * name is already used by one of these columns, by a custom parameter, or by a counter.
 * @param hasNull whether the output format uses null for a setting that does not apply, as JSON does
 */
export function tidyRuns(
  manifests: readonly (Manifest | null)[],
  measures: readonly string[] = [],
  hasNull = false,
): TidyRuns {
  const descriptions = manifests.map((manifest) => manifest && describeRuns(manifest));
  const described = mergeColumns(descriptions.map((description) => description?.columns ?? []));
  const parameters = manifests.flatMap((manifest) => Object.keys(manifest?.executions[0] ?? {}));
  const counters = manifests.flatMap((manifest) =>
    Object.keys(timedKindOf(manifest)?.counters ?? {}),
  );
  const foreign = new Set([...measures, ...parameters, ...counters]);
  const renamed = (cells: Cells): Cells =>
    Object.fromEntries(
      Object.entries(cells).map(([name, cell]) => [
        foreign.has(name) ? `setting_${name}` : name,
        cell,
      ]),
    );
  // Add the `live` column only if some simulation is live, and the `uplink` column only if some simulation uses fifo
  // uplinks.
  const notLive = manifests.some((manifest) => manifest?.spec.live) && { live: 'false' };
  const fair = manifests.some((manifest) => manifest?.spec.uplink) && { uplink: 'fair' };
  const settings = manifests.map((manifest) =>
    renamed({ ...notLive, ...fair, ...settingCells(manifest?.spec ?? ORIGINAL_SETTINGS) }),
  );
  const taken = new Set([...measures, ...described.map(({ name }) => name)]);
  const others = new Set([
    ...RUN_COLUMNS,
    ...taken,
    ...Object.keys(OUTCOME),
    ...settings.flatMap(Object.keys),
  ]);
  const originCellsFor = (graph?: Manifest['graphs'][number]) =>
    originCells(graph && 'origin' in graph ? graph.origin : undefined, (name) => others.has(name));
  const hasRounds = manifests.length === 0 || manifests.some((manifest) => !timedKindOf(manifest));
  // Outcome columns get no fill value. This includes the outcomes that a protocol declares itself, which stay empty in
  // the rows of other protocols.
  const outcomes = new Set<string>(
    manifests
      .flatMap((manifest) => (manifest ? listRunOutcomes(manifest) : []))
      .map(({ name }) => name),
  ).add(HISTOGRAM_COLUMN);
  const listImplied = (isLater: boolean): Column[] =>
    IMPLIED.filter((outcome) => hasRounds && LATER_OUTCOMES.includes(outcome) === isLater).map(
      ({ name, type }) => ({ name, type }),
    );
  const appended = mergeColumns([
    listImplied(false),
    ...manifests.flatMap((manifest, index) => [
      inferColumns(settings[index]),
      ...(manifest?.graphs ?? []).map((graph) => inferColumns(originCellsFor(graph))),
    ]),
    listImplied(true),
    ...descriptions.map((description) => description?.last ?? []),
  ]).filter(({ name }) => !taken.has(name));
  /** Caches the last result. Rows arrive in order, so consecutive rows usually have the same cells. */
  let last = { key: '', cells: {} as Cells };

  return {
    described,
    appended,
    rowOf: hasNull ? withImplied : tidyRow,
    cellsOf(simulation, graph, execution) {
      const key = `${simulation} ${execution} ${graph}`;
      if (key === last.key) return last.cells;
      const stored = descriptions[simulation]?.cellsOf(graph, execution) ?? {};
      const entry = manifests[simulation]?.graphs.find(({ name }) => name === graph);
      const known = { ...settings[simulation], ...originCellsFor(entry) };
      const cells: Record<string, Cell> = {};
      for (const column of [...described, ...appended]) {
        if (outcomes.has(column.name) && !(column.name in stored)) continue;
        const [first, second] = column.name === SCHEDULE_COLUMN ? [known, stored] : [stored, known];
        const given = first[column.name] ?? second[column.name] ?? '';
        const isAbsent = given === '' || (given === NO_NUMBER && !(column.name in stored));
        const cell = hasNull && isAbsent ? null : given === '' ? absentCell(column) : given;
        if (cell !== null) cells[column.name] = cell;
      }
      last = { key, cells };
      return last.cells;
    },
  };
}

/**
 * Returns a row in which missing settings have their fill values. Missing outcomes are derived from the row's other
 * outcomes where possible.
 */
export function tidyRow(row: PartialRunRow): PartialRunRow {
  const tidy: Record<string, Cell | undefined> = withImplied(row);
  for (const column of ROW_SETTINGS) tidy[column.name] ??= absentCell(column);
  return tidy as PartialRunRow;
}

function withImplied(row: PartialRunRow): PartialRunRow {
  const whole: Record<string, Cell | undefined> = { ...row };
  if (isTimedRow(row)) return whole as PartialRunRow;
  for (const { name, implied } of IMPLIED) whole[name] ??= implied!(row);
  return whole as PartialRunRow;
}

/** The setting columns that are part of each row. */
const ROW_SETTINGS = ['factor', 'prior_partner_factor', 'weighting_param_a', 'seed'].map(
  (name): Column => ({ name, type: 'number' }),
);
