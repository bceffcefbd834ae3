// node e2e/server/fuzz/run.ts [--inputs N] [--seed N] [--seconds N] [--only NAME]: sends N random or hostile inputs to each
// real server, and attacks it for N seconds in each way, while its owner uses it. Exits with 1, and prints the seed and
// the last inputs as hex, if a server exits, uses too much memory, stops answering health checks, or serves its owner
// differently than without the attack, or if a node does not start from what it has saved. The same seed sends the same
// inputs.
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect, parseArgs } from 'node:util';
import fc from 'fast-check';
import { send } from './send.ts';
import { type Input, TARGETS, type Target } from './servers.ts';
import { besiege, SIEGES } from './sieges.ts';
import { watch } from './watch.ts';

const AT_ONCE = 32;
/** Number of inputs per batch. */
const SOME = 500;
const MAX_MEGABYTES = 512;

const { values: flags } = parseArgs({
  options: {
    inputs: { type: 'string', default: '20000' },
    seed: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '10' },
    only: { type: 'string', default: '' },
  },
});
const count = Number(flags.inputs);
const seed = Number(flags.seed);

for (const [name, start] of Object.entries(TARGETS)) {
  const inHand = new Set<Input>();
  await check(`${name}, ${count} inputs of seed ${seed}`, start, async (target, over) => {
    const all = drawn(target.inputs);
    const sendAll = async () => {
      for (const input of all) {
        if (over.aborted) return;
        inHand.add(input);
        await send(input.port, input.bytes);
        inHand.delete(input);
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, sendAll));
    await target.untilReplies?.(count, over);
  });
  for (const { port, bytes } of inHand) {
    console.log(`to port ${port}: ${Buffer.from(bytes).toString('hex')}`);
  }
  if (Number(flags.seconds) === 0) continue;
  for (const [siege, act] of Object.entries(SIEGES)) {
    await check(`${name}, attacked with ${siege}`, start, async ({ port }, over) => {
      const ended = new AbortController();
      const besieged = besiege(port, act, AbortSignal.any([over, ended.signal]));
      await sleep(Number(flags.seconds) * 1000, undefined, { signal: over }).catch(() => {});
      ended.abort();
      await besieged;
    });
  }
}

/** Starts a server, attacks it while its owner runs, and returns the problems. */
async function check(
  what: string,
  start: (seed: number) => Promise<Target>,
  attack: (target: Target, over: AbortSignal) => Promise<void>,
): Promise<void> {
  if (!what.includes(flags.only)) return;
  const target = await start(seed);
  const over = new AbortController();
  const begin = performance.now();
  let simulated = 0;
  const simulate = async () => {
    do {
      await target.run();
      simulated++;
    } while (!over.signal.aborted);
  };
  try {
    // The first call loads code, so it is not measured.
    await target.run();
    const [{ megabytes, silence }] = await Promise.all([
      watch({ pid: target.pid, port: target.port }, over.signal),
      simulate(),
      attack(target, over.signal).finally(() => over.abort()),
    ]);
    const seconds = ((performance.now() - begin) / 1000).toFixed(1);
    const figures = `${megabytes.toFixed(0)} MB and ${silence} ms of silence at most`;
    console.log(`${what}: ${seconds} s, ${simulated} times played meanwhile; ${figures}`);
    if (megabytes > MAX_MEGABYTES) throw new Error(`over ${MAX_MEGABYTES} MB`);
    await target.restart?.();
  } catch (error) {
    process.exitCode = 1;
    console.log(`FAIL ${what}: ${inspect(error)}`);
  } finally {
    over.abort();
    await target.stop();
  }
}

function* drawn(inputs: fc.Arbitrary<Input>): Generator<Input> {
  for (let sent = 0; sent < count; sent += SOME) {
    yield* fc.sample(inputs, { seed: seed * 1e6 + sent, numRuns: Math.min(SOME, count - sent) });
  }
}
