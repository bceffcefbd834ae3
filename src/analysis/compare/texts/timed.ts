/** The ranking of runs in time, in words. */
import { OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import { deliveredOf, knownMean, outcomeMean } from '../summarize.ts';
import { measuredText, percentText, rateText } from './amounts.ts';
import { membershipAnswer } from './membership.ts';
import { listText, type Names } from './names.ts';
import { aboutRuns, withInterval } from './numbers.ts';

/** Returns the paragraphs on a table in time: what its only row shows, or else which row is best and at what price. */
export function timedLead(
  graph: ComparedGraph,
  place: string,
  baseline: string,
  names: Names,
): string[] {
  const { rows, main, conditions } = graph;
  if (main === undefined) return [deliveryLead(graph, place, baseline, names)];
  if (rows.length === 1) {
    const [first, ...rest] = membershipAnswer(rows[0], conditions.nodes!);
    return [
      `On ${place}, with ${names.rowName(rows[0])}: ${first[0].toLowerCase()}${first.slice(1)}`,
      ...rest,
    ];
  }
  const lead =
    main.ranked === 'mean_ms'
      ? deliveryLead(graph, place, baseline, names)
      : membershipLead(graph, place, names);
  return [[lead, ...falseDeaths(graph, names), ...brokenOverlays(graph, names)].join(' ')];
}

/** States the overlay that fell apart most, which neither times nor bytes show. */
function brokenOverlays({ rows }: ComparedGraph, { rowName }: Names): string[] {
  const partOf = (row: ComparedRow) =>
    (row.timedKind?.views === 'partial' ? knownMean(row, 'largest_part').mean : null) ?? 1;
  const [worst, ...others] = rows
    .filter((row) => partOf(row) < 1)
    .sort((a, b) => partOf(a) - partOf(b));
  if (worst === undefined) return [];
  return [
    `The overlay did not always stay connected${others.length > 0 ? ` in ${others.length + 1} rows` : ''}: with ${rowName(worst)}, its largest part ends with ${percentText(partOf(worst))} of the nodes that are up, on average.`,
  ];
}

/** Returns the rows that may be the best, or the first if there are too few runs for a test. */
function leadersIn({ rows, fastest }: ComparedGraph): ComparedRow[] {
  return fastest.length === 0 ? [rows[0]] : fastest.map((index) => rows[index]);
}

/** By the outcome that ranks: what the best row does, what several may do, and what is measured. */
const LEADS: Partial<Record<OutcomeName, readonly [one: string, several: string, what: string]>> = {
  all_dead_ms: ['is fastest', 'be the fastest', 'the time until a crash is known to all'],
  agreed_ms: ['is fastest', 'be the fastest', 'the time until views agree'],
  false_deaths: ['has the fewest false deaths', 'have the fewest false deaths', 'the rate'],
  bytes_per_s: ['sends least', 'send least', 'the traffic of a node'],
};

function membershipLead(graph: ComparedGraph, place: string, { rowName }: Names): string {
  const { rows, fastest, main } = graph;
  const { ranked } = main!;
  const [one, several, what] = LEADS[ranked]!;
  const leaders = leadersIn(graph);
  const [first] = leaders;
  if (knownMean(first, ranked).runs < first.runs)
    return `On ${place}, nothing is ranked: ${what} is missing in some runs of each row.`;
  const textOf = (row: ComparedRow) => {
    const { mean, interval } = knownMean(row, ranked);
    const own = leaders.length === 1 ? interval : null;
    return ranked === 'false_deaths'
      ? rateText(mean!, own)
      : measuredText(mean!, own, OUTCOME[ranked].unit);
  };
  const ends = [...new Set([first, leaders.at(-1)!].map(textOf))].join(' to ');
  const value = `${what} is ${ends}${ranked === 'false_deaths' ? ' per node and hour' : ''}`;
  const isPart = rows.some((row) =>
    fastest.length > 0 ? row.ranks === null : knownMean(row, ranked).runs < row.runs,
  );
  const among = `among those with a value in each ${fastest.length > 0 ? 'of at least 5 runs' : 'run'}, `;
  const verdict =
    leaders.length > 1
      ? `${listText(leaders.map(rowName))} may each ${several}: ${value}, without a significant difference in ${Math.min(...leaders.map(({ runs }) => runs))} runs`
      : fastest.length === 0
        ? `${rowName(first)} ${one} in these runs: ${value}, but a test needs at least 5 runs`
        : `${rowName(first)} ${one}: ${value}`;
  const missed = leaders.flatMap((row) => {
    const detected = knownMean(row, 'detected').mean ?? 1;
    return detected < 1 ? `${percentText(detected)} of the crashes with ${rowName(row)}` : [];
  });
  const caveat = missed.length > 0 ? ` But only ${listText(missed)} became known to all.` : '';
  return `On ${place}, ${isPart ? among : ''}${verdict}.${caveat}`;
}

/** States the false deaths of the best rows, and of the row with the fewest, since speed is bought with them. */
function falseDeaths(graph: ComparedGraph, { rowName }: Names): string[] {
  const { ranked, shown } = graph.main!;
  const rows = graph.rows.filter(
    ({ outcomes, timedKind }) => timedKind?.views && outcomes?.false_deaths,
  );
  if (rows.length === 0 || ranked === 'false_deaths') return [];
  const name = shown.includes('healthy_deaths') ? 'healthy_deaths' : 'false_deaths';
  const rateOf = (row: ComparedRow) => knownMean(row, name).mean!;
  if (rows.every((row) => row.outcomes!.false_deaths!.events === 0))
    return [
      `${rows.length < graph.rows.length ? `With ${listText(rows.map(rowName))}, no` : 'No'} running node was marked failed in any run.`,
    ];
  const fewest = rows.reduce((best, row) => (rateOf(row) < rateOf(best) ? row : best));
  const named = new Set([
    ...leadersIn(graph)
      .filter((row) => rows.includes(row))
      .slice(0, 3),
    fewest,
  ]);
  const rates = [...named].map(
    (row) => `${rateText(rateOf(row), knownMean(row, name).interval)} with ${rowName(row)}`,
  );
  return [`Per node and hour, ${OUTCOME[name].heading} are ${listText(rates)}.`];
}

/** States which row of a table in time is fastest, and which sends the fewest bytes. */
function deliveryLead(
  graph: ComparedGraph,
  place: string,
  baseline: string,
  { rowName }: Names,
): string {
  const { rows, fastest, runsForDifference } = graph;
  const timed = rows.filter((row) => outcomeMean(row, OUTCOME.mean_ms).mean !== null);
  if (timed.length === 0) return `On ${place}, there is no mean time: some runs delivered nothing.`;
  const leaders = fastest.length === 0 ? [timed[0]] : fastest.map((index) => rows[index]);
  const [first] = leaders;
  const textOf = (row: ComparedRow, name: OutcomeName) => {
    const { mean, interval } = outcomeMean(row, OUTCOME[name]);
    return measuredText(
      mean!,
      leaders.length === 1 && name === 'mean_ms' ? interval : null,
      OUTCOME[name].unit,
    );
  };
  const time = `a mean time of ${textOf(first, 'mean_ms')}`;
  if (rows.length === 1) {
    return `On ${place}, ${rowName(first)} delivers ${percentText(deliveredOf(first))} in ${time}, with ${first.outcomes?.bytes_per_item?.isLowerBound ? 'at least ' : ''}${textOf(first, 'bytes_per_item')} per node and item.`;
  }
  const runs = Math.min(...leaders.map((row) => row.runs));
  const { contrast } = first;
  const isPart = fastest.length > 0 && rows.some(({ ranks }) => ranks === null);
  const ends = new Set([first, leaders.at(-1)!].map((row) => textOf(row, 'mean_ms')));
  const texts = [
    `On ${place}, ${isPart ? 'among those with a time in each of at least 5 runs, ' : ''}${
      leaders.length > 1
        ? `${listText(leaders.map(rowName))} may each be the fastest: their mean times, ${[...ends].join(' to ')}, do not differ significantly with ${runs} runs`
        : fastest.length === 0
          ? `${rowName(first)} is fastest in these runs, with ${time}, but a test needs at least 5 runs`
          : `${rowName(first)} is fastest, with ${time}${contrast ? `, ${withInterval(contrast.ratio, contrast.interval)} times as fast as ${baseline}` : ''}`
    }.`,
  ];
  if ((runsForDifference ?? 0) > runs)
    texts.push(
      `Detecting a difference of 5 % takes ${aboutRuns(runsForDifference!)} runs of each.`,
    );
  const short = leaders.filter((row) => deliveredOf(row) < 1);
  if (short.length > 0) {
    const shares = short.map(
      (row) => `${rowName(row)} delivered only ${percentText(deliveredOf(row))}`,
    );
    texts.push(`But ${listText(shares)}, and times leave out what never arrived.`);
  }
  // The bytes of an exchange end with its run, so they do not compete with those of a broadcast.
  const broadcasts = timed.filter(({ timedKind }) => timedKind?.isBroadcast);
  const rivals = broadcasts.length > 0 ? broadcasts : timed;
  if (rivals.length > 1) {
    const bytes = (row: ComparedRow) => outcomeMean(row, OUTCOME.bytes_per_item).mean!;
    const cheapest = rivals.reduce((best, row) => (bytes(row) < bytes(best) ? row : best));
    const share = deliveredOf(cheapest);
    if (!cheapest.outcomes?.bytes_per_item?.isLowerBound)
      texts.push(
        `In these runs, ${rowName(cheapest)} sends the fewest bytes${rivals.length < timed.length ? ' of the broadcast protocols' : ''}: ${textOf(cheapest, 'bytes_per_item')} per node and item${share < 1 ? `, with ${percentText(share)} delivered` : ''}.`,
      );
  }
  return texts.join(' ');
}
