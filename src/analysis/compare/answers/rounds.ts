/** The table columns and sentences for round-based runs. */
import { distinctMessages, joinMessages, msg, setting } from '../../../base/errors/index.ts';
import { MIN_VALUES_FOR_INTERVAL, shareInterval } from '../../../base/statistics/index.ts';
import { hasFault } from '../../../simulator/evidence/faults.ts';
import { findsMean } from '../../../simulator/model/protocols/builtin-protocols.ts';
import { OUTCOME, OUTCOMES } from '../../../simulator/record/outcomes.ts';
import {
  about,
  context,
  type DraftNote,
  explanations,
  findings,
  warnings,
  withBriefs,
  withPrecedence,
} from '../../answer/answer.ts';
import {
  ALL_EQUAL_TEXT,
  capitalized,
  EMPTY_CELL,
  formatValue,
  numberCell,
  PLAIN,
  percentText,
  probabilityText,
  shareRangeText,
  shareText,
  textCell,
} from '../../answer/format.ts';
import type { NoteId } from '../../answer/note-id.ts';
import { isEpidemicRow, isPlain, PLAIN_TEXTS } from '../data/combination.ts';
import {
  countCutOff,
  countStoppedAtLimit,
  cutOffSentences,
  describeNonDefaultEnds,
  endOf,
  endsText,
  includedClause,
  limitHints,
} from '../data/ends.ts';
import { estimateCell } from '../data/estimate.ts';
import { reachOutcome } from '../data/kinds/index.ts';
import { explainUnknownReach } from '../data/missing-outcomes.ts';
import { parseStatistic } from '../data/parse-statistic.ts';
import { hasOneDraw } from '../data/samples.ts';
import type { ComparedRow } from '../questions/compared-graph.ts';
import { withScope } from '../questions/findings/sentences.ts';
import { computeResidue, hasRumors } from '../questions/summarize.ts';
import {
  type ColumnRules,
  type OutcomeColumn,
  type OutcomeRow,
  outcomeColumn,
  outcomeColumns,
} from './columns.ts';
import {
  describeEpidemic,
  outbreakColumns,
  warnOfOutbreaks,
  warnOfSourceDown,
} from './epidemic.ts';
import type { Presentation } from './presentation.ts';
import { warnOfYoungClusters } from './running-cluster.ts';
import { warnOfTimetables } from './timetable.ts';

/**
 * Results on graphs with at least this many nodes get a warning about random start values. These values range from 0 to
 * 100, so about 1 in 101 nodes already starts with the minimum.
 */
const MANY_NODES = 200;

const hasOtherExchange = (rows: readonly OutcomeRow[]) =>
  !rows.every(({ behavior }) => isPlain(behavior));
/** The final size, the peak and the rounds describe epidemics, unless they are compared with other protocols. */
const hasNonEpidemic = (rows: readonly OutcomeRow[]) => !rows.every(isEpidemicRow);

const RULES: ColumnRules = {
  // With the default exchange settings, the number of messages follows from the number of rounds, so the column adds
  // nothing.
  messages: hasOtherExchange,
  traffic: (rows) => hasOtherExchange(rows) && hasNonEpidemic(rows),
  t_last: hasNonEpidemic,
  max_load: hasNonEpidemic,
  residue: (rows) => reachOutcome(rows) === 'residue',
  // If nodes lose interest in a rumor, few runs reach 99 % of the nodes. The residue (the share of nodes never reached)
  // is shown instead.
  t99: (rows) =>
    rows.some(({ rumor }) => rumor === undefined) &&
    !(hasRumors({ rows }) && rows.some(isEpidemicRow)),
  reached: (rows) => !hasRumors({ rows }),
};

