/** The model of streams against Linux TCP. */

import { readFileSync } from 'node:fs';
import { mean, median } from '../../../src/base/statistics/index.ts';
import { graphFromEdges } from '../../../src/graph/index.ts';
import { broadcastOf } from '../../../src/simulator/engine/events/run.fixture.ts';
import { createTimedRun } from '../../../src/simulator/engine/events/run.ts';
import {
  casesCsv,
  nearestRank,
  percent,
  plain,
  type Row,
  rowsOf,
  type Section,
  shown,
  table,
} from './simulate.ts';

/** Each connection carries this many messages. The first ones are left out, since young connections are faster under loss. */
const MESSAGES = 13;
const SKIPPED = 3;
/** The number of connections that are simulated for a lossy case. */
const CONNECTIONS = 400;
/** The columns that tell the cases apart. */
const CASE = ['bytes', 'receivers', 'delay_ms', 'rate_mbit', 'loss', 'slow_start_after_idle'];
const TOLERANCE = {
  median: 0.06,
  p90: 0.25,
  lossless: 0.2,
  unlimitedMs: 15,
  lossy: 0.3,
  standardErrors: 3,
  misses: 2,
};

/** Returns the mean time of a measured case, in milliseconds. */
function simulate(row: Row, streams: string): number {
  const receivers = Number(row.receivers);
  const loss = Number(row.loss);
  const leaves = Uint32Array.from({ length: receivers }, (_, leaf) => leaf + 1);
  const times: number[] = [];
  // The sender of the measurement knew at once when all had a message, so the nodes share this list.
  let arrivals: number[] = [];
  const write = (node, message: number) => {
    arrivals = [];
    for (const peer of leaves) node.send(peer, [message, node.now], Number(row.bytes));
    if (message + 1 < MESSAGES) node.setTimer(Number(row.idle_ms), message + 1);
  };
  const sender = {
    publish: write,
    receive(node, _, [message, sent]) {
      arrivals.push(node.now);
      if (message >= SKIPPED) times.push(node.now - sent);
    },
    timeout(node, message: number) {
      const idleSince = arrivals.length < receivers ? node.now : arrivals.at(-1)!;
      const rest = idleSince + Number(row.idle_ms) - node.now;
      if (rest > 0.001) node.setTimer(rest, message);
      else write(node, message);
    },
  };
  const configuration = broadcastOf(sender, {
    graph: graphFromEdges(receivers + 1, new Uint32Array(receivers), leaves),
    latency: { kind: 'constant', delay: 1000 * Number(row.delay_ms) },
    upload: row.rate_mbit === 'unlimited' ? null : 1e6 * Number(row.rate_mbit),
    faults: { loss, outages: [], partitions: [] },
    streams,
    streamTimeout: 900e6,
    duration: 7200e6,
  });
  const runs = loss === 0 ? 1 : CONNECTIONS / receivers;
  for (let run = 1; run <= runs; run++) createTimedRun(configuration, run).advance(Infinity);
  return mean(times);
}

const isExempt = (row: Row): boolean => row.receivers !== '1' && row.slow_start_after_idle === '0';

function isWithinTolerance(row: Row, ours: number): boolean {
  const real = Number(row.mean_ms);
  const allowed =
    row.loss === '0'
      ? Math.max(
          TOLERANCE.lossless * real,
          row.rate_mbit === 'unlimited' ? TOLERANCE.unlimitedMs : 0,
        )
      : Math.max(TOLERANCE.lossy * real, TOLERANCE.standardErrors * Number(row.se_ms));
  return Math.abs(ours - real) <= allowed;
}

const sizeText = ({ bytes }: Row): string => `${shown(Number(bytes) / 1024)} KiB`;

/** Simulates every case of tcp.csv, with a window and without. */
export function compareTcp(): Section {
  const cases = rowsOf(readFileSync('e2e/simulator/real-libraries/tcp.csv', 'utf8')).map((row) => ({
    row,
    real: Number(row.mean_ms),
    ours: simulate(row, row.slow_start_after_idle === '1' ? 'tcp' : 'tcp-no-idle-restart'),
    whole: simulate(row, 'retransmitted'),
  }));
  const [ours, whole] = (['ours', 'whole'] as const).map((model) => {
    const errors = cases.map((each) => Math.abs(each[model] / each.real - 1));
    const missed = cases.filter(
      (each) => !isExempt(each.row) && !isWithinTolerance(each.row, each[model]),
    );
    return { median: median(errors), p90: nearestRank(errors, 0.9), missed };
  });
  const missed = ours.missed.map(
    ({ row, real, ours }) =>
      `${sizeText(row)} at ${row.delay_ms} ms, ${row.rate_mbit} Mbit/s and ${100 * Number(row.loss)} % loss took ${shown(real)} ms, and ${shown(ours)} ms here`,
  );
  const misses = [
    ours.median > TOLERANCE.median && `TCP: the median error is ${percent(ours.median)}`,
    ours.p90 > TOLERANCE.p90 && `TCP: the 90th percentile of the errors is ${percent(ours.p90)}`,
    missed.length > TOLERANCE.misses && `TCP: ${missed.join('; ')}`,
  ].filter((text) => text !== false);
  const exempt = cases.filter(({ row }) => isExempt(row)).map(({ ours, real }) => ours / real - 1);
  const listed = cases.map(({ row, real, ours, whole }) => ({
    ...Object.fromEntries(CASE.map((column) => [column, row[column]])),
    real: plain(real),
    gossip: plain(ours),
    gossip_retransmitted: plain(whole),
  }));

  const text = `## Streams and Linux TCP

A sender wrote single messages to one or more receivers over Linux TCP. The table shows how far Gossip's mean time per message is from
the measured one, over ${cases.length} measured cases:

${table(
  ['`--streams`', 'median', '90th percentile', 'cases beyond their own tolerance'],
  [
    [
      '`tcp`, or `tcp-no-idle-restart` where Linux did not restart after idle',
      percent(ours.median),
      percent(ours.p90),
      `${missed.length}`,
    ],
    ['`retransmitted`', percent(whole.median), percent(whole.p90), `${whole.missed.length}`],
    ['tolerance', percent(TOLERANCE.median), percent(TOLERANCE.p90), `${TOLERANCE.misses}`],
  ],
)}

A lossless case may be off by ${percent(TOLERANCE.lossless)}, or by ${TOLERANCE.unlimitedMs} ms at an unlimited rate; a lossy one by ${percent(TOLERANCE.lossy)}, or by ${TOLERANCE.standardErrors} standard errors. These limits were
set after the measurements.${missed.length > 0 ? ` Beyond them: ${missed.join('; ')}.` : ''}

The ${exempt.length} cases with several receivers and no restart after idle have no tolerance of their own. Their errors range from ${percent(Math.min(...exempt))} to +${percent(Math.max(...exempt))}:
the real uplink was one queue of 1,000 packets, which large windows fill in bursts and can overflow.

[\`tcp.csv\`](tcp.csv) has the mean time of each case in milliseconds, also with \`--streams retransmitted\`.

Linux 7.3 ran CUBIC with \`TCP_NODELAY\` and default buffers between network namespaces, whose link delayed packets and lost them
independently in both directions. A connection carried ${MESSAGES} messages, each 3 s after the last had arrived everywhere, and the first
${SKIPPED} are left out. Gossip repeats that history on ${CONNECTIONS} connections for each lossy case. All constants are those of the RFCs and of
Linux, but the way in which the window is rounded after a loss was chosen to suit these cases.
`;
  return { text, misses, csv: casesCsv('tcp', listed) };
}
