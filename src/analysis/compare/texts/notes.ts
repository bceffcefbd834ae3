import { OUTCOME } from '../../../simulation/record/outcomes.ts';
import { choiceCaption } from '../choice/texts.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import { DIFFERENCE_LEVEL } from '../compared-series.ts';
import type { Comparison } from '../comparison.ts';
import { deliveredOf, hasRumors, stoppedOf } from '../summarize.ts';
import { durationSentences, settingSentences } from '../trend/setting-sentences.ts';
import { ratioCaption, trendCaption } from '../trend/texts.ts';
import { designIn } from '../trend/variables.ts';
import { measuredText } from './amounts.ts';
import {
  cutOffSentences,
  endsText,
  limitHints,
  RUMOR_END,
  USUAL_END,
  unusualEnds,
} from './ends.ts';
import { configSentences } from './membership.ts';
import { createNames, listText, type Names } from './names.ts';
import { alikeSentences, hasAlike, shareSentences } from './shares.ts';
import { alarmColumns, type Detail, outcomesOf, rankedColumns } from './tables.ts';
import { caveatsOf, rankedText, timedCaption, viewsCaption } from './timed-columns.ts';

/**
 * Returns limitations of a comparison: missing runs, runs that did not converge, unpaired runs, graphs with the same
 * name.
 */
export function problemsOf(comparison: Comparison): string[] {
  const { graphs, trend, isRanked } = comparison;
  const names = createNames(comparison);
  return [
    ...[comparison.leftOut, comparison.late].filter((text) => text !== undefined),
    ...(trend?.problems ?? []),
    ...graphs.flatMap((graph, index) => [
      ...(isRanked ? onGraph(graph, names.graphName(index), comparison, names) : []),
      ...missingRuns(graph, names.graphName(index), names),
    ]),
    ...cutOffSentences(graphs.flatMap(({ rows }) => rows)),
    ...limitHints(
      graphs.flatMap(({ rows, conditions }) =>
        conditions.isTimed ? [] : rows.map((row) => ({ ...conditions.fields, ...row })),
      ),
    ),
    ...ofWrongMeans(graphs, names),
    ...ofNames(graphs),
    ...ofVersions(graphs),
  ];
}

function onGraph(
  { rows }: ComparedGraph,
  place: string,
  { baseline }: Comparison,
  names: Names,
): string[] {
  const texts: string[] = [];
  const say = (is: (row: ComparedRow) => boolean, text: string) => {
    const some = rows.filter(is);
    if (some.length > 0) texts.push(`${place}: ${listText(some.map(names.rowName))}: ${text}`);
  };
  say(
    (row) => !row.timedKind && stoppedOf(row) > 0,
    hasRumors({ rows })
      ? 'some runs stopped at the maximum number of rounds, so there are no mean rounds.'
      : 'some runs did not converge, so there is no mean, no speed-up and no rank.',
  );
  say(
    ({ contrast }) => contrast !== null && contrast.pairs === null && contrast.means !== null,
    `runs are not paired with those of ${baseline}, since ${rows[0].timedKind?.isLive ? 'live runs do not follow from their seed' : 'fewer than 5 are known to use the same random numbers'}. Welch's t-test compares them.`,
  );
  say(({ contrast }) => contrast?.isSame === true, `runs are identical to those of ${baseline}.`);
  const isUntested = ({ contrast }: ComparedRow) =>
    contrast !== null && !contrast.isSame && contrast.probability === null;
  say(
    (row) => isUntested(row) && row.contrast!.means === null,
    'no confidence interval and no p-value, because there are fewer than 5 runs.',
  );
  say(
    (row) => isUntested(row) && row.contrast!.means !== null,
    'no confidence interval and no p-value, because the runs vary too little or too much.',
  );
  if (rows.length > 1 && !rows.some(({ isBaseline }) => isBaseline) && !hasRumors({ rows })) {
    texts.push(
      `${place}: there are no speed-ups, because ${baseline} has no runs under these conditions.`,
    );
  }
  return texts;
}

function missingRuns({ rows }: ComparedGraph, place: string, { rowName }: Names): string[] {
  return rows
    .map((row) => ({ ...row, runs: row.runs + (row.lateRuns ?? 0) }))
    .filter(({ runs, planned }) => planned !== null && runs < planned)
    .map(
      (row) => `${place}: ${rowName(row)}: only ${row.runs} of ${row.planned} runs are finished.`,
    );
}

