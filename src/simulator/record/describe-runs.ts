import { splitCamelCase } from '../../base/text/index.ts';
import { PARAMETER_FIELDS } from '../../strategies/parameter-fields.ts';
import { connectionOf, type Manifest, runGraphsOf } from '../manifests/manifest.ts';
import {
  describeEntries,
  hasRandomEdges,
  isInteger,
  SETTINGS,
  type Setting,
  settingsWhere,
  settingText,
  toNumericColumn,
} from '../model/settings.ts';
import { ROUNDS_FORM, type RowForm, timedForm } from '../results/run-record.ts';
import { type Cell, RUN_COLUMNS } from '../results/runs-csv.ts';
import { listRunOutcomes, type OutcomesOrigin } from './create-record.ts';
import {
  hasOutcome,
  isPooled,
  LATER_OUTCOMES,
  OUTCOME,
  type RunOutcome,
  UNRESERVED,
} from './outcomes.ts';
import { HISTOGRAM_COLUMN } from './timed-outcomes.ts';

/** A column of a table of runs. */
export interface Column {
  readonly name: string;
  readonly type: 'text' | 'integer' | 'number';
}

/** Cells by the names of their columns. */
export type Cells = Readonly<Record<string, Cell>>;

/** The columns that describe a simulation's runs, in addition to the columns in each run's stored row. */
export interface RunsDescription {
  readonly columns: readonly Column[];
  /** The columns that follow all others, because they were added later. */
  readonly last: readonly Column[];
  /** The names of all columns of the simulation's runs.csv. */
  readonly stored: readonly string[];
  /** Returns the cells that all runs of an execution (1-based) on the named graph share. */
  cellsOf(graph: string, execution: number): Cells;
}

/**
 * The descriptive columns that every simulation has, with their types. Derived values, such as the id and the graph's
 * size, come first. Settings come last, so that they are easy to find when several tables are merged.
 */
const FIXED = {
  id: 'text',
  version: 'text',
  nodes: 'integer',
  edges: 'integer',
  graph_hash: 'text',
  favor: 'text',
  schedule: 'text',
  aggregate: 'text',
  start: 'text',
  source: 'text',
  redraw: 'text',
  tolerance: 'number',
  max_rounds: 'integer',
  measure_decimals: 'integer',
  betweenness_sample: 'integer',
} as const satisfies Readonly<Record<string, Column['type']>>;

/**
 * The columns for disconnected graphs. A simulation has `LEFT_OUT` if it reduced a graph to one connected component,
 * and `ADDED` if it added edges to connect the graph.
 */
const LEFT_OUT = { name: 'left_out_nodes', type: 'integer', field: 'leftOutNodes' } as const;
const ADDED = { name: 'added_edges', type: 'integer', field: 'addedEdges' } as const;

/** The names of the `LEFT_OUT` and `ADDED` columns. */
export const CONNECTION_COLUMNS: readonly string[] = [LEFT_OUT.name, ADDED.name];

/**
 * The columns for the settings of live simulations. Simulations that are not live may use these names for counters and
 * parameters.
 */
export const LIVE_COLUMNS: readonly string[] = ['live', 'measurement'];

/** The column with the schedule of faults, as JSON. */
export const SCHEDULE_COLUMN = 'fault_schedule';
/**
 * The maximum length of that JSON in a stored table, which repeats it in each row and is read as one string. A longer
 * schedule is only described there. The manifest and exported tables have all of it.
 */
const MAX_STORED_SCHEDULE_LENGTH = 4000;

/** Number of digits of a graph's hash in a table: enough to distinguish graphs. */
const SHORT_HASH_LENGTH = 12;

/** Matches the prefixes of columns whose full names depend on the simulation. */
const PREFIXES =
  /^(bytes_per_s|property|parameter|setting|graph|crash|churn|partition|pause|until|interest)_/;

/**
 * Settings that were introduced in later versions. Existing protocols may already have a counter with the same name as
 * one of them. To keep such protocols working, each of these names is reserved only in simulations that use the
 * setting.
 */
