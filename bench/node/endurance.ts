/**
 * node bench/node/endurance.ts [MINUTES]: runs 1,000 node services with a period of 2 s in one process, by default for 10
 * minutes, and gives them news throughout. Prints their heap and their missed turns each minute. Exits with 1 if they
 * miss 2 % of their turns, if their heap grows by 10 % after the second minute, or if news stays with a minority.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { planCluster } from '../../src/apps/cli/cluster/plan.ts';
import { packLocalNodes } from '../../src/apps/cli/run/on-node-services.ts';
import { notice } from '../../src/apps/cli/terminal/print.ts';
import { childrenOf } from '../../src/hosts/executor/processes.fixture.ts';
import { createLocalNodes } from '../../src/runner/local-nodes.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const MINUTES = Number(process.argv[2] ?? 10);
const OFFERS_PER_MINUTE = 3;
const MAX_MISSED = 0.02;
const MAX_GROWTH = 0.1;

const folder = temporaryFolder();
process.env.HEAP_FOLDER = folder;
process.env.NODE_OPTIONS = `--import ${import.meta.resolve('./heap-on-signal.ts')}`;

const path = join(import.meta.dirname!, '../../examples/gnutella.yaml');
const [plan] = await planCluster([path], { algorithm: ['untold'], seed: 1 });
const packing = packLocalNodes([plan], { nodesPerHost: 1000 });
const provider = createLocalNodes(packing, { notice }, { GOSSIP_PERIOD: '2s' });
const origin = { plan, graph: plan.graphs[0], measures: { decimals: plan.graphs[0].decimals } };
const nodes = await provider.connect(origin, new AbortController().signal);
const [pid] = childrenOf(process.pid);

/** Returns the bytes that the nodes' process uses after a full collection. */
async function measureHeap(): Promise<number> {
  const file = join(folder, `${pid}`);
  rmSync(file, { force: true });
  process.kill(pid, 'SIGUSR2');
  while (!existsSync(file)) await sleep(100);
  return Number(readFileSync(file, 'utf8'));
}

/** Returns the turns since the start, and the number of nodes that hold the news. */
async function inspectAll(news: number): Promise<Record<'taken' | 'missed' | 'informed', number>> {
  const sums = { taken: 0, missed: 0, informed: 0 };
  for (const { client } of nodes) {
    const { turns, clock, value } = (await client.inspectNode({})).node!;
    sums.taken += turns!;
    sums.missed += clock!.missedTurns;
    if (value === news) sums.informed++;
  }
  return sums;
}

const percent = (share: number): string => `${(100 * share).toFixed(2)} %`;
const heaps: number[] = [];
let news = 0;
let missedShare = 0;
for (let minute = 1; minute <= MINUTES; minute++) {
  for (let offer = 0; offer < OFFERS_PER_MINUTE; offer++) {
    await nodes[0].client.offerValue({ value: --news });
    await sleep(60_000 / OFFERS_PER_MINUTE);
  }
  heaps[minute] = await measureHeap();
  const { taken, missed, informed } = await inspectAll(news);
  if (informed < nodes.length / 2) throw new Error(`only ${informed} nodes have the latest news`);
  missedShare = missed / (taken + missed);
  console.log(
    `minute ${minute}: heap ${(heaps[minute] / 2 ** 20).toFixed(1)} MiB, ${taken} turns taken, ${missed} missed, ${informed} nodes have the latest news`,
  );
}
await provider.close();
const growth = heaps[MINUTES] / heaps[2] - 1;
console.log(`missed turns: ${percent(missedShare)}; growth after minute 2: ${percent(growth)}`);
process.exitCode = missedShare < MAX_MISSED && growth < MAX_GROWTH ? 0 : 1;
