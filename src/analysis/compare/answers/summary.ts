/** Builds the answer of `gossip run`: the outcomes of each row. Unlike a ranking, it needs no pairwise tests. */
import type { Spelling } from '../../../base/errors/index.ts';
import type { Interval } from '../../../base/statistics/index.ts';
import { connectionSentences } from '../../../simulator/networks/connection.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import {
  type Answer,
  type ColumnSpec,
  context,
  type DraftNote,
  explanations,
  warnings,
} from '../../answer/answer.ts';
import {
  EMPTY_CELL,
  joinWithOr,
  numberCell,
  PLAIN,
  rangeCell,
  textCell,
} from '../../answer/format.ts';
import type { Objection } from '../data/claim.ts';
import { subjectOf } from '../data/combination.ts';
import { distinguishRows } from '../data/distinguish/distinguish.ts';
import { countStoppedAtLimit } from '../data/ends.ts';
import { kindOf } from '../data/kinds/index.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic, type Statistic } from '../data/statistic.ts';
import { type Design, nameText } from '../data/variables.ts';
import { FAILURE_PRECEDENCES } from '../questions/findings/finding.ts';
import { listFindings } from '../questions/findings/list.ts';
import { wordFindings } from '../questions/findings/sentences.ts';
import { objectionNotes } from '../questions/findings/texts.ts';
import type { SummaryRow } from '../questions/summary-rows.ts';
import type { TimedRow } from '../questions/timed-rows.ts';
import { columnNotes } from './columns.ts';
import { BASELINE_CELL } from './ranking.ts';
import { MEDIAN_COLUMN } from './rounds.ts';
import {
  type AnswerParts,
  assembleAnswer,
  type PlacedRow,
  presentationOf,
  variablesTable,
} from './rows.ts';

/** A row of the table. */
interface Line extends PlacedRow {
  readonly isBaseline: boolean;
  readonly speedUp: { readonly ratio: number; readonly interval: Interval | null } | null;
  /** Set only for a row that covers several graphs: the lowest and highest of the per-graph speed-ups. */
  readonly speedUpRange?: Interval | null;
  readonly objection?: Objection;
}

/** The additions to the table that depend on the kind of simulation. */
interface Extras<Row> {
  readonly hasSpeedUps: boolean;
  /** The rows that each summarize one sample. Rows that combine several graphs are excluded (default: all rows). */
  readonly sampleRows?: readonly Row[];
  readonly columns?: readonly ColumnSpec<Row>[];
  readonly notes?: readonly DraftNote[];
}

function summarize<Row extends Line>(
  lines: readonly Row[],
  design: Design,
  extras: Extras<Row>,
  spell: Spelling,
): Answer {
  const { hasSpeedUps, sampleRows: rows = lines, columns: further = [], notes = [] } = extras;
  const samples = design.placed.map(({ sample }) => sample);
  const kind = kindOf(rows[0]);
  const presentation = presentationOf(rows[0]);
  const columns = presentation.columns(rows);
  const formatRowName = (row: Row) => nameText(row.levels, design.variables);
  const speed = defaultStatistic(OUTCOME[kind.findMain(samples)?.ranked ?? kind.rankedBy.name]);
  const objections = objectionNotes(
    'Warning',
    rows.map((row) => ({ name: formatRowName(row), objection: row.objection })),
  );
  const isCompared =
    hasSpeedUps && lines.some((row) => !row.isBaseline && (row.speedUp ?? row.speedUpRange));
  const baselines = rows.filter(({ isBaseline }) => isBaseline);
  const baselineNames = [...new Set(baselines.map((row) => baselineText(row, design)))];
  const baseline = joinWithOr(baselineNames);
  const speedUps = isCompared ? [speedUpColumn(speed, baseline)] : [];
  const rowsBySample = new Map(samples.map((sample, index) => [sample, rows[index]]));
  function relate(sample: Sample) {
    const { isBaseline, speedUp } = rowsBySample.get(sample)!;
    return { isBaseline, ...(isCompared && speedUp && { speedUp: { ...speedUp, baseline } }) };
  }
  const [first] = rows;
  const parts: AnswerParts = {
    objections,
    objected: rows,
    conclusions:
      rows.length === 1
        ? presentation.describeRow(
            first,
            first.conditions.graph,
            subjectOf(first, kind.rowSubject),
            true,
          )
        : wordFindings(listFindings(design, { relate }), samples).filter(
            ({ precedence }) => objections.length === 0 || FAILURE_PRECEDENCES.includes(precedence),
          ),
    tables: [variablesTable('', design, [...columns, ...further, ...speedUps], lines)],
    statistics: columns.map(({ statistic }) => statistic),
    notes: [
      ...warnings('parts', ...connectionSentences(samples.map(({ conditions }) => conditions))),
      ...columnNotes(rows, columns),
      ...presentation.tableNotes(rows, columns),
      ...notes,
      ...explanations(
        'speed-up',
        isCompared &&
          rows.some(({ speedUp }) => speedUp === null) &&
          'A dash instead of a speed-up means that the baseline has no runs under the same conditions, or that the runs of the row and the baseline are not comparable.',
      ),
    ],
  };
  return assembleAnswer(rows, design, parts, spell);
}

