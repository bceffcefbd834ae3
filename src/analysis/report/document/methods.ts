import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { MAX_LATENESS } from '../../../simulator/engine/events/measurements.ts';
import { listText, rangeText } from '../../answer/format.ts';
import { countCutOff } from '../../compare/data/ends.ts';
import type { Estimate } from '../../compare/data/estimate.ts';
import { kindOf } from '../../compare/data/kinds/index.ts';
import type { TestName } from '../../compare/data/significance.ts';
import type { Statistic } from '../../compare/data/statistic.ts';
import { pick } from '../../compare/data/variables.ts';
import type { ComparedSeries, Comparison } from '../../compare/index.ts';
import type { Choice } from '../../compare/questions/choice/choice.ts';
import { assumesNoOutliers } from '../../compare/questions/choice/requirement.ts';
import { rankedStatistic } from '../../compare/questions/compared-graph.ts';
import { summarizeSamples } from '../../compare/questions/summarize.ts';
import type { Trend } from '../../compare/questions/trend/trend.ts';
import { pointsIn } from '../../compare/questions/trend/trend.ts';
import { hostSentences, isPredicted } from '../../live/answer.ts';
import type { LiveSummary } from '../../live/index.ts';
import { describeSetting } from '../figures.ts';
import { describeEnds, describeTimedModel } from './timed-model.ts';

/** Describes how the numbers were computed, for the methods section of a paper. Mentions only tests that were used. */
export function describeMethods(comparison: Comparison): string[] {
  const { graphs, choice, trend, isRanked } = comparison;
  const versions = [...new Set(graphs.flatMap(({ rows }) => rows.map(({ version }) => version)))];
  const known = versions.filter((version) => version !== null);
  const hasUnknownVersion = known.length < versions.length;
  return [
    paragraph([
      known.length > 0 &&
        `${hasUnknownVersion ? 'Some simulations' : 'Simulations'} were run with Gossip ${known.join(', ')}${hasUnknownVersion ? '; it is not known which program ran the other simulations' : ''}.`,
      `The comparison has ${runsText(comparison)}.`,
      comparison.late ?? false,
      ...describeSetting(graphs),
      scopeText(comparison),
    ]),
    ...describeTimedModel(graphs.flatMap(({ rows }) => rows)).map(paragraph),
    choice ? choiceMethods(choice) : '',
    trend ? trendMethods(trend) : '',
    isRanked ? rankingMethods(comparison) : '',
  ].filter((text) => text !== '');
}

/** Says whether intervals hold for one draw of the start values or for new ones. False if runs are too few for any. */
function scopeText({ graphs }: Comparison): string | false {
  const populations = graphs
    .filter(({ rows }) => rows.some(({ runs }) => runs >= MIN_VALUES_FOR_INTERVAL))
    .map(({ conditions }) => conditions.furtherRuns);
  return (
    populations.length > 0 &&
    `${graphs.length > 1 ? 'For each graph, 95' : '95'} % intervals generalize to ${[...new Set(populations)].join(', or ')}.`
  );
}

/**
 * Describes how live runs were measured, and how they were compared with the simulations that predict them.
 *
 * @param hasModel whether to also describe the simulation model of the event engine
 */
export function liveMethods(live: LiveSummary, hasModel: boolean): string[] {
  const { parts } = live;
  const hasIntervals = parts.some(({ row, shown }) =>
    shown.some((name) => row.outcomes[name]!.interval),
  );
  return [
    paragraph([
      'In a live run, the nodes were spread over hosts (processes or pods), ran on real timers, and sent all messages over TCP. Each message was padded to its modeled size. Senders emulated the configured network conditions on top of the real network.',
      'The seed determines the sources of items, the faults and the random numbers of nodes, but not the timing, so repeating a run gives different results. Outcomes were computed from the recorded trace of each run.',
      'Before each run, the hosts exchanged pings. The one-way latency was taken as half the median round-trip time. Clock offsets between hosts were estimated from the shortest round trip, and corrected.',
      ...hostSentences(live),
      `A run counts as late if any timer fired more than ${MAX_LATENESS.max} ms late, or if more than 1 % of the timers on one host fired more than ${MAX_LATENESS.p99} ms late. This share is computed separately for the nodes' timers and the host's own timers. Late runs are shown separately and are excluded from rankings, trends and choices.`,
    ]),
    paragraph([
      parts.some(isPredicted) &&
        'Each live run was predicted by simulating the same repetition in the event engine. The simulation added the latencies measured for the live run to the emulated latencies.',
      hasIntervals &&
        "The 95 % confidence intervals of differences use Welch's method. They treat measured and predicted runs as independent, and are not corrected for comparing multiple outcomes.",
    ]),
    ...(hasModel
      ? describeTimedModel(
          parts.map(({ sample }) => ({ ...sample, ...summarizeSamples([sample]) })),
        ).map(paragraph)
      : []),
  ].filter((text) => text !== '');
}

