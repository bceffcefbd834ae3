/** A million short-lived keys on three members, while a fourth is away. */
import { once } from 'node:events';
import { join } from 'node:path';
import { findFreePorts } from '../../../src/server/free-port.fixture.ts';
import { until } from '../../../testing/until.ts';
import { checkLimit } from '../figures.ts';
import { type Program, startProgram } from '../program.ts';
import type { State } from './churner.ts';

const KEYS = 1_000_000;
const ALIVE = 1000;
/** The members take turns to write so many. */
const SHARE = 50_000;
const MAX_HEAP_MB = 64;

export async function measureChurn(folder: string): Promise<void> {
  const ports = await findFreePorts(4);
  const script = join(import.meta.dirname!, 'churner.ts');
  const start = (index: number) =>
    startProgram([process.execPath, script, `m${index}`, `${ports[index]}`, `${ports[0]}`, folder]);
  const members = [0, 1, 2, 3].map(start);

  /** Waits until the members have exactly the latest keys before a number. */
  async function untilAllHave(end: number, programs: Program[]): Promise<void> {
    const keys = Array.from({ length: ALIVE }, (_, index) => `job/${end - 1 - index}`)
      .sort()
      .join();
    for (const { ask } of programs)
      await until(
        'all have the same keys',
        async () => (await ask<State>('')).keys.join() === keys,
      );
  }

  try {
    await members[0].ask(`churn 0 ${ALIVE} ${ALIVE}`);
    await untilAllHave(ALIVE, members);
    const away = members.pop()!;
    away.child.kill('SIGKILL');
    await once(away.child, 'close');
    const begin = performance.now();
    for (let first = ALIVE; first < ALIVE + KEYS; first += SHARE) {
      await members[Math.floor(first / SHARE) % 3].ask(`churn ${first} ${first + SHARE} ${ALIVE}`);
      await untilAllHave(first + SHARE, members);
    }
    const written = performance.now();
    members.push(start(3));
    await untilAllHave(ALIVE + KEYS, members);
    const caughtUp = performance.now();
    // A put still succeeds, and reaches all.
    await members[0].ask(`churn ${ALIVE + KEYS} ${ALIVE + KEYS + 100} ${ALIVE}`);
    await untilAllHave(ALIVE + KEYS + 100, members);
    const seconds = (from: number, to: number) => ((to - from) / 1000).toFixed(1);
    console.log(
      `a million puts and deletes took ${seconds(begin, written)} s, and the absent member had the same keys ${seconds(written, caughtUp)} s after its start`,
    );
    for (const [index, { ask }] of members.entries()) {
      const { heap, cpuMs } = await ask<State>('weigh');
      checkLimit(
        `heap of member ${index} after ${seconds(0, cpuMs)} s of CPU, MB`,
        heap / 1e6,
        MAX_HEAP_MB,
      );
    }
  } finally {
    for (const { child } of members) child.kill('SIGKILL');
  }
}