/** Returns a name that distinguishes a baseline from the rows that are compared with it. */
function baselineText(row: Line, { variables }: Design): string {
  const compared = variables.filter(({ role }) => role === 'compared');
  return nameText(row.levels, compared) || subjectOf(row, kindOf(row).rowSubject);
}

function speedUpColumn({ label }: Statistic, baseline: string): ColumnSpec<Line> {
  return {
    id: 'speed_up',
    label: 'speed-up',
    type: 'number',
    priority: 1,
    definition: `speed-up: ${label} of ${baseline} divided by the row's value, under the same conditions and with the same random draws. The 95 % intervals are corrected for multiple comparisons with the baseline.`,
    cell({ isBaseline, speedUp, speedUpRange }) {
      if (isBaseline) return BASELINE_CELL;
      if (speedUp !== null) return numberCell(speedUp.ratio, PLAIN, speedUp.interval);
      return speedUpRange ? rangeCell(speedUpRange) : EMPTY_CELL;
    },
  };
}

const withoutRuns = ({ runs: _, ...sample }: Sample) => sample;

/**
 * Returns the answer for timed runs.
 *
 * @param hasSpeedUps whether the user requested a baseline. Without a baseline, the table shows each row's results but
 * does not compare the rows.
 */
export function timedAnswer(
  rows: readonly TimedRow[],
  hasSpeedUps: boolean,
  spell: Spelling,
): Answer {
  const lines = rows.map(({ sample, summary, levels, isBaseline, speedUp, objection }) => ({
    ...withoutRuns(sample),
    ...summary,
    levels,
    isBaseline,
    speedUp,
    objection: hasSpeedUps || objection?.reason !== 'incomplete' ? objection : undefined,
  }));
  const design = distinguishRows(rows.map(({ sample }) => sample));
  return summarize(lines, design, { hasSpeedUps }, spell);
}

type RoundsLine = Line & Pick<SummaryRow, 'population' | 'connection' | 'size'>;

/** Returns the answer for round-based runs. */
export function roundsAnswer(rows: readonly SummaryRow[], spell: Spelling): Answer {
  const onGraphs = rows.filter(({ population }) => population === 'runs');
  const design = distinguishRows(onGraphs.map(({ sample }) => sample));
  const levelsBySample = new Map(design.placed.map(({ sample, levels }) => [sample, levels]));
  const lines = rows.map((row): RoundsLine => {
    const { sample, ranges, graph, nodes } = row;
    return {
      ...row,
      ...withoutRuns(sample),
      conditions: { ...sample.conditions, nodes },
      levels: { ...levelsBySample.get(sample), ...(ranges && { graph }) },
      speedUpRange: ranges?.speedUp,
      ...(ranges && {
        outcomeRanges: { num_rounds: ranges.meanRounds, t99: ranges.t99, max_load: ranges.maxLoad },
      }),
    };
  });
  const extras: Extras<RoundsLine> = {
    hasSpeedUps: true,
    sampleRows: lines.filter(({ population }) => population === 'runs'),
    columns: [
      ...(rows.some((row) => countStoppedAtLimit(row) > 0)
        ? [{ ...MEDIAN_COLUMN, priority: 1 } as const]
        : []),
      ...(rows.some(({ size }) => size !== undefined) ? [SIZE_COLUMN] : []),
      ...connectionColumn(lines, 'leftOutNodes', 'left_out_nodes', 'nodes left out'),
      ...connectionColumn(lines, 'addedEdges', 'added_edges', 'edges added'),
    ],
    notes: [
      ...warnings('late-fault', ...lateFaultSentences(onGraphs)),
      ...overGraphsNotes(rows.filter(({ population }) => population === 'graphs')),
      ...explanations(
        'pairs',
        rows.some(({ speedUp }) => speedUp?.isPaired === false) &&
          'Runs with a different seed from their baseline are not paired: they are compared as independent samples.',
      ),
    ],
  };
  return summarize(lines, design, extras, spell);
}

