import { play, type Section, shown, table } from './play.ts';

/** Plays the experiments of the paper and of iroh-gossip's tests, and compares. */
export function comparePlumtree(): Section {
  const misses: string[] = [];
  function row(what: string, theirs: string, ours: string, isMet: boolean): string[] {
    if (!isMet) misses.push(`${what}: ${ours}, against ${theirs}`);
    return [what, theirs, isMet ? ours : `**${ours}**`];
  }

  const nodes = 10_000;
  const large = { nodes, peers: 5, source: 0, latency: '50ms', items: 5, repetitions: 5 };
  const flood = play({ ...large, protocol: 'flood' });
  const tree = play({ ...large, protocol: 'plumtree' });
  const uneven = play({ ...large, protocol: 'plumtree', latency: '10ms..100ms' });
  const flooded = Math.round(flood('delivered') * (nodes - 1) + flood('duplicates') * nodes);
  const pushed = Math.round(tree('delivered') * (nodes - 1) + tree('later_duplicates') * nodes);
  const hops = tree('max_hops');
  const paper = [
    row(
      'copies of an item with flooding',
      '39,984',
      shown(flooded),
      flooded === 5 * nodes - (nodes - 1),
    ),
    row(
      'copies with Plumtree, once its tree stands',
      '9,999',
      shown(pushed),
      Math.abs(pushed / 9999 - 1) <= 0.01,
    ),
    row('hops of the last delivery', '8 to 10', shown(hops, 1), hops >= 8 && hops <= 10),
  ];

  const small = {
    nodes: 100,
    peers: 5,
    protocol: 'plumtree',
    latency: '10ms..100ms',
    repetitions: 30,
  };
  const iroh = (
    [
      ['one sender', 0, 0.2, 15],
      ['changing senders', 'random', 1, 18],
    ] as const
  ).flatMap(([senders, source, mostRedundancy, mostHops]) => {
    const ours = play({ ...small, source });
    const redundancy = (ours('duplicates') * 100) / 99;
    return [
      row(
        `${senders}: delivered`,
        'all',
        `${shown(100 * ours('delivered'))} %`,
        ours('delivered') === 1,
      ),
      row(
        `${senders}: redundancy`,
        `under ${mostRedundancy}`,
        shown(redundancy, 2),
        redundancy < mostRedundancy,
      ),
      row(
        `${senders}: hops of the last delivery`,
        `under ${mostHops}`,
        shown(ours('max_hops'), 1),
        ours('max_hops') < mostHops,
      ),
    ];
  });

  const text = `## Plumtree

No library was measured for Plumtree. Gossip follows the source of iroh-gossip 0.101.0, and is compared with published numbers.
These come from an overlay that HyParView builds, with up to 5 neighbors per node. Gossip uses a random graph with exactly 5.

Leitão, Pereira and Rodrigues ("Epidemic Broadcast Trees", 2007) simulate 10,000 nodes with one sender. Gossip plays 5 runs of 5
items:

${table(['', 'the paper', 'Gossip'], paper)}

Flooding must send exactly 2m - (n - 1) copies on a graph with n nodes and m edges, and Plumtree be within 1 % of the paper. The
paper simulates in cycles, where all hops take equally long, so these runs have one latency of 50 ms. With \`10ms..100ms\`, the tree
follows the fastest paths instead of the shortest, and the last delivery takes ${shown(uneven('max_hops'), 1)} hops.

The tests of iroh-gossip assert bounds for 100 nodes and latencies of 10 to 100 ms. Gossip's numbers are means of 30 runs of 20
items, with the first, which floods. Redundancy is the number of duplicates for each delivery.

${table(['', 'iroh-gossip asserts', 'Gossip'], iroh)}

iroh-gossip counts the sender's neighbors as hop 0, and Gossip as hop 1.

Not compared: times, bytes (their sizes are derived from iroh's types), loss, and crashes. After a crash, HyParView would find
new neighbors; here the graph stays as it is.
`;
  return { text, misses };
}
