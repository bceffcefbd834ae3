import { once } from 'node:events';
import { connect } from 'node:http2';
import { PassThrough } from 'node:stream';
import { create } from '@bufbuild/protobuf';
import { Code, ConnectError, createClient, createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { slow } from '../../base/slow.fixture.ts';
import { graphFromEdges } from '../../graph/index.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { encodeEnvelope } from '../converters/envelope.ts';
import { writeHello, writeMessage } from '../transport/frames.ts';
import { bytesOf, callAsStranger, listenAsStranger } from '../transport/stranger.fixture.ts';
import { type CreateTcp, tcpTest } from '../transport/tcp.fixture.ts';
import { clock } from './clock.ts';
import { clientOf, driverOf, settings, withHosts } from './host.fixture.ts';
import { hostService } from './host-service.ts';
import {
  FLOODED,
  liveDriverOf,
  liveFlood,
  liveRequests,
  openLive,
  prepare,
  RUN_ID,
  SECRET,
  type Step,
  until,
} from './live.fixture.ts';
import { createLiveHost } from './live-host.ts';
import { createSimulationHost } from './simulation-host.ts';

function assertError(error: unknown, code: Code, message: RegExp): void {
  assert.match(ConnectError.from(error).rawMessage, message);
  assert.is(ConnectError.from(error).code, code);
}

/** Returns the samples of live runs in /metrics, without their prefix. */
async function scrape({ port }: { port: number }): Promise<Record<string, number>> {
  const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  const samples = [...text.matchAll(/^gossip_live_(\w+) (.*)$/gm)];
  return Object.fromEntries(samples.map(([, name, value]) => [name, Number(value)]));
}

/** Creates a configured host whose runner and watchers have no buffers in between. */
async function withoutServer(createTcp: CreateTcp, patience?: number) {
  const tcp = createTcp({ token: SECRET, onMessage: (bytes) => live.receive(bytes) });
  const host = createSimulationHost(tcp);
  const live = createLiveHost(tcp, () => host.configured, patience);
  const [request] = liveRequests([await tcp.listen(host.answer)], liveFlood());
  await host.configure(create(proto.ConfigureRequestSchema, request));
  const simulate = (...steps: Step[]) => {
    const requests = new PassThrough({ objectMode: true });
    for (const step of steps)
      requests.write(create(proto.PlayLiveRequestSchema, { epoch: 1n, step }));
    return live.run(requests);
  };
  return { host, live, simulate };
}

timedTest('Watch streams a live run over gRPC, gRPC-web and Connect, to its end', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    await driver.configure();
    const run = await driver.start(3);
    const watchers = (['gRPC', 'gRPC-web', 'Connect JSON'] as const).map((protocol) => {
      const seen: proto.LiveStatus[] = [];
      const watch = async () => {
        for await (const { epoch, repetition, live } of clientOf(hosts[0], '', protocol).watch(
          {},
        )) {
          assert.equal([epoch, repetition], [1n, 3]);
          seen.push(live!);
          if (live!.isOver) return;
        }
      };
      return { seen, ended: watch() };
    });
    await driver.flooded();
    await until(() => watchers.every(({ seen }) => seen.length > 3));
    assert.equal(await run.end(), [null]);
    for (const { seen, ended } of watchers) {
      await ended;
      assert.ok(seen.every(({ time }, index) => time >= (seen[index - 1]?.time ?? 0)));
      const { sent, received, delivered, queuedBytes, lateness, isLate } = seen.at(-1)!;
      assert.equal({ sent, received, delivered, queuedBytes }, { ...FLOODED, queuedBytes: 0 });
      assert.is(isLate, lateness!.p99 > 5000 || lateness!.max > 100_000);
    }
  }),
);

timedTest('a rehearsal of an hour ends by itself, and leaves no status and no counts', () =>
  withHosts(2, async (hosts) => {
    const driver = liveDriverOf(hosts);
    await driver.configure();
    const streams = driver.clients.map((client) => openLive(client));
    const clocks = await Promise.all(streams.map(({ ask }) => ask(prepare(2, 0))));
    for (const [host, stream] of streams.entries()) {
      let answer = await stream.ask({ case: 'start', value: clocks[host] });
      while (answer.lateness === undefined) answer = await stream.next();
      stream.cancel();
    }
    assert.is((await driver.clients[0].inspect({})).live, undefined);
    const { runs_total, sent_messages_total } = await scrape(hosts[0]);
    assert.equal([runs_total, sent_messages_total], [0, 0]);
  }),
);

timedTest('a run goes on while a watcher reads nothing', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    await driver.configure();
    const url = `http://127.0.0.1:${hosts[0].port}`;
    const session = connect(url, { settings: { initialWindowSize: 0 } }).on('error', () => {});
    const path = '/gossip.v1.HostService/Watch';
    const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc' };
    const watcher = session.request(headers).on('error', () => {});
    watcher.end(Buffer.alloc(5));
    const answered = once(watcher, 'response');
    for (const repetition of [1, 2]) {
      const run = await driver.start(repetition);
      await answered;
      assert.equal(await driver.flooded(), FLOODED);
      assert.equal(await run.end(), [null]);
    }
    session.destroy();
  }),
);