function paragraph(sentences: readonly (string | false)[]): string {
  return [...new Set(sentences)].filter(Boolean).join(' ');
}

const INTERVALS = {
  mean: "based on Student's t distribution",
  share: 'exact binomial intervals (Clopper and Pearson 1934)',
  quantile: 'exact, from order statistics',
  pooled:
    'found by inverting a betting test for bounded means (Waudby-Smith and Ramdas 2024), with runs as the independent unit',
};

/**
 * Describes the intervals of the given estimates, or returns false if none has an interval. The intervals of rates are
 * described by `describeMembershipModel` instead.
 */
function intervalsText({ kind }: Statistic, estimates: readonly Estimate[]): string | false {
  const has = estimates.some(({ interval }) => interval !== null);
  if (!has || kind === 'rate' || kind === 'maximum') return false;
  return `95 % confidence intervals of ${kind === 'pooled' ? 'pooled outcome' : kind}s are ${INTERVALS[kind]}.`;
}

const LIMIT_TESTS = {
  mean: 'betting test for bounded means (Waudby-Smith and Ramdas 2024)',
  rate: 'Poisson bound, widened if the runs show that events come in clusters',
  share: 'exact binomial test',
  quantile: 'exact binomial test',
  pooled: 'betting test for the share of late deliveries (Waudby-Smith and Ramdas 2024)',
};

function choiceMethods({ requirements, cost, outcome, cases }: Choice): string {
  const all = cases.flatMap(({ candidates }) => candidates);
  const assuming = requirements.filter(assumesNoOutliers).map(({ text }) => text);
  return paragraph([
    intervalsText(
      cost,
      all.map((candidate) => candidate.cost),
    ),
    intervalsText(
      outcome,
      all.map((candidate) => candidate.outcome),
    ),
    ...requirements.map(({ text, statistic }) =>
      statistic.kind === 'maximum'
        ? `The requirement ${text} is met if no run exceeded it.`
        : `The requirement ${text} was tested by a one-sided ${LIMIT_TESTS[statistic.kind]}.`,
    ),
    assuming.length > 0 &&
      `For ${listText(assuming)}, the test assumes that there are no rare outliers far beyond the observed values.`,
    requirements.length > 0 &&
      `A combination was accepted if it passed every test at a significance level of 5 %${all.length > 1 ? ` divided by ${all.length} (Bonferroni correction for the number of candidates)` : ''}.`,
    `Of ${requirements.length > 0 ? 'the accepted combinations' : 'all combinations'}, the one with the lowest ${cost.label} is chosen.`,
  ]);
}

function trendMethods(trend: Trend): string {
  const { statistic, degradations, tests } = trend;
  const points = pointsIn(trend);
  const versus = trend.panels.flatMap(({ lines }) => lines.flatMap((line) => line.versus ?? []));
  const ratios = [...degradations, ...versus].filter(({ interval }) => interval !== null);
  const paired = new Set(ratios.map(({ means }) => means?.isPaired));
  const pairing =
    paired.size > 1
      ? 'pairs of runs where the runs have common random numbers, and from independent runs otherwise'
      : paired.has(true)
        ? 'pairs of runs with common random numbers'
        : 'independent runs';
  return paragraph([
    points.some(({ graphs }) => graphs > 1) &&
      'Where one point covers several graphs, the runs on these graphs were pooled.',
    intervalsText(statistic, points),
    points.some(({ isAlike, interval }) => isAlike && interval === null) &&
      'Where all runs have the same value, no interval is given.',
    tests.length > 0 &&
      `Under each set of conditions, a combination counts as best if no other combination is significantly better. The significance level is 5 %, corrected for the number of other combinations (Bonferroni). Combinations were compared by ${tests.map((test) => (statistic.kind === 'rate' ? TESTS[test].replace('exact ', '') : TESTS[test])).join(', or by ')}.`,
    degradations.length > 0 &&
      'The effect of a fault is the result at the highest level of the fault divided by the result at its lowest level, with all other settings equal.',
    ratios.length > 0 &&
      `Confidence intervals of ratios use Fieller's method (1954) and are corrected for the number of ratios (Bonferroni). They were computed from ${pairing}.`,
    areRatiosTested(trend) &&
      "Ratios were compared with each other by Welch's test on their logarithms. The tests were corrected for the number of comparisons per ratio (Bonferroni).",
  ]);
}

const TESTS: Readonly<Record<TestName, string>> = {
  paired: 'paired t-tests over runs with common random numbers',
  welch: "Welch's t-test (used when runs are not known to have common random numbers)",
  sign: 'the sign test (used when the difference between two combinations is the same in every run)',
  overlap: 'checking whether their exact confidence intervals overlap',
};

/**
 * Checks whether any two ratios of means were tested against each other. Two ratios are tested if they concern the same
 * fault and differ only in variables whose role is `compared`.
 */