/** Nodes that agree on a wrong mean count as having got it, and may even be the fastest. */
function ofWrongMeans(graphs: readonly ComparedGraph[], { rowName }: Names): string[] {
  const errorOf = ({ outcomes }: ComparedRow) => outcomes?.mean_error?.mean ?? 0;
  const wrong = graphs.flatMap(({ rows, conditions }) =>
    rows.filter(
      (row) => deliveredOf(row) > 0 && errorOf(row) > Number(conditions.fields.tolerance),
    ),
  );
  if (wrong.length === 0) return [];
  const most = measuredText(Math.max(...wrong.map(errorOf)), null, OUTCOME.mean_error.unit);
  return [
    `With ${listText([...new Set(wrong.map(rowName))])}, nodes can agree on a wrong mean, which counts as delivered: mean_error is up to ${most} of the range of the start values.`,
  ];
}

function ofNames(graphs: readonly ComparedGraph[]): string[] {
  const same = Map.groupBy(graphs, ({ conditions }) => conditions.graph);
  return [...same].flatMap(([name, tables]) => {
    const hashes = new Set(tables.map(({ conditions }) => conditions.sha256));
    const isUnknown = hashes.delete(null);
    const texts: string[] = [];
    if (hashes.size > 1) {
      texts.push(
        `${hashes.size} different graphs are named ${name}. Their results are not compared with each other.`,
      );
    }
    if (isUnknown) {
      texts.push(
        `${name}: some results have no manifest, so their graph, seeds and start values are unknown.`,
      );
    }
    return texts;
  });
}

function ofVersions(graphs: readonly ComparedGraph[]): string[] {
  const versions = new Set(
    graphs.flatMap(({ rows }) => rows.flatMap(({ version }) => version ?? [])),
  );
  if (versions.size < 2) return [];
  return [
    `The results are from Gossip ${listText([...versions])}. Only runs with the same rules version are compared.`,
  ];
}

/** Returns when the runs of each row end. */
function endsOf(graphs: readonly ComparedGraph[]): string[] {
  return graphs.flatMap(({ conditions, rows }) =>
    rows.map(({ rumor }) => conditions.fields.end ?? (rumor ? RUMOR_END : USUAL_END)),
  );
}

/** Explains the columns of tables with this level of detail. */
export function captionOf(comparison: Comparison, detail: Detail = 3): string[] {
  const { choice, trend, isRanked } = comparison;
  return [
    ...(choice === undefined ? [] : [...choiceCaption(choice), ...(trend ? [] : choice.setting)]),
    ...(trend === undefined ? [] : [...trendCaption(trend), ...ratioCaption(trend, detail === 1)]),
    ...(isRanked
      ? rankingCaption(comparison, detail)
      : [...viewsCaption(alarmColumns(comparison)), ...createNames(comparison).connections]),
  ];
}

/** Like `captionOf`, but says only what was played, and what the tables would mislead without. */
export function shortCaption(comparison: Comparison, detail: Detail): string[] {
  const { graphs, series, choice, trend, isRanked } = comparison;
  const { parameters, conditions, connections } = createNames(comparison);
  const rows = graphs.flatMap((graph) => graph.rows);
  const { isTimed } = graphs[0].conditions;
  const design = designIn(graphs);
  const texts = [...connections];
  if (choice || trend || isTimed) texts.push(...settingSentences(design, false));
  else {
    if (conditions !== '') texts.push(`Conditions: ${conditions}.`);
    if (parameters !== '') texts.push(`Parameters of algorithms that use them: ${parameters}.`);
    texts.push(...unusualEnds(endsOf(graphs)));
  }
  if (choice) {
    const { cost, outcome, requirements } = choice;
    texts.push(
      ...choiceCaption(choice, false, false),
      ...durationSentences(
        [cost, outcome, ...requirements.map(({ statistic }) => statistic)],
        design.placed.map(({ sample }) => sample),
      ),
    );
  }
  if (trend) texts.push(...trendCaption(trend, false), ...ratioCaption(trend, detail === 1, false));
  if (!isRanked)
    texts.push(
      ...caveatsOf(
        alarmColumns(comparison).map(({ name }) => name),
        () => false,
      ),
    );
  else if (isTimed)
    texts.push(...timedCaption(rows, rankedColumns(graphs, detail), rows.length === 1, false));
  else texts.push(...shareSentences(rows, false), ...alikeSentences(rows.filter(hasAlike)));
  if (isRanked && rows.length > 1 && graphs.some(({ main }) => main))
    texts.push(`Rows are ranked by ${headingsOf(graphs)}.`);
  if (isRanked && series.length > 0)
    texts.push(
      'Over several graphs, intervals need at least 5 graphs, and assume that these are a random sample.',
    );
  return [...new Set(texts)];
}

