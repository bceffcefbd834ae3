import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError } from '@connectrpc/connect';
import fc from 'fast-check';
import { LivePreparationSchema } from '../../../src/base/gen/gossip/v1/host_pb.ts';
import { parsePlainData, stringifyPlainData } from '../../../src/hosts/converters/plain-data.ts';
import { clock } from '../../../src/hosts/server/clock.ts';
import {
  FLOODED,
  liveDriverOf,
  liveFlood,
  liveRequests,
  openLive,
  prepare,
  type Step,
  until,
} from '../../../src/hosts/server/live.fixture.ts';
import { anyMessage } from './messages.ts';

const nodes = { kind: 'random', count: 2 } as const;
const time = { kind: 'exponential', mean: 20_000 } as const;
const faults = {
  loss: 0.1,
  outages: [{ nodes, first: time, down: time, up: time, forgets: true }],
  partitions: [{ nodes, from: 0, until: 10_000, isOneWay: false }],
  slow: [{ nodes, delay: 1000, from: 0, until: 10_000, drawKey: [1] }],
  join: [{ nodes, at: 1000, over: 1000, contact: 0 }],
  bursts: [{ probability: 0.5, from: 0, until: 10_000 }],
};
const start = { kind: 'source', source: 'random', count: 2 } as const;
const flood = liveFlood({ faults, start, jitter: 100, upload: 1e6, items: 3, duration: 1e6 });
const turns = { kind: 'exchanges', period: 5000, isComplete: false } as const;
/** Valid configurations that have most fields. */
const VALID = [flood, { ...flood, time: { ...flood.time!, workload: turns } }];

const odd = fc.oneof(
  fc.constantFrom(0, 1, -1, 0.5, 11, 1e6, 2 ** 32, 4e11, 2 ** 53, Infinity, Number.NaN),
  fc.constantFrom(null, undefined, true, false, 'swim', 'plumtree', 'push', [], {}),
  fc.float64Array(),
);
const step: fc.Arbitrary<Step | 'start'> = fc.oneof(
  fc.constantFrom<Step | 'start'>({ case: 'probe', value: true }, { case: undefined }, 'start'),
  fc.double().map((value) => ({ case: 'start' as const, value })),
  anyMessage(LivePreparationSchema).map((value) => ({ case: 'prepare' as const, value })),
);
const attempts = fc.record({
  valid: fc.constantFrom(...VALID),
  changes: fc.array(fc.tuple(fc.nat(), odd), { maxLength: 2 }),
  steps: fc.oneof(
    { arbitrary: fc.constant([prepare(1), 'start' as const]), weight: 3 },
    fc.array(step, { maxLength: 3 }).map((steps) => [prepare(1), ...steps]),
    fc.array(step, { minLength: 1, maxLength: 3 }),
  ),
});

/** Returns each field that holds no other, with its object. */
function leavesOf(data: Record<string, unknown>): [Record<string, unknown>, string][] {
  return Object.entries(data).flatMap(([field, value]) =>
    value instanceof Object ? leavesOf(value as typeof data) : [[data, field]],
  );
}

/**
 * Returns the actions of a runner that sends odd settings and steps to a host, and then executes a valid live run on it. The
 * host is its own and only peer. They throw if an error is not that of invalid input, or the valid run counts wrongly.
 */
export function oddRunnerOf(host: { port: number; peerAddress: string }, token: string) {
  const driver = liveDriverOf([host], token);
  const [client] = driver.clients;
  let epoch = 0;

  async function attempt(): Promise<void> {
    const [{ valid, changes, steps }] = fc.sample(attempts, { seed: ++epoch, numRuns: 1 });
    const [request] = liveRequests([host.peerAddress], valid, epoch);
    const data = parsePlainData(request.live);
    const leaves = leavesOf(data);
    for (const [place, value] of changes) {
      const [fields, field] = leaves[place % leaves.length];
      fields[field] = value;
    }
    const live = stringifyPlainData(data);
    try {
      await client.configure({ ...request, live });
      const stream = openLive(client, epoch);
      for (const one of steps) stream.send(one === 'start' ? { case: one, value: clock() } : one);
      const [error] = await Promise.all([stream.ended(), sleep(50).then(stream.end)]);
      if (error !== null) throw error;
    } catch (error) {
      const said = `${error}, after ${live} and ${JSON.stringify(steps)}`;
      assert.equal(ConnectError.from(error).code, Code.InvalidArgument, said);
    }
  }

  return async (): Promise<void> => {
    for (let count = 0; count < 10; count++) await attempt();
    await driver.configure(liveFlood(), [], ++epoch);
    const run = await driver.start();
    const status = async () => (await client.inspect({})).live!;
    await until(() => status().then(({ sent, isOver }) => isOver || sent >= FLOODED.sent));
    assert.deepEqual(await run.end(), [null]);
    const { sent, delivered } = await status();
    assert.deepEqual([sent, delivered], [FLOODED.sent, FLOODED.delivered]);
  };
}
