import { readFileSync } from 'node:fs';
import { median } from '../../../src/base/statistics/index.ts';
import {
  casesCsv,
  plain,
  type Row,
  rowsOf,
  type Section,
  shown,
  simulate,
  table,
} from './simulate.ts';

const FOLDER = 'e2e/simulator/real-libraries';
const RUNS = 30;
/** The compared columns, with their decimals and their tolerances in percent: in general, and with d = 3. */
const COLUMNS: Record<string, { decimals: number; tolerance: number; small: number }> = {
  mean_ms: { decimals: 0, tolerance: 8, small: 20 },
  p90_ms: { decimals: 0, tolerance: 8, small: 20 },
  duplicates: { decimals: 2, tolerance: 7, small: 12 },
  bytes_per_item: { decimals: 0, tolerance: 4, small: 4 },
  mesh_degree: { decimals: 2, tolerance: 4, small: 4 },
};
const LARGE_TOLERANCE = 25;
/** The library missed none in its few runs, which does not rule out a rare miss. */
const MIN_DELIVERED = 0.9999;

function runRow(row: Row) {
  const parameters = {
    d: row.d,
    dLow: row.d_low,
    dHigh: row.d_high,
    dOut: row.d_out,
    windows: row.windows,
    heartbeat: `${row.heartbeat_ms}ms`,
    validate: `${row.validate_ms}ms`,
    floodPublish: row.flood_publish === '1',
    idontwant: row.idontwant === '1',
  };
  const flags = {
    protocol: row.protocol,
    columns: '1,2',
    latency: 'edges',
    repetitions: RUNS,
    items: row.items,
    'item-size': `${row.item_bytes}B`,
    ...(row.protocol === 'gossipsub' && {
      parameter: Object.entries(parameters).map((pair) => pair.join('=')),
    }),
    streams: row.transport === 'quic' ? 'quic' : 'reliable',
    ...(row.upload_mbit !== '0' && { upload: `${row.upload_mbit}Mbit` }),
    ...(row.failure === 'silent' && {
      crash: `${row.fail_share}@0s`,
      'stream-timeout': row.transport === 'quic' ? '30s' : '1h',
    }),
  };
  return simulate(flags, `${FOLDER}/${row.graph}`);
}

/** Returns the tolerance of a cell in percent; null for an indication. */
function toleranceOf(row: Row, column: string): number | null {
  if (row.item_bytes === '131072') return LARGE_TOLERANCE;
  if (row.meshes === '1') return null;
  return COLUMNS[column][row.d === '3' ? 'small' : 'tolerance'];
}

