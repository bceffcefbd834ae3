import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { withClock } from '../../../base/runtime/clocks.fixture.ts';
import { seededDraw } from '../../../base/statistics/seeded-draw.fixture.ts';
import { timedTest, within } from '../../../server/within.fixture.ts';
import type { KubeClient, Lease } from '../../api/index.ts';
import { type CampaignTiming, campaign, heldLease, nextStep, releasedLease } from './election.ts';

const DATE = new Date('2026-01-02T03:04:05.678Z');
const KEY = { namespace: 'ns', name: 'l' };
const QUICK: CampaignTiming = { duration: 1000, giveUp: 60, renew: 10, poll: 5 };

test('a candidate takes a Lease that nobody holds, or that has expired', () => {
  const seen = { version: '1', at: 1000 };
  const held = heldLease({ metadata: KEY }, 'a', 15, DATE);
  assert.is(nextStep(held, 'b', seen, 1000), 15_000);
  assert.is(nextStep(held, 'b', seen, 15_999), 1);
  assert.is(nextStep(held, 'b', seen, 16_000), 'take');
  assert.is(nextStep(held, 'a', seen, 1000), 'take', 'its own: an answer was lost');
  assert.is(nextStep(releasedLease(held, DATE), 'b', seen, 1000), 'take');
  assert.is(nextStep({ metadata: KEY }, 'b', seen, 1000), 'take');
});

test('a Lease records its holder, since when, and the number of changes', () => {
  const first = heldLease({ metadata: KEY }, 'a', 15, DATE);
  assert.equal(first, {
    metadata: KEY,
    spec: {
      holderIdentity: 'a',
      leaseDurationSeconds: 15,
      acquireTime: '2026-01-02T03:04:05.678000Z',
      renewTime: '2026-01-02T03:04:05.678000Z',
      leaseTransitions: 0,
    },
  });
  const later = new Date('2026-01-02T03:04:06Z');
  const renewed = heldLease(first, 'a', 15, later);
  assert.is(renewed.spec?.acquireTime, first.spec?.acquireTime);
  assert.is(renewed.spec?.renewTime, '2026-01-02T03:04:06.000000Z');
  assert.is(renewed.spec?.leaseTransitions, 0);
  const released = releasedLease(renewed, later);
  assert.is(released.spec?.holderIdentity, '');
  assert.is(heldLease(released, 'b', 15, later).spec?.leaseTransitions, 1);
});

/** Creates a server with one Lease. `fails` decides whether a request or its response is lost. */
function leaseServer(fails: () => 'before' | 'after' | null = () => null) {
  let lease: Lease | null = null;
  let version = 0;
  const asked = async <T>(act: () => T): Promise<T> => {
    await sleep(0);
    const how = fails();
    if (how === 'before') throw new Error('not yet reached');
    const answer = structuredClone(act());
    if (how === 'after') throw new Error('no answer');
    return answer;
  };
  const write = (object: Lease) => {
    version++;
    lease = { ...object, metadata: { ...object.metadata, resourceVersion: `${version}` } };
    return lease;
  };
  const cluster = {
    get: () => asked(() => lease),
    create: (_: unknown, object: Lease) => asked(() => (lease === null ? write(object) : null)),
    update: (_: unknown, object: Lease) =>
      asked(() =>
        object.metadata?.resourceVersion === lease?.metadata?.resourceVersion
          ? write(object)
          : null,
      ),
  } as unknown as KubeClient;
  return { cluster, lease: () => lease };
}

/** Creates candidates, and records which of them lead. */
function election(server: { readonly cluster: KubeClient }, timing: Partial<CampaignTiming> = {}) {
  const leaders: string[] = [];
  const terms: string[] = [];
  const candidate = (identity: string, cluster = server.cluster) => {
    const controller = new AbortController();
    const { signal } = controller;
    const options = { cluster, ...KEY, identity, signal, timing: { ...QUICK, ...timing } };
    const ended = campaign(options, async (leading) => {
      leaders.push(identity);
      terms.push(identity);
      assert.equal(leaders, [identity], 'one leader at a time');
      if (!leading.aborted)
        await new Promise((resolve) => leading.addEventListener('abort', resolve));
      leaders.splice(leaders.indexOf(identity), 1);
    });
    const leave = () => {
      controller.abort();
      return ended;
    };
    return { leave, ended };
  };
  const leads = async (identity: string) => {
    while (!leaders.includes(identity)) await sleep(2);
  };
  return { candidate, leads, leaders, terms };
}

