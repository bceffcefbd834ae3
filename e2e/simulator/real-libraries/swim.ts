import { readFileSync } from 'node:fs';
import { median } from '../../../src/base/statistics/index.ts';
import { casesCsv, plain, type Row, rowsOf, type Section, shown, table } from './simulate.ts';
import { type Case, CEASED, RUNS, runCase, steadySeconds } from './swim-cases.ts';

/** How an outcome is compared. Its tolerance is in percent, or absolute, or else three standard errors. */
interface Rule {
  readonly decimals: number;
  readonly percent?: number;
  readonly absolute?: number;
  readonly isMedian?: boolean;
  readonly isRate?: boolean;
}

const OUTCOMES: Record<string, Rule> = {
  first_suspect_ms: { decimals: 0 },
  first_dead_ms: { decimals: 0, percent: 10 },
  all_dead_ms: { decimals: 0, percent: 10 },
  p50_ms: { decimals: 0, percent: 15 },
  p90_ms: { decimals: 0, percent: 15 },
  max_ms: { decimals: 0, percent: 10, isMedian: true },
  missed_share: { decimals: 4, absolute: 0.005 },
  datagrams_per_s: { decimals: 2, percent: 5 },
  datagram_bytes_per_s: { decimals: 0, percent: 10 },
  false_suspicions: { decimals: 1, isRate: true },
  false_deaths: { decimals: 1, isRate: true },
};
const ERRORS = 3;
/** With this many expected events, none is as unlikely as a value three standard errors off: -ln(0.00135). */
const UNSEEN = 6.61;
/** Among some 300 noisy measurements, this many may miss by chance. */
const MAX_MISSES = 3;

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);

/** Compression changes the bytes of streams, and those of datagrams with several pieces of news, which loss brings. */
const isCompared = ({ outcome, compression, loss }: Case) =>
  outcome in OUTCOMES &&
  !(outcome === 'datagram_bytes_per_s' && compression === 'true' && loss !== '0');

/** Returns the seconds of a steady trial of the library. One event, or one datagram, is a step of its values. */
function trialSeconds({ nodes, compression, tcp_fallback }: Case): number {
  if (nodes === '64') return 5;
  if (compression === 'false') return 15;
  return tcp_fallback === 'true' ? 10 : 5;
}

/** Returns both values, their difference in standard errors of both samples, and whether it is within the tolerance. */
function judge(row: Case, runs: number[]) {
  const { percent, absolute, isMedian, isRate } = OUTCOMES[row.outcome];
  const mean = sum(runs) / runs.length;
  const [theirs, ours] = isMedian ? [Number(row.median), median(runs)] : [Number(row.mean), mean];
  const variance = sum(runs.map((value) => (value - mean) ** 2)) / (runs.length - 1);
  let error = Math.sqrt(Number(row.sd) ** 2 / Number(row.trials) + variance / runs.length);
  if (isRate && (theirs === 0 || ours === 0)) {
    // A sample without events has no spread. Its Poisson bound stands for three of its errors.
    const nodes = Number(row.nodes);
    const seconds =
      theirs === 0 ? Number(row.trials) * trialSeconds(row) : runs.length * steadySeconds(nodes);
    error = Math.hypot(error, UNSEEN / ERRORS / ((nodes * seconds) / 3600));
  }
  const difference = ours - theirs;
  const errors = isMedian ? null : difference / error;
  const size = Math.abs(
    percent ? (100 * difference) / theirs : absolute ? difference : (errors as number),
  );
  return { row, theirs, ours, errors, size, isMet: size <= (percent ?? absolute ?? ERRORS) };
}

type Verdict = ReturnType<typeof judge>;

/** Returns a difference in the unit of an outcome's tolerance. */
function sizeText(outcome: string, size: number): string {
  const { percent, absolute } = OUTCOMES[outcome];
  return absolute ? shown(size, 4) : `${shown(size, 1)} ${percent ? '%' : 'errors'}`;
}

function toleranceText(outcome: string): string {
  const { percent, absolute } = OUTCOMES[outcome];
  return percent ? `${percent} %` : `${absolute ?? `${ERRORS} errors`}`;
}

/** Returns the columns that describe a row's case. */
const caseOf = ({ outcome, trials, mean, sd, median, ...given }: Case): Case => given;

function csvRow({ row, theirs, ours, isMet }: Verdict): Row {
  const [real, gossip] = [theirs, ours].map((value) =>
    value === 0 ? '0' : plain(value, OUTCOMES[row.outcome].decimals),
  );
  return { ...caseOf(row), outcome: row.outcome, real, gossip, within_tolerance: `${isMet}` };
}

