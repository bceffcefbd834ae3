import type { SummaryRow } from '../../../analysis/compare/index.ts';
import {
  cutOffSentences,
  endsText,
  limitHints,
  unusualEnds,
} from '../../../analysis/compare/texts/ends.ts';
import { differingBehavior } from '../../../analysis/compare/texts/names.ts';
import { isAlike } from '../../../analysis/compare/texts/numbers.ts';
import { outcomeColumns } from '../../../analysis/compare/texts/outcome-columns.ts';
import { alikeSentences, shareSentences } from '../../../analysis/compare/texts/shares.ts';
import { findsMean } from '../../../model/protocols/builtin-protocols.ts';
import { connectionSentences } from '../../../simulation/plan/graphs/connection.ts';

/**
 * With at least this many nodes, about 1/101 of them draw the minimum of the start values 0 to 100. In smaller graphs
 * it is one or two.
 */
const MANY_NODES = 200;
/** The names of random starts in rows. */
const DRAWN_STARTS = ['random', 'random each run'];

/**
 * Returns sentences on the numbers of `gossip run`. Each applies to something that the table contains.
 *
 * @param explains false: only what the numbers would mislead without
 */
export function captionOf(
  rows: readonly SummaryRow[],
  baseline: string,
  explains: boolean,
): string[] {
  const graphs = rows.filter(({ population }) => population === 'runs');
  const series = rows.filter(({ population }) => population === 'graphs');
  const compared = rows.filter(({ isBaseline }) => !isBaseline);
  return [
    ...connectionSentences(graphs),
    ...(explains ? [columns(rows)] : [...unusualEnds(rows.map(({ end }) => end)), ...gaps(rows)]),
    ...shareSentences(rows, explains),
    ...alikeSentences(graphs.filter(({ interval }) => isAlike(interval))),
    ...cutOffSentences(graphs),
    ...limitHints(graphs),
    ...speedUps(compared, rows, baseline, explains),
    ...intervals(graphs),
    ...overGraphs(series, explains),
    ...randomStarts(graphs),
    ...lateFaults(graphs),
    ...nearMeans(graphs),
  ];
}

