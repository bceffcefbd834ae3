import type { ServedNode } from '../../../node/index.ts';

/** The values and tombstones of a process from which the collections of a small heap hold calls up. */
const LARGE_STORE = 20_000;
const CHECK_INTERVAL_MS = 1000;

/** Undoes the flags with which bin/gossip.js saves memory, once the nodes hold many keys. They must have a period. */
export function growHeapWithStore(nodes: readonly ServedNode[]): void {
  const timer = setInterval(() => {
    const counts = nodes.map(({ controller }) => controller.entries.count());
    const keys = counts.reduce((sum, { values, tombstones }) => sum + values + tombstones, 0);
    if (keys < LARGE_STORE) return;
    clearInterval(timer);
    process
      .getBuiltinModule('node:v8')
      .setFlagsFromString('--semi-space-growth-factor=2 --heap-growing-percent=0 --turbofan');
  }, CHECK_INTERVAL_MS).unref();
}
