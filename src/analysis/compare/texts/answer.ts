import { FEWEST_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import { choiceAnswer } from '../choice/texts.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import type { ComparedSeries } from '../compared-series.ts';
import type { Comparison } from '../comparison.ts';
import type { Slowdown } from '../slowdowns.ts';
import { deliveredOf, hasRumors, knownMean, residueOf } from '../summarize.ts';
import { caveatSentences } from '../support/caveats.ts';
import { EXCESS_LOAD } from '../support/scope.ts';
import { objectionSentences } from '../support/texts.ts';
import { trendTitle } from '../trend/texts.ts';
import { percentText } from './amounts.ts';
import { includedSentences } from './ends.ts';
import { createNames, listText, type Names } from './names.ts';
import { aboutRuns, isAlike, shareText, withInterval } from './numbers.ts';
import { columnOf } from './outcome-columns.ts';
import { hasAlike } from './shares.ts';
import { timedLead } from './timed.ts';

/** With more graphs than this, sentences only cover all graphs together. Each graph still has its table. */
const MOST_GRAPHS = 3;
/** More effects of faults than this are only in the JSON output. */
const MOST_SLOWDOWNS = 6;

/**
 * Returns the answer in paragraphs: the fastest algorithm, the uncertainty, and the runs or graphs that it applies to.
 */
export function answerOf(comparison: Comparison): string[] {
  const { graphs, excluded = [] } = comparison;
  return [
    ...objectionSentences('No conclusion', excluded),
    ...conclusionsOf(comparison),
    ...(comparison.choice ? [] : excessLoadSentences(comparison)),
    ...caveatSentences(graphs.flatMap(({ rows }) => rows)),
  ];
}

function excessLoadSentences(comparison: Comparison): string[] {
  const names = namedRows(
    comparison,
    ({ exceedsUplink, objection }) => exceedsUplink && !objection,
  ).map(({ name }) => name);
  return names.length === 0 ? [] : [`For ${listText(names)}, ${EXCESS_LOAD}.`];
}

function conclusionsOf(comparison: Comparison): string[] {
  const { choice, trend, isRanked } = comparison;
  const chosen = choice === undefined ? [] : choiceAnswer(choice);
  if (trend === undefined) return [...chosen, ...(isRanked ? rankingOf(comparison) : [])];
  const ranking = isRanked ? rankingOf({ ...comparison, slowdowns: [] }) : [];
  const answer = [...chosen, ...trend.findings, ...ranking];
  return answer.length > 0 ? answer : [`${trendTitle(trend)}: see the table.`];
}

function rankingOf(comparison: Comparison): string[] {
  const { graphs, series, baseline, slowdowns = [] } = comparison;
  const names = createNames(comparison);
  const over = series.map((one) => overGraphs(one, comparison, names));
  function tableLead(graph: ComparedGraph, index: number): string[] {
    // Rows with an objection come last, so the indices of the others stay valid.
    const rows = graph.rows.filter(({ objection }) => !objection);
    if (rows.length === 0) return [];
    const isPart = rows.length > 1 && rows.length < graph.rows.length;
    const place = `${names.graphName(index)}${isPart ? ', of the others' : ''}`;
    const lead = graph.conditions.isTimed ? timedLead : onGraph;
    return [lead({ ...graph, rows }, place, baseline, names)].flat();
  }
  const isFew = graphs.length <= MOST_GRAPHS || series.length === 0;
  const each = isFew
    ? [
        ...(slowdowns.length <= MOST_SLOWDOWNS ? slowdowns : []).map((one) =>
          describeSlowdown(one, names),
        ),
        ...graphs.flatMap((graph, index) =>
          tableLead(graph, index).slice(0, graphs.length > 1 ? 1 : undefined),
        ),
        ...orderUnderAll(graphs, names),
      ]
    : [];
  const leads = [...over, ...each];
  return [
    ...rankingObjections(comparison),
    ...leads,
    ...(leads.length > 0 ? [scopeOf(comparison)] : []),
  ];
}

/** Says which rows of the rankings are not compared, and why. */
export function rankingObjections(comparison: Pick<Comparison, 'graphs'>): string[] {
  return objectionSentences(
    'No conclusion',
    namedRows(comparison, ({ objection }) => objection),
  );
}

/** Returns some rows of all tables, with names that tell them apart. */
function namedRows(
  { graphs }: Pick<Comparison, 'graphs'>,
  isWanted: (row: ComparedRow) => unknown,
) {
  const { rowName, graphName } = createNames({ graphs });
  return graphs.flatMap((graph, index) =>
    graph.rows.filter(isWanted).map((row) => ({
      name: `${rowName(row)}${graphs.length > 1 ? ` on ${graphName(index)}` : ''}`,
      objection: row.objection,
    })),
  );
}

function describeSlowdown(slowdown: Slowdown, { graphName, rowName }: Names): string {
  const { graph, faults, ratio, interval } = slowdown;
  return `On ${graphName(graph)}, ${rowName(slowdown)} takes ${withInterval(ratio, interval)} times as many rounds with ${faults} as without faults.`;
}

/** States which runs the answer applies to. */
function scopeOf({ graphs, series }: Comparison): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const hasRumor = hasRumors({ rows });
  const intervals = graphs.flatMap(({ rows, main }) =>
    rows.flatMap((row) =>
      row.timedKind
        ? (main?.shown ?? (['mean_ms'] as const)).map((name) => knownMean(row, name).interval)
        : row.interval,
    ),
  );
  if (!hasRumor && intervals.every((interval) => interval === null || isAlike(interval))) {
    return 'These results describe only the runs that were played: without confidence intervals, they allow no conclusions about further runs.';
  }
  const runs = new Set(graphs.map(({ conditions }) => conditions.furtherRuns));
  // What all runs had in common need not hold in further runs.
  if (hasRumor || rows.some(hasAlike) || graphs[0].conditions.isTimed)
    return `The 95 % confidence intervals${series.length === 0 ? '' : ' for a single graph'} apply to ${[...runs].join(', or ')}.`;
  const what = series.length === 0 ? 'these results' : 'results for a single graph';
  return `With 95 % confidence, ${what} also apply to ${[...runs].join(', or ')}.`;
}

