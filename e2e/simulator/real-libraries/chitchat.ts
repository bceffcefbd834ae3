/** `scuttlebutt` against the crate chitchat, and its preset `cassandra` against three real nodes. */
import { readFileSync } from 'node:fs';
import {
  type Interval,
  meanInterval,
  median,
  rateInterval,
} from '../../../src/base/statistics/index.ts';
import {
  casesCsv,
  percent,
  plain,
  type Row,
  rowsOf,
  type Section,
  shown,
  simulate,
  simulateRuns,
  table,
} from './simulate.ts';

type Estimate = Interval & { readonly mean: number };

/** The gap that is allowed between the two 95 % intervals, as a share of the crate's value. */
const TOLERANCES: Record<string, number> = {
  first_dead_ms: 0.05,
  all_dead_ms: 0.05,
  detected: 0,
  false_deaths: 0.2,
  agreed_ms: 0.05,
  wrong_views: 0.05,
  delivered: 0,
  mean_ms: 0.05,
  max_ms: 0.05,
  bytes_per_s: 0.02,
  datagrams_per_s: 0.02,
  busiest_bytes_per_s: 0.02,
};
/** The cases that show what the model leaves out: the founders' join, and compression. */
const WIDER: Record<string, number> = { young: 0.1, 'updates-1kB': 0.15, 'updates-burst': 0.15 };
/** The misses that the page explains. They do not fail the check, but a change in their numbers does. */
const KNOWN_MISS = /_per_s` in `restart-3`/;
const MIN_EVENTS = 30;
/** The outcomes in the CSV file, with their decimals. */
const LISTED = { all_dead_ms: 0, agreed_ms: 0, false_deaths: 1, mean_ms: 0, bytes_per_s: 0 };

/** Simulates one in `every` cases, each as often as the crate ran. */
export function compareChitchat(every = 1): Section {
  const [first, heldOut] = ['chitchat', 'chitchat-held-out'].map((name) =>
    rowsOf(readFileSync(`e2e/simulator/real-libraries/${name}.csv`, 'utf8'))
      .filter((_, index) => index % every === 0)
      .map((row) => {
        const flags = row.flags.replace(/--rolling-restart \S+/, '$&:stagger=0s');
        const runs = simulateRuns({ repetitions: row.runs }, ...flags.split(' '));
        const pairs = Object.keys(TOLERANCES).map(
          (each) => [each, compare(row, runs, each)] as const,
        );
        return { row, pairs: Object.fromEntries(pairs) };
      }),
  );
  const cases = [...first, ...heldOut];
  const misses = cases.flatMap(({ row, pairs }) =>
    Object.entries(pairs).flatMap(([outcome, pair]) =>
      pair?.isMiss
        ? `\`${outcome}\` in \`${row.case}\` is ${+pair.ours.toPrecision(5)}, but ${+pair.theirs.toPrecision(5)} in chitchat`
        : [],
    ),
  );
  const summaries = Object.entries(TOLERANCES).map(([outcome, tolerance]) => [
    `\`${outcome}\``,
    `${100 * tolerance} %`,
    ...[first, heldOut].flatMap((group) => {
      const sizes = group.flatMap(({ pairs }) => pairs[outcome]?.difference ?? []);
      if (sizes.length === 0) return ['0', '-', '-'];
      return [shown(sizes.length), percent(median(sizes)), percent(Math.max(...sizes))];
    }),
  ]);
  const listed = cases.flatMap(({ row, pairs }, index) =>
    Object.entries(LISTED).flatMap(([outcome, decimals]) => {
      const pair = pairs[outcome];
      if (pair === null) return [];
      const [real, gossip] = [pair.theirs, pair.ours].map((value) => plain(value, decimals));
      const held_out = `${index >= first.length}`;
      return { case: row.case, held_out, nodes: row.nodes, outcome, real, gossip };
    }),
  );
  const text = `## chitchat

\`scuttlebutt\` is compared with the crate chitchat 0.13.0 in ${cases.length} cases. The first ${first.length} were known when the model was written. The other
${heldOut.length} were *held out*: they were chosen before the model had run them, and measured with a second harness.
[\`chitchat.csv\`](chitchat.csv) has the main outcomes of each case.

${table(['outcome', 'tolerance', 'first cases', 'median difference', 'largest', 'held-out cases', 'median difference', 'largest'], summaries)}

The differences leave out the cases in which the crate's value is 0, or rests on fewer than ${MIN_EVENTS} false deaths.
${misses.length === 0 ? 'Every outcome of every case is within its tolerance.' : `These miss their tolerance:\n\n${misses.map((miss) => `- ${miss}.`).join('\n')}`}

In \`restart-3\`, the restarted node of the crate also gossips with its own earlier life. The measurement counts these datagrams to
itself, which the model leaves out, so the check allows this miss.
\`window-20-false\` is not an independent test, because the rule that short windows keep their intervals was chosen after measuring it.

### Method

The unmodified crate ran under tokio's paused clock, with wire format V0 and names of 9 bytes. Its transport was in memory, delivered
after exactly one latency, and lost datagrams independently. In \`fragments\`, it lost each IP fragment independently instead. The first nodes started
within the first interval and joined through the seeds. Slow nodes and churn were not measured.

[\`e2e/simulator/real-libraries\`](..) has each case's numbers and flags. Gossip runs those flags with the seed 1, as often as the
crate ran. An outcome misses if the gap between the two 95 % intervals exceeds the tolerance, or if only one side has a value. With
fewer than ${MIN_EVENTS} false deaths in the crate, the two Poisson intervals must overlap. The crate's rolling restart kept an exact
timetable, so the check adds \`:stagger=0s\` to it.

Times, traffic and \`wrong_views\` have a wider tolerance in three cases. It is ${percent(WIDER.young)} in \`young\`, because the model's founders need not
join. It is ${percent(WIDER['updates-1kB'])} in the two \`updates-\` cases, because the model does not compress deltas.
`;
  return {
    text,
    misses: misses.filter((miss) => !KNOWN_MISS.test(miss)),
    csv: casesCsv('chitchat', listed),
  };
}

