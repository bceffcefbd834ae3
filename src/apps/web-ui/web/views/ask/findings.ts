/** Selects what a question shows of the analysis of its runs. All tests and verdicts are those of `gossip compare`. */
import { type Cell, listNoteTexts } from '../../../../../analysis/answer/answer.ts';
import { formatValue } from '../../../../../analysis/answer/format.ts';
import { outcomeColumn } from '../../../../../analysis/compare/answers/columns.ts';
import { joinAnswer } from '../../../../../analysis/compare/answers/comparison.ts';
import { rowsIn } from '../../../../../analysis/compare/answers/ranking.ts';
import { bonferroniLevel } from '../../../../../analysis/compare/data/contrast.ts';
import type { Sample } from '../../../../../analysis/compare/data/samples.ts';
import { differs } from '../../../../../analysis/compare/data/significance.ts';
import { defaultStatistic } from '../../../../../analysis/compare/data/statistic.ts';
import { type Comparison, compare } from '../../../../../analysis/compare/questions/comparison.ts';
import { estimateIn } from '../../../../../analysis/compare/questions/summarize.ts';
import { spellFlag } from '../../../../../simulator/model/notation/to-flags.ts';
import { OUTCOME, type OutcomeName } from '../../../../../simulator/record/outcomes.ts';
import type { Lineup } from './questions.ts';

/** A lineup with the runs of each side, of which there is at least one. */
export interface LineupRuns {
  readonly lineup: Lineup;
  readonly samples: readonly Sample[];
}

/** What the runs of a lineup show. */
export interface Findings {
  /** The headline of `gossip compare`, with each sentence on its own line. */
  readonly headline: string;
  /** What the second value of a setting changes, in one plain sentence. */
  readonly effect?: string;
  readonly details: readonly string[];
  readonly warnings: readonly string[];
  /** For each outcome of the charts, the estimate of each side. */
  readonly cells: Readonly<Record<string, readonly Cell[]>>;
}

type RankedRow = ReturnType<typeof rowsIn>[number];

const MAX_DETAILS = 3;
const MAX_CLAUSES = 2;

/** Compares the runs of a lineup. */
export function analyzeLineup({ lineup, samples }: LineupRuns): Findings {
  const all = compare(samples).graphs.flatMap(rowsIn);
  const rows = samples.map(({ folder }) => all.find((row) => row.folder === folder)!);
  const labels = new Map(samples.map(({ folder }, at) => [folder, lineup.sides[at].label]));
  const ranked = samples.filter((_, at) => !lineup.sides[at].isUnranked);
  // The page has no controls for most settings, but it shows the commands.
  const answer = joinAnswer(withLabels(compare(ranked), labels), spellFlag);
  const names = lineup.charts.flatMap(({ outcomes }) => outcomes.map(({ name }) => name));
  // The page says itself how many runs have finished.
  const notes = answer.notes.filter(({ id }) => id !== 'unfinished');
  return {
    headline: answer.headline.join('\n'),
    effect: describeEffect({ lineup, samples }, rows),
    details: listNoteTexts(answer, 'finding').slice(0, MAX_DETAILS),
    warnings: listNoteTexts({ notes }, 'warning'),
    cells: Object.fromEntries(names.map((name) => [name, rows.map((row) => toCell(row, name))])),
  };
}

/** Returns an outcome's cell in the answer's table. Charts have no column "delivered", so it gets that as a line. */
function toCell(row: RankedRow, name: OutcomeName): Cell {
  const cell = outcomeColumn(OUTCOME[name]).cell(row);
  if (estimateIn(row, name)?.delivered === undefined) return cell;
  const [share] = outcomeColumn(OUTCOME.delivered).cell(row).lines;
  return { ...cell, lines: [...cell.lines, `${share} delivered`] };
}

/** Names the rows of a ranking as the page does: "mesh of 4" instead of "gossipsub (d 4)". */
function withLabels(comparison: Comparison, labels: ReadonlyMap<string, string>): Comparison {
  const [graph, ...others] = comparison.graphs;
  if (others.length > 0) return comparison;
  const rows = graph.rows.map((row) => ({ ...row, name: labels.get(row.folder) }));
  const baseline = rows.find(({ isBaseline }) => isBaseline)?.name ?? comparison.baseline;
  return { ...comparison, baseline, graphs: [{ ...graph, rows }] };
}

/**
 * Puts the estimates for two values of a setting into one sentence, because the headline often has only the time.
 * Undefined if the runs show no difference, or if the analysis qualifies one of the estimates.
 */
function describeEffect(
  { lineup: { change, charts }, samples: [first, second] }: LineupRuns,
  rows: readonly RankedRow[],
): string | undefined {
  if (change === undefined || first.settings.protocol !== second.settings.protocol)
    return undefined;
  const outcomes = charts.flatMap((chart) => chart.outcomes).filter(({ phrase }) => phrase);
  if (!rows.every((row) => outcomes.every(({ name }) => isUnqualified(row, name))))
    return undefined;
  const clauses = outcomes.flatMap(({ name, phrase }) => {
    const statistic = defaultStatistic(OUTCOME[name]);
    const values = rows.map((row) => estimateIn(row, name)!.value!);
    const [before, after] = values.map((value) => formatValue(value, statistic));
    if (before === after || !differs([first], [second], statistic, bonferroniLevel(1))) return [];
    return `${phrase!.replace('#', after)} (${values[1] > values[0] ? 'up' : 'down'} from ${before})`;
  });
  if (clauses.length === 0) return undefined;
  return `With ${change}, ${clauses.slice(0, MAX_CLAUSES).join(', and ')}.`;
}

function isUnqualified(row: RankedRow, name: OutcomeName): boolean {
  const { value = null, isLowerBound, delivered, detected } = estimateIn(row, name) ?? {};
  return value !== null && !row.objection && !isLowerBound && (delivered ?? detected) === undefined;
}
