/** bin/gossip.js starts V8 with flags that save memory. They suit an idle node, so this undoes them as the load grows. */
import type { ServedNode } from '../../../node/index.ts';

const CHECK_INTERVAL_MS = 500;
/** The share of a core from which a process counts as busy. */
const BUSY_SHARE = 0.1;
/** The young generation of a busy process, with both its halves. With less, the objects of open calls outlive it. */
const BUSY_YOUNG_BYTES = 32 * 1024 * 1024;
/** The values and tombstones of a process from which only V8's defaults keep collections from holding calls up. */
const LARGE_STORE = 20_000;
const BUSY_FLAGS = '--turbofan --heap-growing-percent=100';
const DEFAULT_FLAGS = '--turbofan --semi-space-growth-factor=2 --heap-growing-percent=0';

/** @param nodes must have a period */
export function adaptHeap(nodes: readonly ServedNode[]): void {
  const v8 = process.getBuiltinModule('node:v8');
  let usage: NodeJS.CpuUsage | undefined;
  let factor = 1;

  function countKeys(): number {
    const counts = nodes.map(({ controller }) => controller.entries.count());
    return counts.reduce((sum, { values, tombstones }) => sum + values + tombstones, 0);
  }

  /** Returns whether it has been busy since the last call. The start does not count. */
  function isBusy(): boolean {
    const before = usage;
    usage = process.cpuUsage();
    const microseconds =
      usage.user + usage.system - (before ? before.user + before.system : Infinity);
    return microseconds / 1000 > BUSY_SHARE * CHECK_INTERVAL_MS;
  }

  /** The size cannot be set once V8 runs, but the factor by which it grows next can. */
  function findGrowthFactor(): number {
    const young = v8.getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    return Math.max(Math.floor(BUSY_YOUNG_BYTES / (young?.space_size || Infinity)), 1);
  }

  function check(): void {
    if (countKeys() >= LARGE_STORE) {
      clearInterval(timer);
      v8.setFlagsFromString(DEFAULT_FLAGS);
      return;
    }
    const next = isBusy() ? findGrowthFactor() : 1;
    if (next !== factor) v8.setFlagsFromString(`${BUSY_FLAGS} --semi-space-growth-factor=${next}`);
    factor = next;
  }

  const timer = setInterval(check, CHECK_INTERVAL_MS).unref();
}
