/** Plumtree on HyParView against the protocol code of iroh-gossip. */
import { readFileSync } from 'node:fs';
import { median } from '../../../src/base/statistics/index.ts';
import { casesCsv, percent, plain, rowsOf, type Section, simulate, table } from './simulate.ts';

/** The compared outcomes, with their decimals. */
const OUTCOMES = { mean_ms: 0, duplicates: 2, view_size: 2, bytes_per_s: 0, delivered: 3 };
const JUDGED = ['mean_ms', 'duplicates', 'view_size'];
const TOLERANCE = 0.04;
/** The CSV file lists one case in this many. */
export const LISTED = 4;

/** Simulates one in `every` cases of iroh.csv, with the preset `iroh` and without it. */
export function compareIroh(every = 1): Section {
  const rows = rowsOf(readFileSync('e2e/simulator/real-libraries/iroh.csv', 'utf8'));
  const cases = rows
    .filter((_, index) => index % every === 0)
    .map((row) => {
      const run = (preset: string) =>
        simulate({ preset, repetitions: row.iroh_runs }, ...row.flags.split(' '));
      return { row, iroh: run('iroh'), default: run('default') };
    });
  const misses: string[] = [];
  const summaries = Object.keys(OUTCOMES).map((outcome) => {
    const errorsOf = (preset: 'iroh' | 'default') =>
      cases.map((each) => each[preset](outcome) / Number(each.row[`iroh_${outcome}`]) - 1);
    const errors = errorsOf('iroh').map(Math.abs);
    if (JUDGED.includes(outcome) && !(median(errors) <= TOLERANCE))
      misses.push(`iroh: the median error of ${outcome} is ${percent(median(errors))}`);
    const bias = median(errorsOf('default'));
    return [
      `\`${outcome}\``,
      percent(median(errors)),
      percent(Math.max(...errors)),
      `${bias < 0 ? '-' : '+'}${percent(Math.abs(bias))}`,
    ];
  });
  const listed = cases
    .filter(({ row }) => rows.indexOf(row) % LISTED === 0)
    .flatMap(({ row, iroh }) =>
      Object.entries(OUTCOMES).map(([outcome, decimals]) => ({
        nodes: row.nodes,
        publishers: row.publishers,
        latency: row.latency,
        crash_share: row.crash_share,
        outcome,
        real: plain(Number(row[`iroh_${outcome}`]), decimals),
        gossip: plain(iroh(outcome), decimals),
      })),
    );
  const text = `## iroh-gossip

The unmodified protocol code of iroh-gossip 0.101.0 ran in a discrete-event loop, without iroh's network layer. In ${rows.length} cases, 50 or 200
nodes joined during a warm-up of 600 s, and then spread 20 items of 200 B in 70 s. In two thirds of the cases, 20 % or 50 % of the nodes
crashed at 10 s. Gossip runs \`plumtree+hyparview\` as often as the library ran: 40 times on 50 nodes, and 20 times on 200.

${table(['outcome', '`--preset iroh`: median error', 'largest error', 'default: median difference'], summaries)}

The first three outcomes must have a median error of at most ${percent(TOLERANCE)}. The cases share seeds, so their errors are not independent.
With crashes, Gossip counts fewer bytes, because a congestion window holds back messages to dead peers, whereas the measurement counts
every write. [\`iroh.csv\`](iroh.csv) lists one case in ${LISTED}, with \`--preset iroh\`.

In the measurement, a message took one latency and was never lost. A write to a crashed node failed after 10 s, and a node learned of a
closed connection after one latency. That last choice matters: if closes are never reported, the mean view of 200 nodes at 50 ms has 4.42 peers
instead of 4.61.
`;
  return { text, misses, csv: casesCsv('iroh', listed) };
}