function roundsColumn(rows: readonly OutcomeRow[]): OutcomeColumn {
  const column = outcomeColumn(OUTCOME.num_rounds);
  return {
    ...column,
    ...(rows.some(({ interval }) => interval !== null) && { hint: '95 % CI' }),
    definition: `rounds: mean number of rounds ${endsText(rows.map(endOf))}.`,
    cell(row) {
      const cell = column.cell(row);
      const { stalled, runs } = row;
      const cutOff = countCutOff(row);
      if (stalled?.runs === runs) return textCell('-', ['no run could spread'], null);
      if (!cutOff && !stalled) return cell;
      const [value, ...remarks] = cell.lines;
      if (cutOff) remarks.push(`${cutOff} of ${runs} cut off: ${shareRangeText(cutOff, runs)}`);
      if (stalled) remarks.push(`${stalled.runs} of ${runs} could not spread`);
      return {
        ...textCell(value, remarks),
        value: cell.value,
        interval: cell.interval,
      };
    },
  };
}

function reachedAllColumn(): OutcomeColumn {
  const statistic = parseStatistic('reached_all');
  return {
    id: statistic.name,
    label: 'reached all',
    hint: '95 % CI',
    unit: statistic.unit,
    type: 'number',
    priority: 1,
    definition: 'reached all: share of the runs in which all nodes got the rumor.',
    statistic,
    cell: ({ estimates: { reached_all: share } }) =>
      share === undefined ? EMPTY_CELL : estimateCell(share, statistic),
  };
}

const detail = (id: string, label: string, definition: string) =>
  ({ id, label, type: 'number', priority: 4, definition: `${label}: ${definition}.` }) as const;

/** The column of the median rounds. Unlike the mean, the median can be known even if some runs did not converge. */
export const MEDIAN_COLUMN = {
  ...detail(
    'median',
    'median',
    'median number of rounds, counting runs that did not converge as the slowest',
  ),
  cell: ({ medianRounds: median }: Pick<ComparedRow, 'medianRounds'>) =>
    median === null ? EMPTY_CELL : textCell(`${median}`, [], median),
};