function nameOf(row: Row): string {
  const bytes = Number(row.item_bytes);
  return [
    row.protocol === 'flood' ? 'flood' : `d = ${row.d}`,
    row.flood_publish === '1' && 'flood publish',
    bytes >= 1024 && `${bytes / 1024} KiB`,
    row.upload_mbit !== '0' && `${row.upload_mbit} Mbit/s`,
    row.validate_ms !== '0' && `validation ${row.validate_ms} ms`,
    row.idontwant === '0' && 'no IDONTWANT',
    row.failure === 'silent' && `${100 * Number(row.fail_share)} % silent`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Simulates one in `stride` of the measured cases, and compares. */
export function compareGossipsub(stride = 1): Section {
  const misses: string[] = [];
  const listed: Row[] = [];
  const all = rowsOf(readFileSync(`${FOLDER}/gossipsub.csv`, 'utf8'));
  const chosen = all.filter((_, index) => index % stride === 0);
  const compared = chosen.map((row) => {
    const ours = runRow(row);
    const name = `${row.transport}, ${row.graph}, ${nameOf(row)}`;
    if (!(ours('delivered') >= MIN_DELIVERED))
      misses.push(`${name}: delivered is ${ours('delivered')}`);
    const errors: Record<string, number> = {};
    for (const [outcome, { decimals }] of Object.entries(COLUMNS)) {
      if (outcome === 'mesh_degree' && row.protocol === 'flood') continue;
      const error = 100 * (ours(outcome) / Number(row[outcome]) - 1);
      errors[outcome] = Math.abs(error);
      const [real, gossip] = [Number(row[outcome]), ours(outcome)].map((value) =>
        plain(value, decimals),
      );
      const difference_percent = plain(errors[outcome] < 0.05 ? 0 : error, 1);
      const given = { transport: row.transport, graph: row.graph, case: nameOf(row) };
      listed.push({ ...given, outcome, real, gossip, difference_percent });
      const tolerance = toleranceOf(row, outcome);
      if (tolerance !== null && !(errors[outcome] <= tolerance))
        misses.push(`${name}: ${outcome} is ${gossip}, not within ${tolerance} % of ${real}`);
    }
    return { row, errors, delivered: ours('delivered') };
  });

  const largest = (cases: typeof compared, column: string) =>
    `${shown(Math.max(...cases.flatMap(({ errors }) => errors[column] ?? [])), 1)} %`;
  const repeated = compared.filter(({ row }) => row.meshes !== '1');
  const summary = Object.entries(COLUMNS).map(([column, { tolerance, small }]) => {
    const middle = median(repeated.flatMap(({ errors }) => errors[column] ?? []));
    const allowed = `${tolerance} %${small === tolerance ? '' : `; ${small} % with d = 3`}`;
    return [`\`${column}\``, `${shown(middle, 1)} %`, largest(repeated, column), allowed];
  });
  const quic = ['200', '131072'].map((bytes) =>
    compared.filter(({ row }) => row.transport === 'quic' && row.item_bytes === bytes),
  );
  const quicSummary = Object.keys(COLUMNS).map((column) => [
    `\`${column}\``,
    ...quic.map((cases) => largest(cases, column)),
  ]);
  const least = Math.min(...compared.map(({ delivered }) => delivered));

  const text = `## Gossipsub and flooding

The table shows how far Gossip is from go-libp2p-pubsub 0.19.0, over the ${repeated.length} cases that were measured three times:

${table(['outcome', 'median difference', 'largest difference', 'tolerance'], summary)}

The library delivered every item to every surviving node. ${least === 1 ? 'So does Gossip' : `In the worst case here, Gossip misses ${(100 * (1 - least)).toPrecision(1)} %`}.

### Method

The unmodified library ran under virtual time on a random graph of 100 nodes with 20 neighbors each: one topic, ids of 20 bytes,
no signatures, no scoring. Meshes formed for 90 s. Then random surviving nodes published 20 items of 200 B or 2 KiB, 3 s apart, and the run
ended 10 s after the last interval.

Gossip simulates each case ${RUNS} times through \`gossip run\`, on the same graph with the same latencies. The sources, the silent
nodes, and which end of a connection dialed are drawn again for each run. The library's mean is that of three runs, so a part of
each difference is due to chance.

[\`gossipsub.csv\`](gossipsub.csv) has the outcomes of each case.

| in that file | meaning |
|---|---|
| \`rr20-n100-const.txt\` | the graph with 50 ms on each edge |
| \`rr20-n100-var.txt\` | the graph with 10 to 150 ms by edge |
| d = 6 | the defaults |
| d = 8 | \`--preset ethereum\` |
| d = 3 | \`d=3\`, \`dLow=2\`, \`dHigh=4\`, \`dOut=0\` |
| 30 % silent | \`--crash 0.3@0s\`: these nodes neither send nor receive after the warm-up |

The ideal transport, \`pipe\`, delivers each frame after exactly one latency, and never gives up on a silent
peer. So its cases use \`--streams reliable\`, and with silent nodes \`--stream-timeout 1h\`, which is longer than the run. With the default of 30 s,
nodes would replace their silent peers.

### Over QUIC, 10 to 150 ms by edge

Here the library used real QUIC on a simulated network, and Gossip \`--streams quic\`. Each case was measured once. The two cases with
128 KiB have 5 items, and a tolerance of ${LARGE_TOLERANCE} %. The two with 200 B have no tolerance, and are only indications: their single runs
were faster even than the library's own means on the ideal transport.

Nodes give up on a silent peer after 30 s, the idle timeout of quic-go. Gossip measures \`mesh_degree\` at the end of a run, so it does not
count these peers.

${table(['outcome', 'largest difference, 200 B at 1,000 Mbit/s', 'largest difference, 128 KiB at 20 Mbit/s'], quicSummary)}
`;
  return { text, misses, csv: casesCsv('gossipsub', listed) };
}
