import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** Closed resources are released in the next turns of the event loop. */
const TURNS = 3;

/**
 * Collects all garbage of this process, and returns unused memory of the engine to the system. Returns the bytes that
 * objects and buffers still use.
 */
export async function collectGarbage(): Promise<number> {
  setFlagsFromString('--expose-gc');
  const collect: (how: object) => void = runInNewContext('gc');
  for (let turn = 0; turn < TURNS; turn++) {
    collect({ type: 'major', execution: 'sync', flavor: 'last-resort' });
    await setImmediate();
  }
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