const ADDED_SETTINGS = [
  'uplink',
  'nodeTable',
  'roundTrip',
  'latencyUnit',
  'latencyColumn',
  'deadline',
  'readInterval',
  'mtu',
  'beta',
  'gamma',
  'runningFor',
] as const;

/**
 * Checks whether a name is reserved for a column of the runs table, so that a timed protocol cannot use it for a
 * counter.
 */
export function isReservedColumn(
  name: string,
  isMembership: boolean,
  spec: Partial<Manifest['spec']> = {},
): boolean {
  const { live: isLive = false } = spec;
  const added = ADDED_SETTINGS.find((field) => columnNames(field, SETTINGS[field]).includes(name));
  if (added !== undefined) return spec[added] !== undefined;
  if (name === SCHEDULE_COLUMN) return spec.faults?.schedule !== undefined;
  if (LIVE_COLUMNS.includes(name)) return isLive;
  const timedKind = { ...(isMembership && { views: 'full' as const }), ...(isLive && { isLive }) };
  if (UNRESERVED.includes(name)) return hasOutcome({ timedKind }, name);
  const settings = settingsWhere(() => true).flatMap((entry) => columnNames(...entry));
  // Stored records keep the curves next to the outcomes, so the curves' names are reserved too.
  const outcomes = [...Object.keys(OUTCOME), 'holding', 'spread', 'delivery'];
  const others = [...RUN_COLUMNS, ...Object.keys(FIXED), ...CONNECTION_COLUMNS, 'loss', 'family'];
  return PREFIXES.test(name) || [...others, ...outcomes, ...settings].includes(name);
}

/** Returns the names that a setting's column can have: without and with its unit. */
function columnNames(field: string, setting: Setting): (string | undefined)[] {
  return [splitCamelCase(field, '_'), setting.column ?? toNumericColumn(field, setting, '0')?.[0]];
}

/** A plan or a manifest; null for a simulation from the original Python implementation. */
type Described = (OutcomesOrigin & { readonly executions: readonly object[] }) | null;

/**
 * Checks whether a column from `RUN_COLUMNS` or `FIXED` applies to a simulation. All of them apply to round-based
 * simulations.
 */
function applies(column: string, simulation: Described): boolean {
  const kind = simulation?.timedKind;
  if (simulation === null || kind === undefined) return true;
  const parameter = PARAMETER_FIELDS.find((name) => splitCamelCase(name, '_') === column);
  if (parameter !== undefined) return simulation.executions.some((values) => parameter in values);
  if (Object.hasOwn(OUTCOME, column) || column === 'max_rounds') return false;
  if (column === 'source') return !kind.isWithoutItems;
  if (column === 'tolerance') return kind.isMean;
  if (column === 'measure_decimals' || column === 'betweenness_sample') {
    return simulation.spec.algorithm !== 'default';
  }
  const isExchangeColumn = ['value', 'schedule', 'aggregate', 'start', 'redraw'].includes(column);
  return !(isExchangeColumn && kind.isBroadcast);
}

/** Returns the leading columns of a runs table: the `RUN_COLUMNS` that apply to at least one of the simulations. */
export function listLeadingColumns(simulations: readonly Described[]): readonly string[] {
  if (simulations.length === 0) return RUN_COLUMNS;
  return RUN_COLUMNS.filter((column) =>
    simulations.some((simulation) => applies(column, simulation)),
  );
}

const forms = new WeakMap<object, RowForm>();

/** Returns the format that a simulation's stored rows must have. */
export function resolveRowForm(simulation: Described): RowForm {
  if (simulation === null) return ROUNDS_FORM;
  if (!forms.has(simulation)) {
    const form =
      simulation.timedKind === undefined
        ? ROUNDS_FORM
        : timedForm(listLeadingColumns([simulation]), listRunOutcomes(simulation));
    forms.set(simulation, { ...form, last: listLastOutcomes(simulation).map(({ name }) => name) });
  }
  return forms.get(simulation)!;
}