const SIZE_COLUMN: ColumnSpec<RoundsLine> = {
  id: 'size',
  label: 'size',
  hint: 'single nodes',
  type: 'number',
  priority: 1,
  definition:
    'size: estimated number of nodes (the number of sources divided by the mean value). The range in parentheses shows how far the estimates of individual nodes can vary, given the tolerance.',
  cell({ size }) {
    if (!size) return EMPTY_CELL;
    const range = `${size.low.toFixed(1)} to ${size.high?.toFixed(1) ?? 'any number'}`;
    return textCell(size.size.toFixed(1), [range], size.size);
  },
};

/**
 * Returns a column that counts the nodes removed or the edges added to make a graph connected. Returns an empty list if
 * the count is 0 in all rows.
 */
function connectionColumn(
  lines: readonly RoundsLine[],
  field: 'leftOutNodes' | 'addedEdges',
  id: string,
  label: string,
): ColumnSpec<RoundsLine>[] {
  function cell({ population, connection }: RoundsLine) {
    const count = connection?.[field] ?? 0;
    return population === 'runs' ? textCell(`${count}`, [], count) : EMPTY_CELL;
  }
  const isNeeded = lines.some(({ connection }) => connection?.[field]);
  return isNeeded ? [{ id, label, type: 'number', priority: 1, cell }] : [];
}

/** Names the faults that had no effect on some runs because those runs ended before the fault began. */
function lateFaultSentences(rows: readonly SummaryRow[]): string[] {
  const all = rows.flatMap((row) => row.lateFaults.map((late) => ({ ...late, of: row.runs })));
  return Array.from(
    Map.groupBy(all, ({ fault, round }) => `${fault} in round ${round}`),
    ([fault, same]) => {
      const sum = (field: 'runs' | 'of') => same.reduce((total, row) => total + row[field], 0);
      return `The ${fault} had no effect on ${sum('runs')} of ${sum('of')} runs, because those runs ended before it began.`;
    },
  );
}

function overGraphsNotes(rows: readonly SummaryRow[]): DraftNote[] {
  const compared = rows.filter(({ isBaseline }) => !isBaseline);
  return [
    ...warnings(
      'series',
      rows.some(({ interval, speedUp }) => interval || speedUp?.interval) &&
        'The intervals in the row for all graphs generalize to other graphs if the simulated graphs are a random sample.',
    ),
    ...context(
      'ranges',
      rows.some(({ nodes }) => nodes === null) &&
        'If graphs differ in size, the row for all graphs shows ranges instead of means.',
      rows.some(({ objection }) => objection?.reason === 'not-applicable') &&
        'The row for all graphs is empty if an algorithm did not run on all of them.',
      compared.some(({ speedUp, ranges }) => speedUp === null && ranges?.speedUp) &&
        'With fewer than 5 graphs, the row for all graphs shows the range of the per-graph speed-ups.',
    ),
    ...explanations(
      'series',
      rows.some(({ meanRounds }) => meanRounds !== null) &&
        'In the row for all graphs, the rounds are the mean of the per-graph means.',
      rows.some(({ meanRounds, interval }) => meanRounds !== null && interval === null) &&
        'A confidence interval for the mean across graphs needs at least 5 graphs.',
      compared.some(({ speedUp }) => speedUp !== null) &&
        'In the row for all graphs, the speed-up is the geometric mean of the per-graph speed-ups.',
    ),
  ];
}
