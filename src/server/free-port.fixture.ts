import { claimPorts } from './port-claim.ts';

/** Fewer ports than this would waste most of a claim. */
const MIN_CLAIM = 30;
const unused: number[] = [];

/** For tests: returns free ports of 127.0.0.1, which stay claimed until the process ends. */
export async function findFreePorts(count: number): Promise<number[]> {
  while (unused.length < count) {
    const { ports } = await claimPorts(Math.max(MIN_CLAIM, count));
    unused.push(...ports);
  }
  return unused.splice(0, count);
}

/** For tests: returns a free port of 127.0.0.1. */
export async function freePort(): Promise<number> {
  return (await findFreePorts(1))[0];
}