/** Lists the outcomes that follow the settings in a table of runs, so that released columns keep their positions. */
function listLastOutcomes(simulation: OutcomesOrigin): RunOutcome[] {
  const hasAddedReached = simulation.addedOutcomes?.includes('reached');
  return listRunOutcomes(simulation).filter(
    (outcome) =>
      LATER_OUTCOMES.includes(outcome) || (outcome.name === 'reached' && hasAddedReached),
  );
}

/**
 * Returns the columns that describe a simulation's runs. They cover every field in which the simulation may differ from
 * another simulation in the same results folder. The strategy's custom parameters and the `simulationProperties` (as
 * `property_…`) come last.
 */
export function describeRuns(manifest: Manifest): RunsDescription {
  const { executions, spec } = manifest;
  const customParameters = Object.entries(executions[0] ?? {})
    .filter(([name, value]) => !PARAMETER_FIELDS.includes(name) || isWord(name, value))
    .map(([name]) => name);
  const outcomes = listRunOutcomes(manifest);
  const lastOutcomes = listLastOutcomes(manifest);
  const toColumn = ({ name, type }: RunOutcome): Column => ({ name, type });
  const last = lastOutcomes.map(toColumn);
  // The column is released, so further outcomes must follow it.
  if (runGraphsOf(manifest)) last.unshift({ name: 'redraw', type: FIXED.redraw });
  const counted = outcomes
    .filter((outcome) => !RUN_COLUMNS.includes(outcome.name) && !lastOutcomes.includes(outcome))
    .map(toColumn);
  if (outcomes.some(isPooled)) counted.push({ name: HISTOGRAM_COLUMN, type: 'text' });
  const settings = [...describeSettings(spec), ...describeSchedule(spec)];
  const connected = spec.connect === undefined ? [] : [spec.connect === 'edges' ? ADDED : LEFT_OUT];
  const taken: readonly string[] = [
    ...RUN_COLUMNS,
    ...Object.keys(FIXED),
    ...[...counted, ...last].map(({ name }) => name),
    ...settings.map(({ name }) => name),
    ...connected.map(({ name }) => name),
  ];
  const columnNameFor = (parameter: string) =>
    taken.includes(parameter) ? `parameter_${parameter}` : parameter;
  const isNumber = (parameter: string) =>
    executions.every((parameters) => typeof parameters[parameter] === 'number');
  const properties = Object.fromEntries(
    Object.entries(spec.simulationProperties).map(([name, value]) => [`property_${name}`, value]),
  );
  const known = new Map<string, Cells>();
  const columns = [
    ...counted,
    ...Object.entries(FIXED).flatMap(([name, type]) =>
      applies(name, manifest) ? { name, type } : [],
    ),
    ...[...connected, ...settings].map(({ name, type }) => ({ name, type })),
    ...customParameters.map(
      (name): Column => ({
        name: columnNameFor(name),
        type: isNumber(name) ? 'number' : 'text',
      }),
    ),
    ...Object.keys(properties).map((name): Column => ({ name, type: 'text' })),
  ];

  return {
    columns,
    last,
    stored: [...listLeadingColumns([manifest]), ...[...columns, ...last].map(({ name }) => name)],
    cellsOf(graph, execution) {
      const key = `${execution} ${graph}`;
      const before = known.get(key);
      if (before !== undefined) return before;
      const parameters = executions[execution - 1] ?? {};
      const entry = manifest.graphs.find(({ name }) => name === graph);
      const connection = entry && connectionOf(entry);
      const fixed = Object.entries(fixedCells(manifest, graph, parameters.favor ?? null));
      const cells = {
        ...Object.fromEntries(fixed.filter(([name]) => applies(name, manifest))),
        ...Object.fromEntries(connected.map(({ name, field }) => [name, connection?.[field] ?? 0])),
        ...Object.fromEntries(settings.map(({ name, cell }) => [name, cell])),
        ...Object.fromEntries(
          customParameters.map((name) => [columnNameFor(name), parameters[name] ?? null]),
        ),
        ...properties,
        ...(hasRandomEdges(spec) && { redraw: spec.redraw }),
      };
      known.set(key, cells);
      return cells;
    },
  };
}

