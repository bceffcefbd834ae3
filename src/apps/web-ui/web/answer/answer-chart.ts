import { type Answer, selectColumns, type Table } from '../../../../analysis/answer/answer.ts';
import { sortTables } from '../../../../analysis/answer/arrange.ts';
import type { GetAnswerResponse } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { DotHeads } from '../charts/tracks.ts';
import { humanizeText } from '../simulation-titles.ts';
import { type AnswerRow, listDotRows, listSpeedUpRows } from './dot-rows.ts';

/** The content of a `DotChart` that shows an answer. */
export interface AnswerChart {
  readonly heads: DotHeads;
  readonly rows: readonly AnswerRow[];
}

type Choices = Pick<GetAnswerResponse, 'question' | 'outcomes'>;

/** Ranks and speed-ups compare times, so they say nothing about outcomes in other units. */
const TIME_UNITS = ['rounds', 'ms'];

/**
 * Returns the chart of an answer's main table, and of the tables like it. Every number is one of their cells. Returns
 * null if the runs do not have the outcome in question.
 */
export function chartAnswer(answer: Answer, choices: Choices): AnswerChart | null {
  const tables = sortTables(answer);
  const outcome = findOutcome(tables, choices);
  if (outcome === undefined) return null;
  const { name, label, unit, isPooled, statistic } = outcome;
  const isTime = TIME_UNITS.includes(unit);
  if (isTime && isOverGraphs(tables[0])) return chartSpeedUps(tables.filter(isOverGraphs));
  const shown = tables.map((table) =>
    selectColumns(table, ({ id }) => isTime || !['speed_up', 'rank'].includes(id)),
  );
  return {
    rows: listDotRows(shown, statistic ? `${name}:${statistic}` : name, choices.question!.by),
    heads: {
      name: nameRows(tables[0]),
      axis: label === unit ? label : `${label} (${unit})`,
      value: statistic ?? (isPooled ? 'All runs' : 'Mean'),
      remark: 'Remark',
    },
  };
}

/** Returns the outcome in question, unless the headline is about another, such as the reach of a rumor that dies out. */
function findOutcome([{ deciding = [] }]: readonly Table[], { question, outcomes }: Choices) {
  const find = (id: string) => {
    const [name, statistic]: (string | undefined)[] = id.split(':');
    const outcome = outcomes.find((candidate) => candidate.name === name);
    return outcome && { ...outcome, statistic };
  };
  const other = deciding.includes(question!.outcome) ? undefined : deciding.find(find);
  return find(other ?? question!.outcome);
}

function isOverGraphs({ columns }: Table): boolean {
  return columns.some(({ id }) => id === 'min');
}

function chartSpeedUps(tables: readonly Table[]): AnswerChart {
  // A confidence interval needs more graphs than most comparisons have.
  const hasIntervals = tables.every(({ rows }) => rows.flat().some(({ interval }) => interval));
  return {
    rows: listSpeedUpRows(tables, hasIntervals),
    heads: {
      name: nameRows(tables[0]),
      axis: tables.length > 1 ? 'speed-up' : `speed-up on ${humanizeText(tables[0].title)}`,
      value: 'Geometric mean',
      remark: 'On single graphs',
      bars: hasIntervals ? undefined : 'range',
    },
  };
}

function nameRows({ columns }: Table): string {
  const ids = columns.filter(({ type }) => type === 'name').map(({ id }) => id);
  return { algorithm: 'Strategy', protocol: 'Protocol' }[ids.join()] ?? 'Setting';
}