tcpTest('only the last 16 messages wait for a watcher', async (createTcp) => {
  const { host, live, simulate } = await withoutServer(createTcp);
  const stopping = new AbortController();
  const process = { version: '', peerPort: 1, useToken() {}, stop() {}, stopping: stopping.signal };
  const transport = createRouterTransport((router) => hostService(router, host, process, live));
  await simulate(prepare(1)).next();
  const watcher = createClient(proto.HostService, transport).watch({})[Symbol.asyncIterator]();
  await watcher.next();
  // Each ends the run before it, which watchers are told.
  for (let repetition = 2; repetition <= 101; repetition++)
    await simulate(prepare(1, repetition)).next();
  let count = 1;
  while ((await watcher.next()).value.repetition < 100) count++;
  assert.is(count, 16);
  stopping.abort();
});

tcpTest('a run fails if its runner does not read the facts', async (createTcp) => {
  const { live, simulate } = await withoutServer(createTcp, 10);
  const answers = simulate(prepare(1), { case: 'start', value: clock() });
  await answers.next();
  await answers.next();
  await until(() => live.status()!.isOver);
  const error = await Array.fromAsync(answers).catch((error) => error);
  assert.is(error.message, 'the runner has read no recorded events for 0.01 s');
});

timedTest('counters add up over runs and configurations, and gauges show the latest run', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    assert.equal(new Set(Object.values(await scrape(hosts[0]))), new Set([0]));
    for (const runs of [1, 2, 3]) {
      if (runs !== 2) await driver.configure();
      const run = await driver.start(runs + 4);
      await driver.flooded();
      const during = await scrape(hosts[0]);
      assert.equal(
        [during.runs_total, during.sent_messages_total, during.received_messages_total],
        [runs, runs * FLOODED.sent, runs * FLOODED.received],
      );
      assert.equal(
        [during.deliveries_total, during.playing, during.repetition],
        [runs * 9, 1, runs + 4],
      );
      if (runs < 3) await run.end();
      else await driverOf(hosts, settings()).configure({ epoch: 9n });
      const after = await scrape(hosts[0]);
      assert.equal([after.playing, after.repetition], [0, runs < 3 ? runs + 4 : 0]);
      for (const name in after) if (name.endsWith('_total')) assert.is(after[name], during[name]);
      if (runs === 3) assertError((await run.ended)[0], Code.Aborted, /was reconfigured/);
    }
  }),
);

timedTest('invalid messages close their own connections, and the run completes', () =>
  withHosts(2, async (hosts) => {
    const envelope = (changes: object, id = RUN_ID) =>
      encodeEnvelope(id, { from: 7, to: 1, left: 0, message: 0, ...changes }).slice();
    async function send(token: string, message: Uint8Array) {
      const stranger = await callAsStranger(hosts[0].peerAddress);
      stranger.socket.write(bytesOf((frames) => writeHello(frames, token)));
      stranger.socket.write(bytesOf((frames) => writeMessage(frames, message, message.length)));
      return stranger;
    }
    // No token is the right one before the first Configure.
    for (const token of ['', SECRET]) await (await send(token, envelope({}))).closed;
    const driver = liveDriverOf(hosts);
    await driver.configure(liveFlood({ items: 5, interval: 100_000 }));
    const run = await driver.start();
    const bracketed = (depth: number) =>
      Buffer.from(envelope({ message: 'a'.repeat(2 * depth - 2) }))
        .fill('[', 22)
        .fill(']', 22 + depth);
    for (const message of [
      ...[{ from: 10 }, { from: 1 }, { to: 5 }, { to: 2 ** 32 - 1 }].map((nodes) =>
        envelope(nodes),
      ),
      new Uint8Array(0),
      envelope({}).subarray(0, 22),
      envelope({}).fill(0x7b, 22),
      bracketed(65),
      bracketed(1e6),
      new Uint8Array(2 ** 24 + 1),
    ]) {
      await (await send(SECRET, message)).closed;
    }
    await (await send('wrong', envelope({}))).closed;
    // A message of another run is late, but valid.
    const late = await send(SECRET, envelope({}, RUN_ID + 1));
    late.socket.end();
    await late.closed;
    assert.equal(await driver.flooded(5), { sent: 55, received: 55, delivered: 45 });
    assert.equal(await run.end(), [null, null]);
  }),
);