function columns(rows: readonly SummaryRow[]): string {
  const { time100, reached, t99, messages, max_load, ...others } = outcomeColumns(rows);
  return [
    `rounds: mean number of rounds ${endsText(rows.map(({ end }) => end))}.`,
    ...[time100, ...Object.values(others)].map((column) => column?.caption),
    rows.some(({ size }) => size) &&
      'size: estimated number of nodes, the number of sources / the mean; in parentheses, the estimates that single nodes can have with this tolerance.',
    ...[reached, t99].map((column) => column?.caption),
    rows.some(({ aggregate }) => aggregate === 'mean') &&
      'With aggregate mean, values within the tolerance count as equal.',
    ...[messages, max_load].map((column) => column?.caption),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says why columns lack some means. */
function gaps(rows: readonly SummaryRow[]): string[] {
  return Object.values(outcomeColumns(rows))
    .filter(({ isMissed }) => isMissed)
    .map(({ head }) => `${head} is left out (-) if a run never gets that far.`);
}

function speedUps(
  compared: readonly SummaryRow[],
  rows: readonly SummaryRow[],
  baseline: string,
  explains: boolean,
): string[] {
  if (compared.length === 0) return [];
  const hasRatio = ({ speedUp, ranges }: SummaryRow) => speedUp !== null || !!ranges?.speedUp;
  const texts: string[] = [];
  // The head names only the algorithm, which in a sweep does not tell the baseline from other rows.
  const isSweep = compared.some(({ algorithm }) => algorithm === baseline);
  if (compared.some(hasRatio) && (explains || isSweep)) {
    const differing = differingBehavior(rows);
    const chosen = rows.flatMap((row) => {
      const behavior = differing.map((name) => `${name} ${row.behavior[name]}`);
      return (row.isBaseline && [row.parameters, ...behavior].filter(Boolean).join(', ')) || [];
    });
    const parameters = isSweep ? [...new Set(chosen)].map((text) => ` with ${text}`) : [];
    texts.push(
      `speed-up: mean rounds of ${baseline}${parameters.join(' or')} / mean rounds of the algorithm${explains ? ', for paired runs with the same random draws' : ''}.`,
    );
  }
  if (compared.some(({ speedUp }) => speedUp?.isPaired === false)) {
    texts.push(
      `Runs with another seed than ${baseline} are not paired: they are compared as independent samples.`,
    );
  }
  if (explains && compared.filter(({ speedUp }) => speedUp?.interval).length > 1) {
    texts.push(
      'The intervals of speed-ups are adjusted for multiple comparisons: in 95 % of studies, all intervals of a graph contain the true speed-up.',
    );
  }
  if (!compared.every(hasRatio)) {
    texts.push(
      `No speed-up (-): ${baseline} has no runs under the same conditions, some runs did not converge${rows.some(({ objection }) => objection) ? ' or missed a fault' : ''}, or nodes can lose interest.`,
    );
  }
  return texts;
}

/**
 * Explains which runs the intervals apply to: in one sentence if it is the same for all rows, or else for each kind of
 * start.
 */
function intervals(graphs: readonly SummaryRow[]): string[] {
  const shown = graphs.filter(({ interval, rumor }) => interval !== null || rumor);
  const kinds = new Map(shown.map(({ start, furtherRuns }) => [start, furtherRuns]));
  const isOne = new Set(kinds.values()).size === 1;
  const apply = shown.length === 1 && !shown[0].rumor ? 'The interval applies' : 'Intervals apply';
  const texts = isOne
    ? [`${apply} to ${shown[0].furtherRuns}.`]
    : [...kinds].map(
        ([start, furtherRuns]) => `start ${start}: intervals apply to ${furtherRuns}.`,
      );
  if (graphs.some(({ meanRounds, interval }) => meanRounds !== null && interval === null)) {
    texts.push('Intervals need at least 5 repetitions.');
  }
  return texts;
}

function overGraphs(series: readonly SummaryRow[], explains: boolean): string[] {
  const texts: string[] = [];
  const means = series.filter(({ meanRounds }) => meanRounds !== null);
  if (!explains && series.some(({ interval, speedUp }) => interval || speedUp?.interval))
    texts.push('Over all graphs, intervals apply to further graphs if these are a random sample.');
  if (explains && means.some(({ interval }) => interval !== null)) {
    texts.push(
      "Over all graphs, rounds are the mean of the graphs' means. Their interval applies to further graphs if these are a random sample.",
    );
  }
  if (explains && means.some(({ interval }) => interval === null)) {
    texts.push(
      "Over all graphs, rounds are the mean of the graphs' means. Their interval needs at least 5 graphs.",
    );
  }
  if (series.some(({ nodes }) => nodes === null)) {
    texts.push('If graphs differ in size, the row for all graphs has ranges instead of means.');
  }
  const compared = series.filter(({ isBaseline }) => !isBaseline);
  if (explains && compared.some(({ speedUp }) => speedUp !== null)) {
    texts.push(
      'The speed-up over all graphs is the geometric mean of their speed-ups. Its interval applies to further graphs if these are a random sample.',
    );
  }
  if (compared.some(({ speedUp, ranges }) => speedUp === null && ranges?.speedUp)) {
    texts.push(
      'With fewer than 5 graphs, the row for all graphs has the range of their speed-ups.',
    );
  }
  return texts;
}

/**
 * Explains random starts on large graphs. With only 101 possible values, many nodes start with the one that spreads.
 */
function randomStarts(graphs: readonly SummaryRow[]): string[] {
  const drawn = graphs.filter(
    ({ start, aggregate }) => DRAWN_STARTS.includes(start) && aggregate !== 'mean',
  );
  const large = drawn.filter(({ nodes }) => nodes! >= MANY_NODES);
  const where = large.length < drawn.length ? ` on graphs with at least ${MANY_NODES} nodes` : '';
  return [...new Set(large.map(({ aggregate }) => aggregate))].map(
    (aggregate) =>
      `start random: values from 0 to 100, so${where} about 1 % of the nodes start with the ${aggregate}.`,
  );
}

/** Names the faults that had no effect on some runs, since these had already ended. */
function lateFaults(graphs: readonly SummaryRow[]): string[] {
  const all = graphs.flatMap((row) => row.lateFaults.map((late) => ({ ...late, of: row.runs })));
  const same = Map.groupBy(all, ({ fault, round }) => `${fault} in round ${round}`);
  return [...same].map(([fault, rows]) => {
    const sum = (field: 'runs' | 'of') => rows.reduce((total, row) => total + row[field], 0);
    return `The ${fault} had no effect on ${sum('runs')} of ${sum('of')} runs, which ended earlier.`;
  });
}

/** Names the protocols with which nodes do not find the mean. */
function nearMeans(graphs: readonly SummaryRow[]): string[] {
  const protocols = graphs
    .filter(({ aggregate, behavior }) => aggregate === 'mean' && !findsMean(behavior.protocol))
    .map(({ behavior }) => behavior.protocol);
  return [...new Set(protocols)].map(
    (protocol) =>
      `With protocol ${protocol}, nodes agree on a value that can differ much from the mean.`,
  );
}