/** Explains the columns of the tables of the ranking by rounds. */
export function rankingCaption(comparison: Comparison, detail: Detail = 3): string[] {
  const { graphs, series, baseline, trend } = comparison;
  const { parameters, conditions, connections } = createNames(comparison);
  const texts = [...connections];
  const rows = graphs.flatMap((graph) => graph.rows);
  const { isTimed } = graphs[0].conditions;
  if (isTimed) {
    if (!trend) texts.push(...settingSentences(designIn(graphs)));
    const isAnswered = rows.length === 1;
    texts.push(
      ...configSentences(rows),
      ...timedCaption(rows, rankedColumns(graphs, detail), isAnswered),
    );
  } else {
    // The caption of a trend already names them.
    if (conditions !== '' && !trend) texts.push(`Conditions: ${conditions}.`);
    if (parameters !== '' && !trend)
      texts.push(`Parameters of algorithms that use them: ${parameters}.`);
    texts.push(...roundsCaption(graphs, detail));
  }
  if (rows.some(({ ranks }) => ranks !== null)) {
    const by = graphs.some(({ main }) => main) && headingsOf(graphs);
    texts.push(
      `rank: 95 % confidence set of the true rank${by ? ` by ${by}; 1 is the best` : '; 1 is the fastest'}.`,
    );
  }
  const compared = rows.flatMap(({ contrast }) => contrast ?? []);
  if (compared.length > 0) {
    texts.push(
      isTimed
        ? `speed-up: ${headingsOf(graphs.filter(({ rows }) => rows.some(({ contrast }) => contrast)))} of ${baseline} / ${graphs.some(({ main }) => main) ? 'that' : 'mean time'} of the row, with intervals that are adjusted for all rows (Bonferroni).`
        : `speed-up: mean rounds of ${baseline} / mean rounds of the algorithm.${detail < 3 ? '' : ` wins: probability that a run takes fewer rounds than a run of ${baseline}; ties count half.`}`,
    );
  }
  if (
    detail > 1 &&
    (!isTimed || series.length > 0) &&
    compared.some(({ probability }) => probability !== null)
  ) {
    texts.push(
      'p: p-value, adjusted for all comparisons in the table (Bonferroni). The intervals of speed-ups are adjusted in the same way: they exclude 1 exactly if p is below 0.05.',
    );
  }
  if (!isTimed && !graphs.every(hasRumors))
    texts.push(
      `must know: what a node must know to choose its partners.${detail < 3 ? '' : ` ${outcomesOf(graphs[0]).load.caption}`}`,
    );
  if (series.length > 0) {
    texts.push(
      'Over several graphs, the speed-up is the geometric mean; min and max are the lowest and highest speed-up on one graph. Intervals and p-values need at least 5 graphs. They apply to further graphs if these graphs are a random sample.',
    );
  }
  if (series.length > 0 && detail > 2) {
    texts.push(
      `graphs differ: whether speed-ups differ significantly between graphs (Welch's analysis of variance, ${100 * DIFFERENCE_LEVEL} % level).`,
    );
  }
  return texts;
}

function headingsOf(graphs: readonly ComparedGraph[]): string {
  return rankedText(graphs.map(({ main }) => main?.ranked));
}

/** Explains the columns of outcomes in rounds. */
function roundsCaption(graphs: readonly ComparedGraph[], detail: Detail): string[] {
  const rows = graphs.flatMap((graph) => graph.rows);
  const texts: string[] = [];
  texts.push(
    `rounds: mean number of rounds ${endsText(endsOf(graphs))}.${detail < 3 || graphs.every(hasRumors) ? '' : ' SD: standard deviation of the rounds.'}`,
  );
  const outcomes = graphs.map(outcomesOf);
  const rumor = outcomes.find((one) => one.rumor.length > 0)?.rumor;
  if (rumor !== undefined) texts.push(rumor.map(({ caption }) => caption).join(' '));
  const others = new Map(
    outcomes.flatMap((one) => one.others).map((one) => [one.outcome.name, one.caption]),
  );
  // The order does not depend on which table has which column.
  const { reached, messages, ...further } = Object.fromEntries(others);
  texts.push(
    ...[reached, messages, ...Object.values(further)].filter((text) => text !== undefined),
  );
  texts.push(...shareSentences(rows), ...alikeSentences(rows.filter(hasAlike)));
  return texts;
}