slow(test)('a peer that does not read fails the run, and the next run has no backlog', () =>
  withHosts(1, async (hosts) => {
    const deaf = await listenAsStranger((socket) => socket.pause());
    // Node 0 sends each item to node 1, which is the peer's.
    const graph = graphFromEdges(2, Uint32Array.of(0), Uint32Array.of(1));
    const driver = liveDriverOf(hosts);
    const large = liveFlood({ graph, items: 100, interval: 1000, itemBytes: 2 ** 23 });
    await driver.configure(large, [deaf.address]);
    const [error] = await (await driver.start()).ended;
    const said = `^more than 256 MiB of messages are waiting to be sent; the peer with the largest backlog is ${deaf.address}: reduce the traffic`;
    assertError(error, Code.Aborted, new RegExp(said));
    const next = openLive(driver.clients[0]);
    await next.ask(prepare(2, 2));
    const { live } = await driver.clients[0].inspect({});
    assert.equal([live!.repetition, live!.queuedBytes], [2, 0]);
    next.end();
    assert.is(await next.ended(), null);
    deaf.close();
  }),
);

timedTest('a probe that cannot reach a peer says what to check', () =>
  withHosts(1, async (hosts) => {
    const rude = await listenAsStranger((socket) => socket.destroy());
    const driver = liveDriverOf(hosts);
    await driver.configure(liveFlood(), [rude.address]);
    const stream = openLive(driver.clients[0]);
    stream.send({ case: 'probe', value: true });
    const said = `^cannot measure the link to a peer: ${rude.address}: .*peer port`;
    const error = await stream.ended();
    rude.close();
    assertError(error, Code.Aborted, new RegExp(said));
  }),
);

timedTest('a run ends when its runner leaves, when another begins, and when its host stops', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    const [client] = driver.clients;
    await driver.configure();
    const left = await driver.start(1);
    await driver.flooded();
    left.streams[0].cancel();
    await until(async () => (await client.inspect({})).live!.isOver);
    const replaced = await driver.start(2);
    const stopped = await driver.start(3);
    assertError((await replaced.ended)[0], Code.Aborted, /another run has replaced this run/);
    await driver.flooded();
    // The deadline is far beyond the time limit of the test.
    await client.stop({ deadlineMilliseconds: 3_600_000 });
    assertError((await stopped.ended)[0], Code.Aborted, /the host has stopped/);
    await hosts[0].stopped;
  }),
);

timedTest('wrong steps are invalid arguments, and leave the host working', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    const [client] = driver.clients;
    async function refused(steps: Step[], message: RegExp, epoch = 1) {
      const stream = openLive(client, epoch);
      for (const step of steps) stream.send(step);
      assertError(await stream.ended(), Code.InvalidArgument, message);
    }
    const start = (value: number): Step => ({ case: 'start', value });
    await refused([prepare(1)], /not configured for live runs in epoch 1/);
    await driver.configure();
    for (const steps of [
      [prepare(1), prepare(1)],
      [prepare(1), start(clock()), start(clock())],
      ...[0, Number.NaN, Infinity, clock() + 3600e6].map((time) => [prepare(1), start(time)]),
    ]) {
      await refused(steps, /^step must be/);
    }
    const run = await driver.start();
    await refused([{ case: undefined }], /^step must be/);
    await refused([start(clock())], /^step must be/);
    await refused([prepare(1)], /in epoch 2/, 2);
    await refused([prepare(2)], /^latencies must be 1 numbers/);
    const [request] = liveRequests([hosts[0].peerAddress], liveFlood(), 2);
    const calls: [() => Promise<unknown>, RegExp][] = [
      [
        () => client.configure({ ...request, live: '{' }),
        /^the field "live" must be JSON-encoded plain data/,
      ],
      [() => client.configure({ ...request, token: '' }), /^the field "token" must not be empty/],
      [() => client.reset({ epoch: 1n, repetition: 1 }), /call PlayLive/],
      [() => client.explain({ node: 0 }), /have no rounds/],
    ];
    for (const [call, said] of calls) {
      assertError(await call().catch((error) => error), Code.InvalidArgument, said);
    }
    assert.equal(await driver.flooded(), FLOODED);
    assert.equal(await run.end(), [null]);
  }),
);

timedTest('the latencies of 100 processes fit into a step, and answers are not compressed', () =>
  withHosts(1, async (hosts) => {
    const driver = liveDriverOf(hosts);
    const graph = graphFromEdges(100, Uint32Array.of(0), Uint32Array.of(1));
    // No run starts, so nothing is sent to them.
    const others = Array.from({ length: 99 }, (_, index) => `127.0.0.1:${index + 1}`);
    await driver.configure(liveFlood({ graph }), others);
    const stream = openLive(driver.clients[0]);
    const value = { id: 1, repetition: 1, latencies: Array(100 ** 2).fill(2 ** 32 - 1) };
    assert.type(await stream.ask({ case: 'prepare', value }), 'number');
    stream.end();
    assert.is(await stream.ended(), null);
    const rounds = driverOf(hosts, settings());
    await rounds.configure({ epoch: 2n });
    await rounds.reset(1);
    const response = await fetch(
      `http://127.0.0.1:${hosts[0].port}/gossip.v1.HostService/Inspect`,
      {
        method: 'POST',
        body: '{}',
        headers: { 'content-type': 'application/json', 'accept-encoding': 'gzip' },
      },
    );
    assert.ok((await response.text()).length > 4096);
    assert.is(response.headers.get('content-encoding'), null);
  }),
);

test.run();