function onGraph(graph: ComparedGraph, place: string, baseline: string, names: Names): string {
  const { rows, fastest, fastestKnowingNothing: simple } = graph;
  if (hasRumors(graph)) return reachText(graph, place, names);
  if (rows.length === 1) return alone(rows[0], place, names);
  const ended = rows.some(({ cutOff }) => cutOff) ? 'converged or were cut off' : 'converged';
  if (fastest.length === 0) {
    return `On ${place}, the fastest algorithm is unknown: none has at least 5 runs that all ${ended}.`;
  }
  const isPart = rows.some(({ ranks }) => ranks === null);
  const which = isPart ? `, among algorithms with at least 5 runs that all ${ended}` : '';
  const texts = [`On ${place}${which}, ${leadText(graph, fastest, baseline, names)}`];
  const [best] = fastest;
  if (fastest.length === 1) texts.push(costText(rows[best]));
  if (simple.length > 0 && !fastest.some((row) => simple.includes(row))) {
    texts.push(
      `Among algorithms that need no knowledge of the graph, ${leadText(graph, simple, baseline, names)}`,
    );
  }
  return [...texts, ...includedSentences(rows)].join(' ');
}

/** Returns "a is fastest: 5.40 rounds, …" or "a and b may each be the fastest: …". */
function leadText(
  { rows, fastest, runsForDifference }: ComparedGraph,
  places: readonly number[],
  baseline: string,
  names: Names,
): string {
  const leaders = places.map((place) => rows[place]);
  const [first] = leaders;
  if (leaders.length === 1) {
    return `${names.rowName(first)} is fastest: ${roundsText(first)}${speedUpText(first, baseline)}.`;
  }
  const [least, most] = [first, leaders.at(-1)!].map(({ meanRounds }) => meanRounds!.toFixed(2));
  const runs = Math.min(...leaders.map((row) => row.runs));
  const more =
    runsForDifference === null || places !== fastest
      ? ''
      : runsForDifference <= runs
        ? ' These runs are enough to detect a difference of 5 %.'
        : ` Detecting a difference of 5 % takes ${aboutRuns(runsForDifference)} runs of each.`;
  return `${listText(leaders.map(names.rowName))} may each be the fastest: their means, ${least} to ${most} rounds, do not differ significantly with ${runs} runs.${more}`;
}

function roundsText({ meanRounds }: ComparedRow): string {
  return `${meanRounds!.toFixed(2)} rounds`;
}

function speedUpText({ isBaseline, contrast }: ComparedRow, baseline: string): string {
  if (isBaseline || contrast === null) return '';
  return `, ${withInterval(contrast.ratio, contrast.interval)} times as fast as ${baseline}`;
}

/** States what the algorithm needs: knowledge of the graph, and the load of the busiest node. */
function costText({ knows, maxLoad }: ComparedRow): string {
  const load =
    maxLoad === null
      ? []
      : [`busiest node takes part in ${maxLoad.toFixed(1)} exchanges per round`];
  if (knows === null) return load.map((text) => `The ${text}.`).join('');
  const known =
    knows === 'nothing' ? 'Nodes need no knowledge of the graph' : `Each node must know ${knows}`;
  return `${[known, ...load.map((text) => `the ${text}`)].join('; ')}.`;
}