timedTest(
  'a leader that stops releases the Lease at once, and the next one renews it',
  async () => {
    const server = leaseServer();
    // The leader does not give up, even if this machine is busy.
    const timing = { duration: 3_600_000, giveUp: 3_000_000 };
    const { candidate, leads, leaders } = election(server, timing);
    const a = candidate('a');
    await leads('a');
    const b = candidate('b');
    await sleep(50);
    assert.equal(leaders, ['a']);
    await a.leave();
    assert.equal(leaders.includes('a'), false, 'it has ended as soon as the campaign has');
    // Without a release, this would take an hour.
    await leads('b');
    const renewed = server.lease()?.metadata?.resourceVersion;
    while (server.lease()?.metadata?.resourceVersion === renewed) await sleep(2);
    await b.leave();
    assert.is(server.lease()?.spec?.holderIdentity, '');
  },
);

/** Defines a test in which Leases only expire when it moves the clock. */
const clockTest = (title: string, body: (clock: { now: number }) => Promise<void>) =>
  test(title, () => withClock((clock) => within(title, body(clock))));

clockTest(
  'a killed leader is replaced when its Lease has expired, and not before',
  async (clock) => {
    let requests = 0;
    const server = leaseServer(() => {
      requests++;
      return null;
    });
    const before = heldLease({ metadata: KEY }, 'killed', 1, DATE);
    await server.cluster.create({} as never, before);
    const { candidate, leads, terms } = election(server);
    const b = candidate('b');
    for (const now of [0, 999]) {
      clock.now = now;
      for (const enough = requests + 3; requests < enough; ) await sleep(2);
      assert.equal(terms, [], `after ${now} ms`);
    }
    clock.now = 1000;
    await leads('b');
    assert.is(server.lease()?.spec?.leaseTransitions, 1);
    await b.leave();
  },
);

clockTest('a leader that cannot renew stops, and leads again when it can renew', async (clock) => {
  let cutOff = false;
  const server = leaseServer(() => (cutOff ? 'before' : null));
  const { candidate, leads, leaders, terms } = election(server);
  const a = candidate('a');
  await leads('a');
  cutOff = true;
  clock.now += QUICK.giveUp;
  while (leaders.length > 0) await sleep(2);
  cutOff = false;
  await leads('a');
  assert.equal(terms, ['a', 'a']);
  await a.leave();
});

clockTest('a leader stops if another process took its Lease', async () => {
  const server = leaseServer();
  const { candidate, leads, leaders } = election(server);
  const a = candidate('a');
  await leads('a');
  const stolen = async () => {
    const lease = (await server.cluster.get({} as never, KEY)) as Lease;
    return server.cluster.update({} as never, heldLease(lease, 'thief', 3600, DATE));
  };
  while ((await stolen()) === null);
  while (leaders.length > 0) await sleep(2);
  await a.leave();
  assert.is(server.lease()?.spec?.holderIdentity, 'thief', 'it is not released by another');
});

clockTest('rejects with the error of the leader, and releases the Lease', async () => {
  const server = leaseServer();
  const { signal } = new AbortController();
  const options = { ...server, ...KEY, identity: 'a', signal, timing: QUICK };
  const thrown = await campaign(options, () => Promise.reject('broken')).catch((error) => error);
  assert.is(thrown, 'broken');
  assert.is(server.lease()?.spec?.holderIdentity, '');
  await campaign(options, async () => {});
  assert.is(server.lease()?.spec?.leaseTransitions, 1, 'what ends of its own ends the campaign');
});

clockTest('there are never two leaders, however requests fail', async (clock) => {
  const draw = seededDraw(11);
  let failures = 0;
  const fails = () => {
    // Each request takes a millisecond.
    clock.now++;
    const number = draw();
    if (number >= failures) return null;
    return number < failures / 2 ? 'before' : 'after';
  };
  const server = leaseServer(fails);
  const timing = { duration: 1000, giveUp: 30, renew: 5, poll: 2 };
  const { candidate, leaders, terms } = election(server, timing);
  const candidates = ['a', 'b', 'c'].map((identity) => candidate(identity));
  for (const some of [0.3, 0.6, 0.9, 0.3]) {
    failures = some;
    for (const end = clock.now + 300; clock.now < end; ) await sleep(2);
  }
  failures = 0;
  while (leaders.length === 0) await sleep(2);
  assert.ok(terms.length > 1, `${terms}`);
  await Promise.all(candidates.map(({ leave }) => leave()));
});

test.run();