/** The columns and sentences that answers use for round-based runs. */
export const ROUNDS_PRESENTATION: Presentation = {
  columns(rows) {
    const others = outcomeColumns(OUTCOMES, rows, RULES).filter(({ id }) => id !== 'rounds');
    const afterResidue = others.findIndex(({ id }) => id === 'residue') + 1;
    const rumorColumns = afterResidue > 0 ? [reachedAllColumn()] : [];
    return [
      roundsColumn(rows),
      ...others.toSpliced(afterResidue, 0, ...rumorColumns),
      ...outbreakColumns(rows),
    ];
  },
  rankingColumns: [
    {
      id: 'p_adjusted',
      label: 'p',
      type: 'number',
      priority: 2,
      definition:
        'p: p-value, corrected for multiple comparisons within the table (Bonferroni). The intervals of speed-ups are corrected in the same way, so they exclude 1 if and only if p is below 0.05.',
      cell: ({ contrast }) => probabilityCell(contrast?.probability ?? null),
    },
    {
      ...detail(
        'wins',
        'wins',
        'probability that a run takes fewer rounds than a run of the baseline; a tie counts as half a win',
      ),
      cell: ({ contrast }) =>
        contrast === null || contrast.isSame
          ? EMPTY_CELL
          : textCell(`${(100 * contrast.superiority).toFixed(0)} %`, [], contrast.superiority),
    },
    {
      ...detail('sd', 'SD', 'standard deviation of the rounds'),
      cell: ({ deviation }) => (deviation === null ? EMPTY_CELL : numberCell(deviation)),
    },
    MEDIAN_COLUMN,
  ],
  needsColumns: [
    {
      id: 'must_know',
      label: 'must know',
      type: 'text',
      priority: 3,
      definition: 'must know: what a node must know to choose its partners.',
      cell({ knows }) {
        const text = knows ?? 'unknown';
        // On one line, the longest value would push a LaTeX table off the page.
        return { ...textCell(text), lines: text.split(/ (?=and )/) };
      },
    },
  ],
  describeRow(row, place, rowName, isAlone) {
    const { meanRounds, interval, runs, converged, rumor, estimates, stalled } = row;
    const name = isAlone ? nameOnlyRow(row) : rowName;
    const epidemic = describeEpidemic(row, place, name);
    if (epidemic !== null) return epidemic;
    const answer = (id: NoteId, clause: string) =>
      withBriefs(findings(id, ...withScope([`On ${place}, ${clause}`], [row])));
    if (rumor !== undefined && !isEpidemicRow(row))
      return withPrecedence(
        'answer',
        about('residue', answer('reach', `${name} reaches ${reachText(row)}`)),
      );
    const unfinished =
      stalled?.runs === runs
        ? `the rumor could not spread in any run of ${name}`
        : shareText(runs - converged, runs, `runs of ${name} did not converge`);
    const result =
      meanRounds === null
        ? unfinished
        : estimates.rounds!.isAlike && !stalled
          ? `${name} took ${meanRounds} ${meanRounds === 1 ? 'round' : 'rounds'} in all ${runs} runs${includedClause([row])}`
          : `${name} takes ${formatValue(meanRounds, PLAIN, interval)} rounds${includedClause([row])}`;
    const share = row.reached ?? 1;
    const reach =
      share < 1 ? `, and ${percentText(share)} of all nodes end with the final value` : '';
    return withPrecedence('answer', answer('rounds', `${result}${reach}`));
  },
  restrictions: (rows) => [
    ...warnOfDisconnection(rows),
    ...warnOfSourceDown(rows),
    ...warnOfOutbreaks(rows),
  ],
  caveats: (rows) => [
    ...withPrecedence('caveat', warnOfWrongMean(rows)),
    ...warnOfTimetables(rows),
  ],
  notes: (rows, statistics) => [
    ...warnings('cut-off', ...cutOffSentences(rows)),
    ...warnings(
      'cut-off',
      ...limitHints(rows.map((row) => ({ ...row.conditions.fields, ...row }))),
    ),
    ...context('end', ...describeNonDefaultEnds(rows.map(endOf))),
    ...context(
      'undirected',
      rows.some(isEpidemicRow) && 'Edges are undirected: each carries the rumor both ways.',
    ),
    ...randomStarts(rows),
    ...warnOfYoungClusters(rows),
    ...(statistics.some(({ dimension }) => dimension === 'rounds') ? sharedStarts(rows) : []),
    ...explanations(
      'tolerance',
      rows.some(({ settings }) => settings.aggregate === 'mean') &&
        'With the aggregate "mean", values within the tolerance count as equal.',
    ),
  ],
  tableNotes(rows, columns) {
    const shows = (name: string) => columns.some(({ id }) => id === name);
    const constantRows = rows.filter(
      ({ estimates: { rounds, residue }, rumor }) => rounds?.isAlike || (rumor && residue?.isAlike),
    );
    const runs = Math.min(...new Set(constantRows.map((row) => row.runs)));
    const hasShares = rows.some((row) => row.reachedAll !== undefined || row.converged < row.runs);
    return [
      ...warnings(
        'not-converged',
        rows.some((row) => countStoppedAtLimit(row) > 0) &&
          msg`≥: a lower bound, since runs stopped at the round limit; raise ${setting('maxRounds')}.`,
      ),
      ...warnings(
        'reach',
        rows.some(({ reachedAll }) => reachedAll === null) &&
          `${capitalized(explainUnknownReach())}.`,
      ),
      ...explanations(
        'alike',
        constantRows.length > 0 &&
          `${ALL_EQUAL_TEXT}: all runs had this value, so it has no interval. After ${runs} equal runs, up to ${Math.ceil(1000 * shareInterval(0, runs).high) / 10} % of further runs may still differ.`,
      ),
      ...explanations(
        'units',
        shows('max_load') &&
          shows('messages_per_node') &&
          'Messages are per run, and the busiest node is in exchanges per round.',
      ),
      ...explanations(
        'intervals',
        hasShares &&
          'Each share of runs is shown with its exact 95 % confidence interval (Clopper-Pearson), in percent.',
      ),
    ];
  },
};

function warnOfWrongMean(rows: readonly OutcomeRow[]): DraftNote[] {
  return warnings(
    'wrong-mean',
    ...rows
      .filter(
        ({ settings, behavior }) => settings.aggregate === 'mean' && !findsMean(behavior.protocol),
      )
      .map(
        ({ behavior }) =>
          `With the protocol "${behavior.protocol}", nodes agree on a value that can differ greatly from the mean.`,
      ),
  );
}