function missText(verdict: Verdict): string {
  const { row, size, errors } = verdict;
  const { real, gossip } = csvRow(verdict);
  const name = Object.entries(caseOf(row)).map((pair) => pair.join('='));
  const chance = errors === null ? '' : `, which is ${shown(Math.abs(errors), 1)} standard errors`;
  const { percent, absolute } = OUTCOMES[row.outcome];
  const apart = `${sizeText(row.outcome, size)} apart${(percent ?? absolute) ? chance : ''}`;
  return `\`${name.join(' ')}\`: \`${row.outcome}\` is ${real} / ${gossip}, ${apart}`;
}

/** Simulates one in `stride` of the measured cases of memberlist, and compares. */
export async function compareSwim(stride = 1): Promise<Section> {
  const all = rowsOf(readFileSync('e2e/simulator/real-libraries/swim.csv', 'utf8'));
  const verdicts: Verdict[] = [];
  // Gossip has no compression, so cases that differ only in it have the same runs.
  const keyOf = (row: Case) => JSON.stringify({ ...caseOf(row), compression: 'false' });
  const cases = [...Map.groupBy(all.filter(isCompared), keyOf).values()];
  for (const rows of cases.filter((_, index) => index % stride === 0)) {
    const samples = await runCase(rows[0]);
    verdicts.push(...rows.map((row) => judge(row, samples[row.outcome])));
  }
  const missed = verdicts.filter(({ isMet }) => !isMet).map(missText);
  const summary = Object.keys(OUTCOMES).map((outcome) => {
    const own = verdicts.filter(({ row }) => row.outcome === outcome);
    // Where neither has an event, a difference of 0 says little.
    const sizes = own.filter(({ theirs, ours }) => theirs + ours > 0).map(({ size }) => size);
    return [
      own[0].row.scenario,
      `\`${outcome}\``,
      `${own.filter(({ isMet }) => isMet).length} of ${own.length}`,
      ...[median(sizes), Math.max(...sizes)].map((size) => sizeText(outcome, size)),
      toleranceText(outcome),
    ];
  });

  const text = `## SWIM

\`swim\` is within tolerance in ${verdicts.length - missed.length} of ${verdicts.length} measurements of hashicorp/memberlist 0.7.0.
[\`swim.csv\`](swim.csv) lists them all. Traffic is for each node and second, and false alarms are for each node and hour.

${table(['scenario', 'outcome', 'within tolerance', 'median difference', 'largest difference', 'tolerance'], summary)}

Some differences are given in *errors*, that is, in multiples of the standard error of the difference between both samples. A sample
without events has no standard error, so the Poisson bound of ${UNSEEN} events takes the place of three errors.
The differences leave out the rows in which both values are 0. The measurements are noisy,
so the check allows ${MAX_MISSES} misses. ${missed.length === 0 ? 'There is none.' : `These miss, as the library / Gossip:\n\n${missed.map((miss) => `- ${miss}.`).join('\n')}`}

### Method

The unmodified library ran under virtual time, on a network that delivers after exactly one latency and loses each datagram with the
same probability. Clusters were fully joined and quiet. Names have 9 bytes, and metadata 8. Bytes are payload, without headers.
Gossip simulates each case through [\`simulate\`](../../../../docs/reference/library.md) with the seed 1, and with \`reconnectInterval=0\`, since
memberlist ran without Serf. The cases have 16 or 64 nodes, a latency of 1 or 25 ms, and up to 40 % loss.

| scenario | what happens | the library | Gossip |
|---|---|---|---|
| crash | a random node falls silent | 40 or 100 trials | ${RUNS.crash} runs |
| update | a random node changes its metadata | 50 to 200 trials | ${RUNS.update} runs |
| steady | nothing | 40 to 440 windows of 5 to 15 s | ${RUNS.steady} runs: ${steadySeconds(16)} s of 16 nodes, or ${steadySeconds(64)} s of 64 |

- The library's quantiles include the node where an update starts, whereas Gossip's outcomes leave it out. To compare like with like,
  the check records the time of each delivery, and includes that node too.
- \`missed_share\` is the share of the other nodes that lack the update when gossip about it has ceased, even if push-pull repairs
  the miss later. In Gossip, it is measured ${CEASED} s after the update. These repairs give \`max_ms\` a long tail, so its medians are compared.
- The library's clusters had settled under their loss. Gossip's do so in the default warm-up.
- \`datagram_bytes_per_s\` is the sum of \`bytes_per_s_KIND\` over all kinds but \`tcp_ping\`, \`tcp_ack\` and \`push_pull\`.
- Compression changes only bytes, and Gossip has none. That leaves out ${all.length - verdicts.length} of the ${all.length} rows: the bytes of streams, and those of
  compressed datagrams under loss. Without loss, datagrams are too small to be compressed.
- In the cases with \`--streams retransmitted\`, the library ran on the same model of streams, so they do not test that model.
- With reliable streams and the TCP fallback, a probe of a running node cannot fail. So the absence of false alarms in those cases is a
  property of that network.
`;
  return {
    text,
    misses: missed.length > MAX_MISSES ? missed : [],
    csv: casesCsv('swim', verdicts.map(csvRow)),
  };
}
