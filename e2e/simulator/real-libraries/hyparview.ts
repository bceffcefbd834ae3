import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rowsOf, type Section, shown, simulate, table } from './simulate.ts';

const NODES = 10_000;
const LARGE = { nodes: NODES, latency: '50ms', repetitions: 1 };

/** Returns a row of a table, and notes a miss. */
type Judge = (what: string, theirs: string, ours: string, isMet: boolean) => string[];

/** Runs the experiments of the two papers and of iroh-gossip's tests, and compares. */
export function compareHyparview(experiments = [overlay, failure, iroh]): Section {
  const misses: string[] = [];
  const judge: Judge = (what, theirs, ours, isMet) => {
    if (!isMet) misses.push(`${what}: ${ours}, against ${theirs}`);
    return [what, theirs, isMet ? ours : `**${ours}**`];
  };
  const text = `## HyParView and Plumtree

Without a preset, Gossip follows the papers of these two protocols, and iroh-gossip where the papers leave details open. Here it is
compared with published numbers.

${experiments.map((experiment) => experiment(judge)).join('\n\n')}
`;
  return { text, misses };
}

/** Floods, and returns the outcomes and the measures of the overlay by name. */
function floodAndMeasure(flags: object) {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-overlay-'));
  try {
    const file = join(folder, 'overlay.adjlist');
    const flood = simulate({ ...flags, protocol: 'hyparview', overlay: file });
    const wanted = ['--only', 'transitivity,averagePathLength', '--exact', '--format', 'csv'];
    const command = ['bin/gossip.js', 'measure', file, ...wanted];
    const csv = execFileSync(process.execPath, command, { encoding: 'utf8', stdio: 'pipe' });
    const measures = rowsOf(csv).map(({ measure, value }) => [measure, Number(value)]);
    return { flood, ...Object.fromEntries(measures) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function overlay(judge: Judge): string {
  const flags = { ...LARGE, source: 0, items: 5, duration: '25s' };
  const { flood, transitivity, averagePathLength } = floodAndMeasure(flags);
  const hasty = floodAndMeasure({ ...flags, 'warm-up': '60s' });
  const tree = simulate({ ...flags, protocol: 'plumtree+hyparview' });
  const uneven = simulate({ ...flags, protocol: 'plumtree+hyparview', latency: '10ms..100ms' });
  const copies = (run: typeof tree, duplicates: string) =>
    run('delivered') * (NODES - 1) + run(duplicates) * NODES;
  const near = (what: string, theirs: number, ours: number, percent: number, decimals = 0) => [
    ...judge(
      what,
      shown(theirs, decimals),
      shown(ours, decimals),
      Math.abs(ours / theirs - 1) <= percent / 100,
    ),
    `within ${percent} %`,
  ];
  const hops = tree('max_hops');
  const rows = [
    near('copies of an item with flooding', 39_984, copies(flood, 'duplicates'), 1),
    near('copies with Plumtree, once its tree stands', 9999, copies(tree, 'later_duplicates'), 1),
    near('mean distance in the overlay', 6.39, averagePathLength, 3, 2),
    [...judge('clustering', '0.0009', shown(transitivity, 4), transitivity < 0.002), 'below 0.002'],
    [
      ...judge('hops of the last delivery', '8 to 10', shown(hops, 1), hops >= 8 && hops <= 10),
      'the same',
    ],
  ];
  return `### The overlay of 10,000 nodes

Leitão, Pereira and Rodrigues ("HyParView" and "Epidemic Broadcast Trees", both 2007) simulate 10,000 nodes with active views of 5
and passive views of 30. Gossip simulates one run of 5 items from one sender, with the default parameters and warm-up, and gives its
\`--overlay\` to \`gossip measure\`. Its clustering is the measure \`transitivity\`.

${table(['', 'the papers', 'Gossip', 'must be'], rows)}

The papers simulate in cycles, where all hops take equally long, so these runs have one latency of 50 ms. With \`10ms..100ms\`, the
tree follows the fastest paths instead of the shortest, and the last delivery takes ${shown(uneven('max_hops'), 1)} hops.

These numbers need a settled overlay, and the default warm-up of 600 s was chosen to be long enough for one. In a warm-up of
60 s, joins overlap and views have no time to fill: clustering is ${shown(hasty.transitivity, 4)}, and flooding
sends ${shown(copies(hasty.flood, 'duplicates'))} copies.`;
}

function failure(judge: Judge): string {
  const runWith = (flags: object) =>
    simulate({ ...LARGE, protocol: 'hyparview', crash: '0.95@0s', items: 1000, ...flags });
  const percent = (share: number) => `${shown(100 * share, 1)} %`;
  const usual = runWith({});
  const reach = usual('delivered');
  const [, , judged] = judge('reach after 95 % fail', '85 %', percent(reach), reach >= 0.85);
  const others = Object.entries({
    '`--item-interval 1s`': { 'item-interval': '1s' },
    '`--stream-timeout 60s`': { 'stream-timeout': '60s' },
    '`--items 20`, the default': { items: 20 },
  }).map(([what, flags]) => {
    const run = runWith(flags);
    return [what, percent(run('delivered')), percent(run('largest_part'))];
  });
  const first = [
    'the defaults: an item every 3 s, `--stream-timeout 10s`',
    judged,
    percent(usual('largest_part')),
  ];
  return `### After 95 % of the nodes fail

In the paper, the next 1,000 flooded items reach about 90 % of the other nodes on average. Gossip must reach 85 % with its defaults:
\`--nodes 10000 --protocol hyparview --crash 0.95@0s --items 1000\`. Each row is one run.

${table(['settings', '`delivered`', '`largest_part` at the end'], [first, ...others])}

The share delivered thus depends on how long the repair takes, compared with how long items are published. The paper counts cycles
instead of time. In Gossip, a crashed node is silent. A survivor that gets no item finds its dead neighbors only by its shuffles,
one each minute, so the repair takes some minutes.
The nodes that are missing at the end are in [islands](../../../../docs/guides/failure-detection.md#hyparview).`;
}

/** Runs the experiment of iroh-gossip's tests, and returns its part of the page. */
export function iroh(judge: Judge): string {
  const small = { nodes: 100, latency: '10ms..100ms', items: 30, repetitions: 30 };
  const rows = (
    [
      ['one sender', 0, 0.2, 15],
      ['changing senders', 'random', 1, 18],
    ] as const
  ).flatMap(([senders, source, mostRedundancy, mostHops]) => {
    const ours = simulate({ ...small, protocol: 'plumtree+hyparview', source });
    const delivered = ours('delivered');
    const hops = ours('max_hops');
    const redundancy = (ours('duplicates') * 100) / 99;
    return [
      judge(`${senders}: delivered`, 'all', `${shown(100 * delivered)} %`, delivered === 1),
      judge(
        `${senders}: redundancy`,
        `under ${mostRedundancy}`,
        shown(redundancy, 2),
        redundancy < mostRedundancy,
      ),
      judge(
        `${senders}: hops of the last delivery`,
        `under ${mostHops}`,
        shown(hops, 1),
        hops < mostHops,
      ),
    ];
  });
  return `### The bounds of iroh-gossip

The tests of iroh-gossip assert bounds for Plumtree on HyParView, with 100 nodes, latencies of 10 to 100 ms, and 30 items. Gossip's
numbers are means of 30 runs of \`plumtree+hyparview\`, with the first item, which floods. Redundancy is the number of duplicates for
each delivery.

${table(['', 'iroh-gossip asserts', 'Gossip'], rows)}

iroh-gossip counts the sender's neighbors as hop 0, and Gossip as hop 1.`;
}