/** Judges one outcome of a case. Returns null if neither side has it. */
function compare(row: Row, runs: readonly Row[], outcome: string) {
  if (!row[outcome] && !runs.some((run) => run[outcome])) return null;
  const isRare = outcome === 'false_deaths' && Number(row.total_false_deaths) < MIN_EVENTS;
  const [theirs, ours] = isRare ? estimateRates(row, runs) : estimateMeans(row, runs, outcome);
  const usual = isRare ? 0 : TOLERANCES[outcome];
  const tolerance = usual && Math.max(usual, WIDER[row.case] ?? 0);
  const gap = Math.max(ours.low - theirs.high, theirs.low - ours.high);
  return {
    theirs: theirs.mean,
    ours: ours.mean,
    difference: isRare || theirs.mean === 0 ? null : Math.abs(ours.mean / theirs.mean - 1),
    isMiss: !(gap <= tolerance * theirs.mean),
  };
}

/** An empty cell, even of a single run, gives NaN and so a miss. */
function estimateMeans(row: Row, runs: readonly Row[], outcome: string): Estimate[] {
  const [mean, half] = [row[outcome], row[`${outcome}_ci`]].map(Number.parseFloat);
  const ours = meanInterval(runs.map((run) => Number.parseFloat(run[outcome])));
  return [
    { mean, low: mean - half, high: mean + half },
    ours ?? { mean: NaN, low: NaN, high: NaN },
  ];
}

function estimateRates(row: Row, runs: readonly Row[]): Estimate[] {
  const hours = runs.reduce((sum, run) => sum + Number(run.node_hours), 0);
  const events = runs.reduce(
    (sum, run) => sum + Number.parseFloat(run.false_deaths) * Number(run.node_hours),
    0,
  );
  return [
    poisson(Number(row.total_false_deaths), Number(row.total_node_hours)),
    poisson(Math.round(events), hours),
  ];
}

/** Returns the exact Poisson interval. Two equal halves keep `rateInterval` from widening it for clusters. */
function poisson(events: number, hours: number): Estimate {
  const half = { events: events / 2, exposure: hours / 2 };
  return { ...rateInterval([half, half]), mean: events / hours };
}

/** Simulates what three Cassandra nodes did when one of them was frozen. */
export function compareCassandra(): Section {
  const flags =
    '--protocol scuttlebutt --preset cassandra --nodes 3 --latency 1ms --warm-up 300s --repetitions 100';
  const crash = simulate({ crash: '1@5s' }, ...flags.split(' '));
  const pause = simulate({ pause: '1@5s-35s' }, ...flags.split(' '));
  const bytes = simulate({}, ...flags.split(' '))('bytes_per_s');
  const rows = [
    ['the first node marks it down', 18_700, 200, crash('first_dead_ms')],
    ['both have marked it down', 19_100, 200, crash('all_dead_ms')],
    ['both have marked it up after it resumes', 79, 10, pause('agreed_ms')],
  ] as const;
  const misses = rows
    .slice(0, 2)
    .filter(([, real, , ours]) => !(Math.abs(ours / real - 1) <= TOLERANCES.all_dead_ms))
    .map(
      ([event, real, , ours]) => `Cassandra: ${event} after ${shown(ours)} ms, not ${shown(real)}`,
    );
  const cells = rows.map(([event, real, half, ours]) => [
    event,
    `${shown(real)} ±${half}`,
    shown(ours),
  ]);
  const text = `## Three Cassandra nodes

Three nodes of Cassandra 5.0.5 ran in real time, over loopback on a busy host. All were seeds, with \`cassandra.fd_max_interval_ms=2000\`.
One node at a time was frozen for 30 s, 21 times in all. Gossip's flags are
\`${flags}\`,
with \`--crash 1@5s\` for the first two rows, and \`--pause 1@5s-35s\` for the third.

${table(['time until', 'Cassandra, ms', 'Gossip, ms'], cells)}

The first two rows must be within ${100 * TOLERANCES.all_dead_ms} %. **The third does not match,** and is not judged: the model counts only latencies, and no
processing time. Larger clusters, loss, restarts and shutdowns were not measured.

In a single sample of 80 s, a quiet node sent 1,148 B/s of TCP payload. The model sends ${shown(bytes)} B/s. The size of its state was
derived from Cassandra's source, after this measurement was known.
`;
  return { text, misses };
}
