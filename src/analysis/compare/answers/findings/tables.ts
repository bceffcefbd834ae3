/** Reads the findings of a ranking from its tables, so that the headline agrees with the ranks beside it. */
import { MIN_VALUES_FOR_INTERVAL } from '../../../../base/statistics/index.ts';
import { OUTCOME } from '../../../../simulation/record/outcomes.ts';
import { combinationKey } from '../../combination.ts';
import { type ComparedGraph, differsInTable, rankedStatistic } from '../../compared-graph.ts';
import { type ComparedSeries, differsOverGraphs } from '../../compared-series.ts';
import type { Comparison } from '../../comparison.ts';
import { bonferroniLevel } from '../../contrast.ts';
import type { Names } from '../../distinguish/names.ts';
import { measuredPart } from '../../estimate.ts';
import { reachOutcome } from '../../kinds/index.ts';
import { defaultStatistic } from '../../statistic.ts';
import { hasRumors } from '../../summarize.ts';
import type { Cases, Conclusion } from './finding.ts';
import { completeFindings, findLeadsWithPrice } from './list.ts';
import { wordFindings } from './sentences.ts';
import {
  briefText,
  rankSides,
  type Side,
  type Standings,
  samplesOf,
  withLeaders,
} from './standings.ts';

/** Returns the conclusions about the tables of a ranking that have several rows. */
export function concludeRanking(comparison: Comparison, names: Names): Conclusion[] {
  const { graphs } = comparison;
  const contested = [...graphs.keys()].filter((index) => graphs[index].rows.length > 1);
  if (contested.length === 0) return [];
  const byIndex = new Map(contested.map((index) => [index, readTable(comparison, index, names)]));
  const tables = [...byIndex.values()].filter((table) => table !== null);
  const cases = describeTables(graphs);
  // A series with ranks speaks for its tables. Each of its graphs has its own start, so its test covers the starts too.
  const series = comparison.series.filter(({ rows }) => rows[0].ranks !== null);
  const others = contested.filter((index) => !series.some((over) => over.graphs.includes(index)));
  const standings = [
    ...series.map((over) => readSeries(over, comparison, names)),
    ...others.flatMap((index) => byIndex.get(index) ?? []),
  ];
  const count = series.length + others.length;
  const leadCases = series.length === 0 ? cases : { count, preposition: 'in', noun: 'cases' };
  const leads = [...Map.groupBy(standings, ({ statistic }) => statistic.name).values()].flatMap(
    (same) => findLeadsWithPrice(same, leadCases),
  );
  const rows = graphs.flatMap((graph, index) =>
    listRows(graph, comparison, names).map((side) =>
      graphs.length > 1 ? { ...side, phrase: `${side.phrase} on ${names.graphName(index)}` } : side,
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

function listRows({ rows }: ComparedGraph, { baseline }: Comparison, { rowName }: Names): Side[] {
  return rows.map((row) => ({
    name: rowName(row),
    phrase: `with ${rowName(row)}`,
    samples: [row.sample],
    isBaseline: row.isBaseline,
    ...(row.contrast && { speedUp: { ...row.contrast, baseline } }),
  }));
}

function readTable(comparison: Comparison, index: number, names: Names): Standings | null {
  const table = comparison.graphs[index];
  const place = `on ${names.graphName(index)}`;
  const sides = listRows(table, comparison, names);
  // If nodes can lose interest, rows have no ranks, and are compared by their reach.
  if (hasRumors(table))
    return rankSides(sides, defaultStatistic(OUTCOME[reachOutcome(samplesOf(sides))]), { place });
  const statistic = rankedStatistic(table);
  const isTested = table.rows.some(({ ranks }) => ranks !== null);
  const ranked = table.rows.flatMap(({ estimates, objection, ranks, runs }, at) => {
    const estimate = estimates[statistic.name];
    const { value, runs: measured } = measuredPart(estimate);
    // Runs that missed some crashes still have a time and a rank. The text then says what share they detected.
    const isCensored = statistic.missing?.policy === 'censored' && estimate?.partial;
    const isRanked = isTested ? ranks !== null : !objection && !isCensored && measured === runs;
    return isRanked && value !== null
      ? { ...sides[at], value, text: briefText(estimate!, statistic) }
      : [];
  });
  if (ranked.length === 0) return null;
  const level = bonferroniLevel(table.comparisons);
  const standings: Omit<Standings, 'leaders'> = {
    place,
    statistic,
    per: 'node and hour',
    sides,
    ranked,
    neededRuns: isTested || ranked.length === 1 ? 0 : MIN_VALUES_FOR_INTERVAL,
    beats: ({ samples: [first] }, { samples: [other] }, cases = 1) =>
      differsInTable(first, other, OUTCOME[table.rankedBy], level / cases),
  };
  if (!isTested) return withLeaders(standings);
  const fastest = samplesOf(table.fastest.map((at) => sides[at]));
  return { ...standings, leaders: ranked.filter(({ samples }) => fastest.includes(samples[0])) };
}

function readSeries(
  series: ComparedSeries,
  { graphs, baseline }: Comparison,
  names: Names,
): Standings {
  const all = series.graphs.flatMap((index) => graphs[index].rows);
  const sides = Array.from(Map.groupBy(all, combinationKey).values(), (rows): Side => {
    const name = names.rowName({ ...rows[0], folder: undefined });
    return { name, phrase: `with ${name}`, samples: rows.map(({ sample }) => sample) };
  });
  const ranked = series.rows.map((row) => ({
    ...sides.find(({ samples }) => combinationKey(samples[0]) === combinationKey(row))!,
    ...(!row.isBaseline && { speedUp: { ...row, baseline } }),
    isBaseline: row.isBaseline,
    value: 1 / row.ratio,
    text: '',
  }));
  const level = bonferroniLevel(series.comparisons);
  const rowOf = ({ name }: Side) => series.rows[ranked.findIndex((entry) => entry.name === name)];
  return {
    place: `over ${names.seriesName(series)}`,
    statistic: rankedStatistic(graphs[series.graphs[0]]),
    per: 'node and hour',
    sides: sides.map((side) => ranked.find(({ name }) => name === side.name) ?? side),
    ranked,
    leaders: ranked.filter((entry) => rowOf(entry).ranks!.first === 1),
    neededRuns: 0,
    beats: (first, other, cases = 1) =>
      differsOverGraphs(rowOf(first).ratios, rowOf(other).ratios, level / cases),
  };
}