/** Returns the column and cell for each of a simulation's settings that has no fixed column. */
function describeSettings(spec: Manifest['spec']): (Column & { readonly cell: Cell })[] {
  const fixed: readonly string[] = [...RUN_COLUMNS, ...Object.keys(FIXED)];
  const candidates = settingsWhere(({ role, column }) => role !== 'parameter' && column !== null);
  return candidates.flatMap(([field, setting]): (Column & { readonly cell: Cell })[] => {
    const name = setting.column ?? splitCamelCase(field, '_');
    const value = spec[field];
    if (value === undefined || fixed.includes(name)) return [];
    // A text column beside `mtu_bytes` would be filled with "none" in exports, even in the rows that have an MTU.
    if (field === 'mtu' && value === 'none') return [];
    // The `latency` column is always text. The setting can be a duration or a word such as `regions`, and a column can
    // have only one type.
    const amount = field === 'latency' ? null : toNumericColumn(field, setting, value);
    if (amount !== null) return [{ name: amount[0], type: 'number', cell: amount[1] }];
    if (typeof value !== 'number')
      return [{ name, type: 'text', cell: settingText(setting, value) }];
    return [{ name, type: isInteger(setting) ? 'integer' : 'number', cell: value }];
  });
}

function describeSchedule({
  faults: { schedule } = {},
}: Manifest['spec']): (Column & { readonly cell: Cell })[] {
  if (schedule === undefined) return [];
  const json = JSON.stringify(schedule);
  const cell = json.length > MAX_STORED_SCHEDULE_LENGTH ? describeEntries(schedule) : json;
  return [{ name: SCHEDULE_COLUMN, type: 'text', cell }];
}

/**
 * Checks whether a parameter has a string value although its built-in column is numeric. This can happen if a custom
 * strategy reuses the name of a built-in parameter.
 */
function isWord(parameter: string, value: Cell): boolean {
  return parameter !== 'favor' && typeof value === 'string';
}

/** Merges the columns of several tables by name. A column becomes text if the tables disagree about its type. */
export function mergeColumns(tables: readonly (readonly Column[])[]): Column[] {
  const merged = new Map<string, Column>();
  for (const column of tables.flat()) {
    const { type } = merged.get(column.name) ?? column;
    merged.set(column.name, type === column.type ? column : { ...column, type: 'text' });
  }
  return [...merged.values()];
}

function fixedCells(
  manifest: Manifest,
  name: string,
  favor: Cell,
): Record<keyof typeof FIXED, Cell> {
  const { id, spec, versions, graphs } = manifest;
  const graph = graphs.find((entry) => entry.name === name);
  const start = findStartKind(manifest, name);
  return {
    id,
    version: versions.gossip,
    nodes: graph?.nodes ?? null,
    edges: graph?.edges ?? null,
    graph_hash: graph?.sha256.slice(0, SHORT_HASH_LENGTH) ?? null,
    favor,
    schedule: spec.schedule,
    aggregate: spec.aggregate,
    start,
    source: start === 'source' ? String(spec.source ?? 'random') : null,
    redraw: spec.redraw,
    tolerance: spec.tolerance,
    max_rounds: spec.maxRounds ?? null,
    measure_decimals: graph?.measureDecimals ?? null,
    betweenness_sample: graph?.betweennessSample ?? null,
  };
}

/**
 * Returns the kind of start values on a graph, or null if it is unknown. In a manifest of format 1, the kind is known
 * only if the spec sets it explicitly.
 */
function findStartKind(manifest: Manifest, graph: string): string | null {
  if (manifest.format === 1) {
    return manifest.spec.start ?? (manifest.spec.randomInitialization === true ? 'random' : null);
  }
  return manifest.graphs.find(({ name }) => name === graph)?.start ?? null;
}