function alone(row: ComparedRow, place: string, names: Names): string {
  const { meanRounds, interval, runs, converged } = row;
  const name = names.rowName(row);
  return meanRounds === null
    ? `On ${place}, ${shareText(runs - converged, runs, `runs of ${name} did not converge`)}.`
    : [
        isAlike(interval)
          ? `On ${place}, ${name} took ${meanRounds} rounds in all ${runs} runs.`
          : `On ${place}, ${name} takes ${withInterval(meanRounds, interval)} rounds.`,
        ...includedSentences([row]),
      ].join(' ');
}

/** States which row of a table reaches most nodes, and which sends the fewest messages. */
function reachText({ rows, conditions }: ComparedGraph, place: string, names: Names): string {
  const [first] = rows;
  const described = (row: ComparedRow) =>
    `${reachedText(row)} with ${columnOf(OUTCOME.messages).cell(row, conditions.nodes)} messages per node`;
  const most = `On ${place}, ${names.rowName(first)} reaches ${described(first)}`;
  if (rows.length === 1) return `${most}.`;
  const cheapest = rows.reduce((best, row) =>
    (row.messages ?? Infinity) < (best.messages ?? Infinity) ? row : best,
  );
  if (cheapest === first) return `${most}. No other reaches more, or sends fewer messages.`;
  return `${most}. The fewest messages are sent by ${names.rowName(cheapest)}: it reaches ${described(cheapest)}.`;
}

function reachedText(row: ComparedRow): string {
  const residue = residueOf(row);
  if (residue === null) return 'an unknown share of the nodes';
  const { runs, reachedAll = null } = row;
  if (residue === 0 && reachedAll !== null)
    return `all nodes in ${shareText(reachedAll, runs, 'runs')}`;
  return residue < 0.001
    ? 'over 99.9 % of the nodes'
    : `${(100 * (1 - residue)).toFixed(1)} % of the nodes`;
}

function overGraphs(series: ComparedSeries, comparison: Comparison, names: Names): string {
  const { baseline } = comparison;
  const { rows, graphs } = series;
  const [first] = rows;
  const name = names.rowName(first);
  const range = `${first.range.low.toFixed(2)} to ${first.range.high.toFixed(2)} times as fast as ${baseline}`;
  const place = `Over ${names.seriesName(series)}`;
  const own = graphs.flatMap((at) => comparison.graphs[at].rows.filter((row) => row.name === name));
  const least = Math.min(...own.map(deliveredOf));
  const short = least < 1 ? ` But on one, it delivered only ${percentText(least)}.` : '';
  const leads = `${place}, ${name} takes the ${own.length > 0 ? 'least time' : 'fewest rounds'}${surely(rows)}`;
  if (first.isBaseline) return `${leads}.${short}`;
  const mean =
    graphs.length < FEWEST_FOR_INTERVAL
      ? `; ${graphs.length} graphs are too few for conclusions about other graphs`
      : first.interval === null
        ? ''
        : `; the estimate for similar graphs is ${withInterval(first.ratio, first.interval)}`;
  const differ = first.isHeterogeneous ? ' The speed-up depends on the graph.' : '';
  return `${leads}: ${range}${mean}.${differ}${short}`;
}

function surely(rows: ComparedSeries['rows']): string {
  const [{ ranks }] = rows;
  if (ranks === null || ranks.last === 1) return '';
  return ranks.last === 2
    ? ' (1 other is not significantly slower)'
    : ` (${ranks.last - 1} others are not significantly slower)`;
}

/** For graphs with several sets of conditions: states how much of the order is significant under all of them. */
function orderUnderAll(graphs: readonly ComparedGraph[], names: Names): string[] {
  const same = Map.groupBy(graphs, ({ conditions }) => conditions.sha256 ?? '');
  return [...same].flatMap(([sha256, tables]) => {
    if (sha256 === '' || tables.length < 2 || tables[0].conditions.isTimed) return [];
    const orders = tables.map(({ rows }) =>
      rows.map((row, place) => (row.ranks?.last === place + 1 ? names.rowName(row) : null)),
    );
    const differs = orders[0].findIndex(
      (name, place) => name === null || orders.some((order) => order[place] !== name),
    );
    const sure = differs < 0 ? orders[0].length : differs;
    if (sure === 0) return [];
    const what = sure === 1 ? 'The fastest algorithm' : `The order of the first ${sure}`;
    const all = tables.length === 2 ? 'both' : `all ${tables.length}`;
    return `${what} is the same under ${all} sets of conditions on ${tables[0].conditions.graph}.`;
  });
}