/** Without faults, runs are cut off only on a disconnected graph. A single row says so itself. */
function warnOfDisconnection(rows: readonly OutcomeRow[]): DraftNote[] {
  const total = (count: (row: OutcomeRow) => number) =>
    rows.reduce((sum, row) => sum + count(row), 0);
  const cutOff = total((row) => (hasFault(row, 'crash') ? 0 : (row.cutOff ?? 0)));
  const runs = total((row) => row.runs);
  const subject = cutOff === runs ? 'No run reaches' : `${cutOff} of ${runs} runs do not reach`;
  return warnings(
    'reach',
    cutOff > 0 && rows.length > 1 && `${subject} all nodes, because the graph is disconnected.`,
  );
}

/** Names the algorithm, the protocol or both, leaving out a default. */
function nameOnlyRow({ algorithm, behavior: { protocol } }: OutcomeRow): string {
  if (protocol === PLAIN_TEXTS.protocol) return algorithm;
  return algorithm === 'default' ? protocol : `${protocol} with ${algorithm}`;
}

/** Returns a p-value as a cell. */
export function probabilityCell(probability: number | null) {
  return textCell(probabilityText(probability), [], probability);
}

/** Describes the reach of a row and its cost, such as "97.1 % of the nodes with 3.2 messages per node". */
function reachText(row: OutcomeRow): string {
  const { runs, reachedAll = null } = row;
  const residue = computeResidue(row);
  const reach =
    residue === null
      ? 'an unknown share of the nodes'
      : residue === 0 && reachedAll !== null
        ? `all nodes in ${shareText(reachedAll, runs, 'runs')}`
        : `${residue < 0.001 ? 'over 99.9' : (100 * (1 - residue)).toFixed(1)} % of the nodes`;
  return `${reach} with ${outcomeColumn(OUTCOME.messages).cell(row).lines[0]} messages per node`;
}

/** Says why runs are all alike, if they share their start, and how to vary it. */
function sharedStarts(rows: readonly OutcomeRow[]): DraftNote[] {
  const alike = rows.filter(
    (row) =>
      row.estimates.rounds?.isAlike && row.runs >= MIN_VALUES_FOR_INTERVAL && !isEpidemicRow(row),
  );
  const fixes = alike.map(findVariedStart);
  if (fixes.length === 0 || fixes.includes(null)) return [];
  const fix = joinMessages(distinctMessages(fixes.map((settings) => setting(settings!))), ' or ');
  return warnings(
    'shared-start',
    msg`Runs that are ${ALL_EQUAL_TEXT} share one start, and chance did not change their rounds from there, as is common if nodes do not draw their partners. They say little more than one run: to vary the start, use ${fix}.`,
  );
}

/** Returns the settings that give each run of a row its own start. Null if it has that already, or its start is unknown. */
function findVariedStart(row: OutcomeRow): Record<string, string> | null {
  const { start, source } = row.settings;
  if (hasOneDraw(row)) return { redraw: 'run' };
  if (start === undefined || start === 'random' || source === 'random') return null;
  return { [start === 'source' ? 'source' : 'start']: 'random' };
}

/**
 * Warns that many nodes of a large graph start with the final value, because there are only 101 possible random start
 * values.
 */
function randomStarts(rows: readonly OutcomeRow[]): DraftNote[] {
  const drawn = rows.filter(
    ({ settings }) => settings.start === 'random' && settings.aggregate !== 'mean',
  );
  const large = drawn.filter(({ conditions }) => conditions.nodes! >= MANY_NODES);
  const where = large.length < drawn.length ? ` on graphs with at least ${MANY_NODES} nodes` : '';
  return warnings(
    'random-start',
    ...large.map(
      ({ settings }) =>
        `Random start values range from 0 to 100, so${where} about 1 % of the nodes start with the ${settings.aggregate}.`,
    ),
  );
}
