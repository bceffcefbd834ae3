/** Reads the findings of a ranking from its tables, so that the headline agrees with the ranks beside it. */
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import type { Conclusion } from '../../answer/answer.ts';
import { joinWithOr } from '../../answer/format.ts';
import { combinationKey } from '../data/combination.ts';
import { bonferroniLevel } from '../data/contrast.ts';
import { measuredPart } from '../data/estimate.ts';
import { reachOutcome } from '../data/kinds/index.ts';
import { defaultStatistic } from '../data/statistic.ts';
import {
  type ComparedGraph,
  differsInTable,
  rankedStatistic,
} from '../questions/compared-graph.ts';
import { type ComparedSeries, differsOverGraphs } from '../questions/compared-series.ts';
import type { Comparison } from '../questions/comparison.ts';
import type { Cases } from '../questions/findings/finding.ts';
import { completeFindings, findLeadsAndTradeOff } from '../questions/findings/list.ts';
import { wordFindings } from '../questions/findings/sentences.ts';
import {
  type Arm,
  describeValue,
  rankArms,
  type Standings,
  samplesOf,
  withLeaders,
} from '../questions/findings/standings.ts';
import type { Names } from '../questions/names.ts';
import { hasRumors } from '../questions/summarize.ts';

/** Returns the conclusions about the tables of a ranking that have several rows. */
export function concludeRanking(comparison: Comparison, names: Names): Conclusion[] {
  const { graphs } = comparison;
  const comparable = [...graphs.keys()].filter((index) => graphs[index].rows.length > 1);
  if (comparable.length === 0) return [];
  const byIndex = new Map(comparable.map((index) => [index, readTable(comparison, index, names)]));
  const tables = [...byIndex.values()].filter((table) => table !== null);
  const cases = describeTables(graphs);
  // A series with ranks speaks for its tables. Each of its graphs has its own start, so its test covers the starts too.
  const series = comparison.series.filter(({ rows }) => rows[0].ranks !== null);
  const others = comparable.filter((index) => !series.some((over) => over.graphs.includes(index)));
  const standings = [
    ...series.map((over) => readSeries(over, comparison, names)),
    ...others.flatMap((index) => byIndex.get(index) ?? []),
  ];
  const count = series.length + others.length;
  const leadCases = series.length === 0 ? cases : { count, preposition: 'in', noun: 'cases' };
  const leads = [...Map.groupBy(standings, ({ statistic }) => statistic.name).values()].flatMap(
    (same) => findLeadsAndTradeOff(same, leadCases),
  );
  const rows = graphs.flatMap((graph, index) =>
    listRows(graph, names).map((arm) =>
      graphs.length > 1 ? { ...arm, phrase: `${arm.phrase} on ${names.graphName(index)}` } : arm,
    ),
  );
  const statistic = tables.at(0)?.statistic ?? rankedStatistic(graphs[0]);
  return wordFindings(
    completeFindings(leads, { statistic, rows, standings: tables, cases }),
    others.flatMap((index) => graphs[index].rows.map(({ sample }) => sample)),
  );
}

function describeTables(graphs: readonly ComparedGraph[]): Cases {
  const count = graphs.length;
  if (new Set(graphs.map(({ conditions }) => conditions.sha256)).size < count)
    return { count, preposition: 'in', noun: 'tables' };
  return graphs.every(({ conditions }) => conditions.isNetwork)
    ? { count, preposition: 'at', noun: 'sizes' }
    : { count, preposition: 'on', noun: 'graphs' };
}

function listRows({ rows }: ComparedGraph, { nameRow }: Names): Arm[] {
  const baseline = joinWithOr(rows.flatMap((row) => (row.isBaseline ? nameRow(row).name : [])));
  return rows.map((row) => ({
    ...nameRow(row),
    samples: [row.sample],
    isBaseline: row.isBaseline,
    ...(row.contrast && { speedUp: { ...row.contrast, baseline } }),
  }));
}

function readTable(comparison: Comparison, index: number, names: Names): Standings | null {
  const table = comparison.graphs[index];
  const place = `on ${names.graphName(index)}`;
  const arms = listRows(table, names);
  // If nodes can lose interest, rows have no ranks, and are compared by their reach.
  if (hasRumors(table))
    return rankArms(arms, defaultStatistic(OUTCOME[reachOutcome(samplesOf(arms))]), { place });
  const statistic = rankedStatistic(table);
  const isTested = table.rows.some(({ ranks }) => ranks !== null);
  const ranked = table.rows.flatMap(({ estimates, objection, ranks, runs }, at) => {
    const estimate = estimates[statistic.name];
    const { value, runs: measured } = measuredPart(estimate);
    // Runs that missed some crashes still have a time and a rank. The text then says what share they detected.
    const isCensored = statistic.missing?.policy === 'censored' && estimate?.partial;
    const isRanked = isTested ? ranks !== null : !objection && !isCensored && measured === runs;
    return isRanked && value !== null
      ? { ...arms[at], value, ...describeValue(estimate!, statistic) }
      : [];
  });
  if (ranked.length === 0) return null;
  const level = bonferroniLevel(table.comparisons);
  const standings: Omit<Standings, 'leaders'> = {
    place,
    statistic,
    per: 'node and hour',
    arms,
    ranked,
    neededRuns: isTested || ranked.length === 1 ? 0 : MIN_VALUES_FOR_INTERVAL,
    beats: ({ samples: [first] }, { samples: [other] }, cases = 1) =>
      differsInTable(first, other, OUTCOME[table.rankedBy], level / cases),
  };
  if (!isTested) return withLeaders(standings);
  const fastest = samplesOf(table.fastest.map((at) => arms[at]));
  return { ...standings, leaders: ranked.filter(({ samples }) => fastest.includes(samples[0])) };
}

function readSeries(series: ComparedSeries, { graphs }: Comparison, names: Names): Standings {
  const all = series.graphs.flatMap((index) => graphs[index].rows);
  const arms = Array.from(Map.groupBy(all, combinationKey).values(), (rows): Arm => {
    const { name, phrase } = names.nameRow({ ...rows[0], folder: undefined });
    return { name, phrase, samples: rows.map(({ sample }) => sample) };
  });
  const baseline = names.nameRow({
    ...all.find(({ isBaseline }) => isBaseline)!,
    folder: undefined,
  }).name;
  const ranked = series.rows.map((row) => ({
    ...arms.find(({ samples }) => combinationKey(samples[0]) === combinationKey(row))!,
    ...(!row.isBaseline && { speedUp: { ...row, baseline } }),
    isBaseline: row.isBaseline,
    value: 1 / row.ratio,
    text: '',
    amount: '',
  }));
  const level = bonferroniLevel(series.comparisons);
  const rowOf = ({ name }: Arm) => series.rows[ranked.findIndex((entry) => entry.name === name)];
  return {
    place: `over ${names.seriesName(series)}`,
    statistic: rankedStatistic(graphs[series.graphs[0]]),
    per: 'node and hour',
    arms: arms.map((arm) => ranked.find(({ name }) => name === arm.name) ?? arm),
    ranked,
    leaders: ranked.filter((entry) => rowOf(entry).ranks!.first === 1),
    neededRuns: 0,
    beats: (first, other, cases = 1) =>
      differsOverGraphs(rowOf(first).ratios, rowOf(other).ratios, level / cases),
  };
}
