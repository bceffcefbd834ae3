import { endText, isPlain, PLAIN_TEXTS, type ReportRow } from '../../../analysis/compare/index.ts';
import { findsMean } from '../../../simulation/plan/model/counted.ts';

/**
 * With at least this many nodes, about 1/101 of them draw the minimum of the start values 0 to 100. In smaller graphs
 * it is one or two.
 */
const MANY_NODES = 200;
/** The names of random starts in rows. */
const DRAWN_STARTS = ['random', 'random each run'];

/** Returns sentences that explain the numbers of a report. Each applies to something that the table contains. */
export function captionOf(rows: readonly ReportRow[], baseline: string): string[] {
  const graphs = rows.filter(({ population }) => population === 'runs');
  const series = rows.filter(({ population }) => population === 'graphs');
  const compared = rows.filter(({ isBaseline }) => !isBaseline);
  return [
    columns(rows),
    ...speedUps(compared, rows, baseline),
    ...intervals(graphs),
    ...overGraphs(series),
    ...randomStarts(graphs),
    ...lateFaults(graphs),
    ...nearMeans(graphs),
  ];
}

/** Checks whether a row has a t99. If nodes lose interest, few runs reach 99 % of the nodes, so it is not shown. */
export function hasT99({ rumor, t99, ranges }: ReportRow): boolean {
  return rumor === undefined && (t99 !== null || !!ranges?.t99);
}

/** Checks whether a row shows how many nodes hold the final value. For rumors, the residue says this. */
export function isReachShown({ rumor, reached }: ReportRow): boolean {
  return rumor === undefined && reached !== undefined;
}

function columns(rows: readonly ReportRow[]): string {
  const rumors = rows.filter(({ behavior }) => behavior.interest !== PLAIN_TEXTS.interest);
  const ends = new Set(rows.map(({ end }) => end));
  const end = rumors.length > 0 || ends.size > 1 ? `until ${endText(rows)}` : [...ends][0];
  const texts = [`rounds: mean number of rounds ${end}.`];
  if (rows.some(({ time }) => typeof time === 'number')) {
    texts.push('time: mean time until all nodes hold the final value; a round is a unit of time.');
  }
  if (rumors.length > 0) {
    texts.push(
      'residue: share of nodes that never got the rumor. traffic: messages with the rumor, per node. t_last: last round in which a node got it.',
    );
  }
  if (rows.some(({ size }) => size)) {
    texts.push(
      'size: estimated number of nodes, the number of sources / the mean; in parentheses, the estimates that single nodes can have with this tolerance.',
    );
  }
  if (rows.some(isReachShown)) {
    texts.push('reached: share of all nodes that hold the final value at the end.');
  }
  if (rows.some(hasT99)) {
    texts.push('t99: first round in which 99 % of nodes hold the final value.');
  }
  if (rows.some(({ aggregate }) => aggregate === 'mean')) {
    texts.push('With aggregate mean, values within the tolerance count as equal.');
  }
  if (!rows.every(({ behavior }) => isPlain(behavior))) {
    texts.push('messages per node: all requests and replies, also those without a value.');
  }
  texts.push('busiest node: its exchanges per round.');
  return texts.join(' ');
}

function speedUps(
  compared: readonly ReportRow[],
  rows: readonly ReportRow[],
  baseline: string,
): string[] {
  if (compared.length === 0) return [];
  const hasRatio = ({ speedUp, ranges }: ReportRow) => speedUp !== null || !!ranges?.speedUp;
  const texts: string[] = [];
  if (compared.some(hasRatio)) {
    const isSweep = compared.some(({ algorithm }) => algorithm === baseline);
    const differing = Object.keys(PLAIN_TEXTS).filter(
      (name) => new Set(rows.map(({ behavior }) => behavior[name])).size > 1,
    );
    const chosen = rows.flatMap((row) => {
      const behavior = differing.map((name) => `${name} ${row.behavior[name]}`);
      return (row.isBaseline && [row.parameters, ...behavior].filter(Boolean).join(', ')) || [];
    });
    const parameters = isSweep ? [...new Set(chosen)].map((text) => ` with ${text}`) : [];
    texts.push(
      `speed-up: mean rounds of ${baseline}${parameters.join(' or')} / mean rounds of the algorithm, for paired runs with the same random draws.`,
    );
  }
  if (compared.filter(({ speedUp }) => speedUp?.interval).length > 1) {
    texts.push(
      'The intervals of speed-ups are adjusted for multiple comparisons: in 95 % of studies, all intervals of a graph contain the true speed-up.',
    );
  }
  if (!compared.every(hasRatio)) {
    texts.push(
      `No speed-up (-): ${baseline} has no runs with the same random draws, some runs did not converge, or nodes can lose interest.`,
    );
  }
  return texts;
}

/**
 * Explains which runs the intervals apply to: in one sentence if it is the same for all rows, or else for each kind of
 * start.
 */
function intervals(graphs: readonly ReportRow[]): string[] {
  const shown = graphs.filter(({ interval }) => interval !== null);
  const kinds = new Map(shown.map(({ start, furtherRuns }) => [start, furtherRuns]));
  const isOne = new Set(kinds.values()).size === 1;
  const apply = shown.length === 1 ? 'The interval applies' : 'Intervals apply';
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

function overGraphs(series: readonly ReportRow[]): string[] {
  const texts: string[] = [];
  const means = series.filter(({ meanRounds }) => meanRounds !== null);
  if (means.some(({ interval }) => interval !== null)) {
    texts.push(
      "Over all graphs, rounds are the mean of the graphs' means. Their interval applies to further graphs if these are a random sample.",
    );
  }
  if (means.some(({ interval }) => interval === null)) {
    texts.push(
      "Over all graphs, rounds are the mean of the graphs' means. Their interval needs at least 5 graphs.",
    );
  }
  if (series.some(({ nodes }) => nodes === null)) {
    texts.push('If graphs differ in size, the row for all graphs has ranges instead of means.');
  }
  const compared = series.filter(({ isBaseline }) => !isBaseline);
  if (compared.some(({ speedUp }) => speedUp !== null)) {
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
function randomStarts(graphs: readonly ReportRow[]): string[] {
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
function lateFaults(graphs: readonly ReportRow[]): string[] {
  const all = graphs.flatMap((row) => row.lateFaults.map((late) => ({ ...late, of: row.runs })));
  const same = Map.groupBy(all, ({ fault, round }) => `${fault} in round ${round}`);
  return [...same].map(([fault, rows]) => {
    const sum = (field: 'runs' | 'of') => rows.reduce((total, row) => total + row[field], 0);
    return `The ${fault} had no effect on ${sum('runs')} of ${sum('of')} runs, which ended earlier.`;
  });
}

/** Names the protocols with which nodes do not find the mean. */
function nearMeans(graphs: readonly ReportRow[]): string[] {
  const protocols = graphs
    .filter(({ aggregate, behavior }) => aggregate === 'mean' && !findsMean(behavior.protocol))
    .map(({ behavior }) => behavior.protocol);
  return [...new Set(protocols)].map(
    (protocol) =>
      `With protocol ${protocol}, nodes agree on a value that can differ much from the mean.`,
  );
}