function areRatiosTested({ degradations, ofLines, ofPanels }: Trend): boolean {
  const given = [...ofPanels, ...ofLines].filter(({ role }) => role !== 'compared');
  const keys = degradations.flatMap(({ fault, levels, means }) =>
    means === null ? [] : JSON.stringify([fault, pick(levels, given)]),
  );
  return new Set(keys).size < keys.length;
}

/**
 * Describes the confidence intervals and statistical tests behind a ranking, which orders rows by their mean rounds or
 * mean time.
 */
export function rankingMethods(comparison: Comparison): string {
  const { graphs, series } = comparison;
  return paragraph([
    graphs.some(({ rows }) => rows.some(({ runs }) => runs >= MIN_VALUES_FOR_INTERVAL)) &&
      `95 % confidence intervals of means are ${INTERVALS.mean}.`,
    ...comparedText(comparison),
    ...(series.length === 0 ? [] : overGraphsText(series)),
  ]);
}

/**
 * Summarizes the runs of a comparison, for example "30 runs of each of 3 algorithm configurations on one graph (90 runs
 * in total, all of which converged)".
 */
function runsText({ graphs }: Comparison): string {
  const rows = graphs.flatMap((graph) => graph.rows);
  const all = rows.reduce((sum, { runs }) => sum + runs, 0);
  const each = rangeText(rows.map(({ runs }) => runs));
  const samples = rangeText(graphs.map((graph) => graph.rows.length));
  const sets = new Set(graphs.map(({ conditions }) => JSON.stringify(conditions.fields)));
  const place = graphs.every(({ conditions }) => conditions.isNetwork) ? 'network' : 'graph';
  const where =
    graphs.length === 1
      ? `one ${place}`
      : `${graphs.length} ${sets.size === 1 ? `${place}s` : `combinations of ${place} and conditions`}`;
  const unconverged = rows.reduce((sum, { runs, converged }) => sum + runs - converged, 0);
  const cutOff = rows.reduce((sum, row) => sum + countCutOff(row), 0);
  const why =
    cutOff === 0
      ? ''
      : `; in ${cutOff} of these runs, nodes were permanently cut off, and rounds were counted until no node's value could change any more`;
  const [done, undone] = describeEnds(rows);
  const end =
    unconverged === 0 ? `all of which ${done}` : `${unconverged} of which ${undone}${why}`;
  const what = `${kindOf(rows[0]).rowSubject} configuration`;
  const which = samples === '1' ? `one ${what}` : `each of ${samples} ${what}s`;
  return `${each} ${each === '1' ? 'run' : 'runs'} of ${which} on ${where} (${formatCount(all, 'run')} in total, ${end})`;
}

function comparedText({ graphs, baseline }: Comparison): string[] {
  const tested = graphs.flatMap((graph) =>
    graph.rows.flatMap(({ contrast }) => (contrast?.interval ? [contrast] : [])),
  );
  const ranked = graphs.some((graph) => graph.rows.some(({ ranks }) => ranks !== null));
  const paired = tested.filter(({ pairs }) => pairs !== null).length;
  const counts = rangeText(graphs.map(({ comparisons }) => comparisons));
  const labels = new Set(graphs.map((graph) => rankedStatistic(graph).label));
  const compared = `The ${[...labels].join(', or the ')} of each row ${labels.has('mean rounds') ? 'were compared with those' : 'was compared with that'} of ${baseline}`;
  return [
    paired === 0
      ? ''
      : `${compared} by paired t-tests over runs with common random numbers. The confidence interval of a speed-up contains all ratios that the test does not reject (Fieller 1954).`,
    paired === tested.length
      ? ''
      : `${paired === 0 ? compared : 'Other runs were compared'} by Welch's t-test, since the runs are not known to have common random numbers.`,
    tested.length === 0
      ? ''
      : `P-values and confidence intervals of speed-ups are adjusted for ${counts} comparison${counts === '1' ? '' : 's'} per table (Bonferroni).`,
    ranked
      ? `Ranks are 95 % confidence sets based on tests of all pairs of rows (Mogstad, Romano, Shaikh and Wilhelm 2024).`
      : '',
  ];
}

function overGraphsText(series: readonly ComparedSeries[]): string[] {
  const rows = series.flatMap((graphSeries) => graphSeries.rows);
  return [
    'Speed-ups over several graphs are geometric means of the speed-ups on each graph.',
    rows.some(({ interval }) => interval !== null)
      ? "The p-values and confidence intervals of these means come from Student's t-tests on the logarithms of the speed-ups, with a Bonferroni correction for multiple comparisons. These tests assume that the graphs are a random sample."
      : '',
    rows.some(({ isHeterogeneous }) => isHeterogeneous !== null)
      ? "Welch's analysis of variance tested whether speed-ups differ between graphs."
      : '',
  ];
}
