/** Steady streams of messages against Linux TCP and quic-go. */
import { readFileSync } from 'node:fs';
import { mean } from '../../../src/base/statistics/index.ts';
import { complete } from '../../../src/graph/generators/index.ts';
import { broadcastOf } from '../../../src/simulator/engine/events/run.fixture.ts';
import { createTimedRun } from '../../../src/simulator/engine/events/run.ts';
import flood from '../../../src/simulator/model/protocols/builtin/flood.ts';
import { nearestRank, percent, type Row, rowsOf, type Section, shown, table } from './simulate.ts';

/** The number of connections that are simulated for a lossy case. */
const CONNECTIONS = 200;
const TOLERANCE = { median: 0.06, p90: 0.25, boundary: 0.25 };
/** With flood's framing, these are the largest item that fits into a segment, and the smallest that does not. */
const BOUNDARY_BYTES = ['1433', '1434'];

/** Floods items from one node to another, and returns the mean and p99 of their times in milliseconds. */
function simulate(row: Row): { mean_ms: number; p99_ms: number } {
  const [items, interval, loss] = [row.items, row.interval_ms, row.loss].map(Number);
  const times: number[] = [];
  const receive: typeof flood.receive = (node, from, item) => {
    times.push(node.now - item * interval);
    flood.receive(node, from, item);
  };
  const configuration = broadcastOf(
    { ...flood, receive },
    {
      graph: complete(2),
      items,
      interval: 1000 * interval,
      itemBytes: Number(row.bytes),
      latency: { kind: 'constant', delay: 1000 * Number(row.delay_ms) },
      faults: { loss, outages: [], partitions: [] },
      streams: row.transport as 'tcp' | 'quic',
      streamTimeout: 900e6,
      duration: 3600e6,
    },
  );
  const runs = loss === 0 ? 1 : CONNECTIONS;
  for (let run = 1; run <= runs; run++) createTimedRun(configuration, run).advance(Infinity);
  if (times.length !== runs * items) throw new Error(`items are missing in ${describe(row)}`);
  return { mean_ms: mean(times), p99_ms: nearestRank(times, 0.99) };
}

const describe = (row: Row): string =>
  `${shown(Number(row.bytes))} B every ${shown(Number(row.interval_ms))} ms, ${row.delay_ms} ms one way, ${100 * Number(row.loss)} % loss`;

/** Simulates every case of streams.csv. */
export function compareStreams(): Section {
  const cases = rowsOf(readFileSync('e2e/simulator/real-libraries/streams.csv', 'utf8')).map(
    (row) => {
      const ours = simulate(row);
      const error = (column: keyof typeof ours) => Math.abs(ours[column] / Number(row[column]) - 1);
      return { row, ours, mean: error('mean_ms'), p99: error('p99_ms') };
    },
  );
  const misses: string[] = [];
  const byTransport = [...Map.groupBy(cases, ({ row }) => row.transport)];
  const summaries = byTransport.flatMap(([transport, some]) =>
    (['mean', 'p99'] as const).map((outcome) => {
      const errors = some.map((each) => each[outcome]);
      const [median, p90, max] = [0.5, 0.9, 1].map((share) => nearestRank(errors, share));
      if (outcome === 'mean' && !(median <= TOLERANCE.median && p90 <= TOLERANCE.p90))
        misses.push(
          `${transport}: median error ${percent(median)}, 90th percentile ${percent(p90)}`,
        );
      return [`\`${transport}\``, `${some.length}`, outcome, ...[median, p90, max].map(percent)];
    }),
  );
  const boundary = cases.filter(({ row }) => BOUNDARY_BYTES.includes(row.bytes));
  for (const { row, mean } of boundary)
    if (!(mean <= TOLERANCE.boundary)) misses.push(`${describe(row)}: error ${percent(mean)}`);
  const worst = byTransport.flatMap(([, some]) =>
    some.toSorted((a, b) => b.mean - a.mean).slice(0, 2),
  );

  const text = `## Steady streams over TCP and QUIC

One sender wrote equal messages at fixed intervals on a new connection: 200 B to 4 kB every 5 ms to 1 s, and over QUIC also 16 and
128 KiB every 3 s. The delay was 5 to 75 ms one way, and up to 5 % of the data packets were lost. A message's time runs from its
scheduled write to the arrival of its last byte. The table shows the errors of its mean (\`mean_ms\`) and its p99 (\`delivery_p99_ms\`):

${table(['`--streams`', 'cases', 'time', 'median error', '90th percentile', 'largest'], summaries)}

The error of the mean must have a median of at most ${percent(TOLERANCE.median)} and a 90th percentile of at most ${percent(TOLERANCE.p90)}. The p99 has no tolerance,
and its errors are much larger.

The next table has mean times in milliseconds. Its first two cases are the largest message that fits into one segment, and the smallest
that does not. They must be within ${percent(TOLERANCE.boundary)}. The others are the two worst cases of each transport.

${table(
  ['`--streams`', 'case', 'real', 'Gossip'],
  [...boundary, ...worst].map(({ row, ours }) => [
    `\`${row.transport}\``,
    describe(row),
    shown(Number(row.mean_ms)),
    shown(ours.mean_ms),
  ]),
)}

The largest errors are near a connection's capacity, where a small difference in the window decides whether a backlog forms. Without
pacing, the model is also up to 35 % too fast for 128 KiB over QUIC without loss.

TCP was Linux 7.3 with CUBIC and \`TCP_NODELAY\`, between network namespaces. QUIC was one stream of quic-go 0.67.0 in virtual time, with
packets of up to 1,452 bytes. Bandwidth was unlimited. Gossip floods the same items between two nodes, on ${CONNECTIONS} connections for each
lossy case. No constant is fitted, but the rules were chosen to suit these cases. One such rule is that a write comes before an
acknowledgment that arrives at the same instant.
`;
  return { text, misses };
}
