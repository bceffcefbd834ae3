import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate } from '../../base/gen/gossip/v1/host_pb.ts';
import {
  Health,
  HealthCheckResponse_ServingStatus as Status,
} from '../../base/gen/grpc/health/v1/health_pb.ts';
import { ServerReflection } from '../../base/gen/grpc/reflection/v1/reflection_pb.ts';
import { timedTest, within } from '../../server/within.fixture.ts';
import { writeHello, writeRequest } from '../transport/frames.ts';
import { request } from '../transport/request.fixture.ts';
import { answersIn, bytesOf, callAsStranger } from '../transport/stranger.fixture.ts';
import {
  clientOf,
  driverOf,
  inMemory,
  PROTOCOLS,
  settings,
  startOf,
  withHosts,
} from './host.fixture.ts';
import { answerEach } from './host-service.ts';

const TOKEN = 'a secret of this simulation';

async function refusal(call: Promise<unknown>): Promise<[Code | null, string]> {
  return call.then(
    () => [null, 'it succeeded'],
    (error) => [ConnectError.from(error).code, ConnectError.from(error).rawMessage],
  );
}

function isClosed(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' }, () => {
      socket.destroy();
      resolve(false);
    });
    socket.on('error', () => resolve(true));
  });
}

for (const protocol of Object.keys(PROTOCOLS) as (keyof typeof PROTOCOLS)[]) {
  timedTest(`answers every call by ${protocol}`, () =>
    withHosts(1, async ([served]) => {
      const host = clientOf(served, '', protocol);
      const of = settings({ memory: 'complex' });
      const start = startOf(of);
      const { requests } = driverOf([served], of);
      const peerPort = Number(served.peerAddress.split(':')[1]);
      const nothing = await host.describe({});
      assert.equal(
        [nothing.version, nothing.peerPort, nothing.epoch, nothing.nodeCount, nothing.nodes.length],
        ['1.2.3', peerPort, 0n, 0, 0],
      );
      assert.is(nothing.aggregate, Aggregate.UNSPECIFIED);
      await host.configure({ ...requests[0], epoch: 9n });
      assert.equal((await host.values({})).nodes, []);
      await host.reset({ epoch: 9n, repetition: 2, start });
      const { values, participations } = await inMemory(of, 2, 2);
      const { rounds, traffic } = await host.play({
        epoch: 9n,
        repetition: 2,
        firstRound: 1,
        rounds: 2,
      });
      assert.equal(
        rounds.map((round) => round.values),
        values,
      );
      assert.equal(
        rounds.map((round) => [round.round, round.exchanges]),
        [
          [1, 34],
          [2, 34],
        ],
      );
      assert.equal(rounds[1].participations, participations);
      assert.ok(
        traffic !== undefined && traffic.sentBytes > 0n,
        'its two ranges exchange over TCP',
      );
      const described = await host.describe({});
      assert.equal(
        [described.epoch, described.nodeCount, described.repetition, described.round],
        [9n, 34, 2, 2],
      );
      assert.is(described.aggregate, Aggregate.MINIMUM);
      assert.equal(
        described.nodes.map(({ first, end }) => [first, end]),
        [
          [0, 17],
          [17, 34],
        ],
      );
      const held = (await host.values({})).nodes;
      assert.equal(
        held.map(({ node }) => node),
        start.map((_, node) => node),
      );
      assert.equal(
        held.map(({ value }) => value),
        values[1],
      );
      assert.equal(
        held.map((node) => node.participations),
        participations,
      );
      const history = await host.history({ node: 20 });
      assert.equal(
        [history.firstRound, ...history.values],
        [0, start[20], values[0][20], values[1][20]],
      );
      const { nodes, ...when } = await host.inspect({});
      assert.equal([when.epoch, when.repetition, when.round, nodes.length], [9n, 2, 2, 34]);
      assert.is(nodes[33].lastExchange?.valueAfter, values[1][33]);
      const { exchange, neighbors, draws } = await host.explain({ node: 33 });
      assert.equal([exchange?.round, exchange?.turn, exchange?.initiated], [2, 33, true]);
      assert.is(neighbors.length, 17);
      assert.is(draws.length, 1);
      const seen: number[] = [];
      for await (const round of host.watch({})) {
        assert.equal([round.epoch, round.repetition], [9n, 2]);
        assert.is(round.nodes.length, 34);
        seen.push(round.round);
        if (round.round < 5) {
          await host.play({ epoch: 9n, repetition: 2, firstRound: round.round + 1, rounds: 1 });
        } else await host.stop({});
      }
      assert.equal(seen, [2, 3, 4, 5]);
      await served.stopped;
    }),
  );
}

timedTest('PlayEach plays several runs in parallel until a request is invalid', () =>
  withHosts(2, async (hosts) => {
    const of = settings({ memory: 'complex' });
    const driver = driverOf(hosts, of);
    await driver.configure({ runsAtOnce: 3 });
    const start = startOf(of);
    const wrong = new AbortController();
    /**
     * Both hosts get requests for all three runs in parallel. The second half of the rounds is requested after the
     * first.
     */
    const streams = hosts.map(async (host) => {
      const asked = [5, 9, 7].map((repetition, lane) => ({
        repetition,
        lane,
        firstRound: 1,
        start,
      }));
      const values: number[][][] = [[], [], []];
      let answered = () => {};
      async function* requests() {
        for (const one of asked) yield { play: { ...one, epoch: 1n, rounds: 2 } };
        while (values.some((rounds) => rounds.length === 0)) {
          await new Promise<void>((resolve) => {
            answered = resolve;
          });
        }
        for (const { repetition, lane } of asked) {
          yield { play: { repetition, lane, epoch: 1n, firstRound: 3, rounds: 2 } };
        }
        while (!wrong.signal.aborted) await sleep(5);
        yield { play: { lane: 3, epoch: 1n, repetition: 1, firstRound: 1, rounds: 1, start } };
      }
      try {
        for await (const { lane, played } of clientOf(host).playEach(requests())) {
          values[lane].push(...played!.rounds.map((round) => round.values));
          answered();
          if (values.every((rounds) => rounds.length === 4)) wrong.abort();
        }
      } catch (error) {
        return { values, said: ConnectError.from(error).rawMessage };
      }
      return { values, said: 'it ended' };
    });
    const [first, second] = await Promise.all(streams);
    for (const [lane, repetition] of [5, 9, 7].entries()) {
      const together = first.values[lane].map((round, i) => [...round, ...second.values[lane][i]]);
      assert.equal(together, (await inMemory(of, repetition, 4)).values);
    }
    for (const { said } of [first, second]) {
      assert.is(
        said,
        "lane 3 does not exist: there is one lane per concurrent run, numbered from 0, and this host's lane count is 3",
      );
    }
  }),
);

timedTest('an invalid request is refused and changes nothing', () =>
  withHosts(2, async (hosts) => {
    const of = settings();
    const driver = driverOf(hosts, of);
    const [host] = driver.clients;
    const [good] = driver.requests;
    await driver.configure({ epoch: 3n });
    await driver.reset(1);
    const before = await driver.runRounds(2);
    const hostless = good.peers!.filter((_, index) => index > 0);
    const twice = [...good.peers!, good.peers![0]];
    const bad: [Promise<unknown>, string][] = [
      [
        host.configure({ ...good, epoch: 3n }),
        'epoch 3 must be later than the configured epoch, 3',
      ],
      [host.configure({ ...good, epoch: 4n, peers: hostless }), 'no host holds node 0'],
      [host.configure({ ...good, epoch: 4n, peers: twice }), 'two hosts hold node 0'],
      [host.configure({ ...good, epoch: 4n, weights: [1] }), 'weights has 1 numbers'],
      [
        host.configure({ ...good, epoch: 4n, weights: new Array(156).fill(Number.NaN) }),
        'weights must be finite',
      ],
      [host.configure({}), 'epoch must be'],
      [
        host.reset({ epoch: 2n, repetition: 2, start: startOf(of) }),
        'epoch 2 is not the configured epoch',
      ],
      [host.reset({ epoch: 3n, repetition: 2, start: [1] }), 'start" must have 34'],
      [
        host.play({ epoch: 2n, repetition: 1, firstRound: 3, rounds: 1 }),
        'epoch 2 is not the configured epoch',
      ],
      [
        host.play({ epoch: 3n, repetition: 1, firstRound: 2, rounds: 1 }),
        'the next round is 3, not 2',
      ],
      [
        host.play({ epoch: 3n, repetition: 1, firstRound: 4, rounds: 1 }),
        'the next round is 3, not 4',
      ],
      [
        host.play({ epoch: 3n, repetition: 2, firstRound: 1, rounds: 1 }),
        'repetition 2 has not begun',
      ],
      [
        host.play({ epoch: 3n, repetition: 1, firstRound: 3, rounds: 5000 }),
        'rounds must be 1..1024',
      ],
      [host.history({ node: 33 }), 'node 33 is not on this host'],
      [host.explain({ node: 33 }), 'node 33 is not on this host'],
      [host.explain({ node: 2 ** 32 - 1 }), 'is not on this host'],
    ];
    // The answers can arrive in any order.
    for (const [call] of bad) call.catch(() => {});
    for (const [call, says] of bad) {
      const [code, said] = await refusal(call);
      assert.match(said, says);
      assert.is(code, Code.InvalidArgument, says);
    }
    assert.equal([...before, ...(await driver.runRounds(2))], (await inMemory(of, 1, 4)).values);
  }),
);

timedTest('unknown callers cannot control a host or change the trace', () =>
  withHosts(
    2,
    async (hosts) => {
      const of = settings({ seed: 11 });
      const driver = driverOf(hosts, of, TOKEN);
      await driver.configure();
      await driver.reset(1);
      const values = await driver.runRounds(2);

      const [good] = driver.requests;
      for (const token of ['', 'a secret', `${TOKEN}.`]) {
        const stranger = clientOf(hosts[0], token);
        const calls = [
          stranger.describe({}),
          stranger.configure({ ...good, epoch: 2n, token: '' }),
          stranger.reset({ epoch: 1n, repetition: 2, start: startOf(of) }),
          stranger.play({ epoch: 1n, repetition: 1, firstRound: 3, rounds: 1 }),
          stranger.values({}),
          stranger.history({ node: 0 }),
          stranger.inspect({}),
          stranger.explain({ node: 0 }),
          stranger.watch({})[Symbol.asyncIterator]().next(),
          stranger.stop({}),
        ];
        for (const call of calls) assert.is((await refusal(call))[0], Code.Unauthenticated);
      }

      // Node 33's exchange of round 3, with each of its neighbors and a value below all others.
      const forged = (epoch: number) => (frames: Parameters<typeof writeHello>[0]) => {
        for (const partner of [8, 9, 13, 14, 15]) {
          writeRequest(
            frames,
            partner,
            request({ epoch, round: 3, turn: 33, initiator: 33, partner, value: -1 }),
          );
        }
      };
      for (const token of ['', 'a secret']) {
        const { socket, closed } = await callAsStranger(hosts[0].peerAddress);
        socket.write(bytesOf((frames) => writeHello(frames, token)));
        socket.write(bytesOf(forged(1)));
        assert.equal(answersIn(await closed), ['0: refusal 1'], 'wrong token');
      }
      // A host of an earlier epoch that knows the token is refused too.
      const { socket, closed } = await callAsStranger(hosts[0].peerAddress);
      socket.write(bytesOf((frames) => writeHello(frames, TOKEN)));
      socket.write(bytesOf(forged(0)));
      while (socket.bytesRead === 0) await sleep(5);
      socket.end();
      assert.equal(
        answersIn(await closed).filter((answer) => !answer.startsWith('0:')),
        [8, 9, 13, 14, 15].map((id) => `${id}: refusal 3`),
      );

      values.push(...(await driver.runRounds(3)));
      assert.equal(values, (await inMemory(of, 1, 5)).values);
    },
    { token: TOKEN },
  ),
);

timedTest("owners use a host's own token, peers the configured one", () =>
  withHosts(
    1,
    async ([served]) => {
      const of = settings();
      const owner = clientOf(served, 'own');
      await owner.configure({ ...driverOf([served], of).requests[0], token: 'of peers' });
      assert.is((await refusal(clientOf(served, 'of peers').stop({})))[0], Code.Unauthenticated);
      const stranger = await callAsStranger(served.peerAddress);
      stranger.socket.write(bytesOf((frames) => writeHello(frames, 'own')));
      assert.equal(answersIn(await stranger.closed), ['0: refusal 1']);
      // Its two ranges are peers of each other.
      await owner.reset({ epoch: 1n, repetition: 1, start: startOf(of) });
      await owner.play({ epoch: 1n, repetition: 1, firstRound: 1, rounds: 1 });
    },
    { token: 'own' },
  ),
);

timedTest('a host that anyone may configure can be configured again by its owner', () =>
  withHosts(1, async (hosts) => {
    const driver = driverOf(hosts, settings());
    const [host] = driver.clients;
    const [request] = driver.requests;
    const now = BigInt(Date.now());
    for (const epoch of [2n ** 53n - 1n, now + 90_000_000n]) {
      const [code, said] = await refusal(host.configure({ ...request, epoch, token: 'mine' }));
      assert.is(code, Code.InvalidArgument);
      assert.match(said, 'more than a day ahead');
    }
    await host.configure({ ...request, epoch: now, token: 'mine' });
    await host.configure({ ...request, epoch: now + 1n });
  }),
);

timedTest('Watch sends the rounds of all runs to several watchers', () =>
  withHosts(1, async (hosts) => {
    const driver = driverOf(hosts, settings());
    const seen: string[][] = [[], []];
    const watchers = seen.map(async (rounds) => {
      for await (const { epoch, repetition, round, nodes } of clientOf(hosts[0]).watch({})) {
        assert.is(nodes.length, 34);
        rounds.push(`${epoch} ${repetition} ${round}`);
        if (epoch === 2n) break;
      }
    });
    await driver.configure();
    await driver.reset(1);
    // Waits until both watchers are connected.
    while (seen.some((rounds) => rounds.length === 0)) {
      await driver.runRounds(1);
      await sleep(20);
    }
    await driver.reset(2);
    await driver.runRounds(2);
    await driver.reset(3);
    await driver.runRounds(1);
    await driver.configure({ epoch: 2n });
    await driver.reset(1);
    await driver.runRounds(1);
    await Promise.all(watchers);
    for (const rounds of seen) {
      assert.match(rounds[0], /^1 1 \d+$/);
      const later = rounds.filter((round) => !round.startsWith('1 1 '));
      assert.equal(later, ['1 2 1', '1 2 2', '1 3 1', '2 1 1']);
    }
  }),
);

timedTest('Stop closes everything before the deadline, even during rounds and with a watcher', () =>
  withHosts(2, async (hosts) => {
    const [host, other] = hosts;
    const driver = driverOf(hosts, settings());
    await driver.configure();
    await driver.reset(1);
    await driver.runRounds(1);
    let isWatching = false;
    const watching = (async () => {
      for await (const _ of clientOf(host).watch({})) isWatching = true;
    })().catch((error: Error) => error);
    while (!isWatching) await sleep(5);
    // The other host does not execute, so the rounds of this one do not finish, and exchanges wait at both.
    const runs = [0, 1].map(() =>
      refusal(driver.clients[0].play({ epoch: 1n, repetition: 1, firstRound: 2, rounds: 3 })),
    );
    // The refusal of one call shows that the rounds of the other are in progress.
    const refused = await Promise.race(runs.map((simulate, index) => simulate.then(() => index)));
    const running = runs[1 - refused];
    await sleep(100);
    await driver.clients[0].stop({ deadlineMilliseconds: 10_000 });
    await within('it stops', host.stopped);
    const [code, said] = await running;
    assert.is(code, Code.Aborted);
    assert.match(said, 'the host has stopped');
    const ending = await watching;
    // Deno's client may still write to the connection after the host has closed it.
    const isLate = 'Deno' in globalThis && ending instanceof Error;
    assert.ok(ending === undefined || (isLate && /EPIPE/.test(ending.message)), String(ending));
    const peerPort = Number(host.peerAddress.split(':')[1]);
    assert.equal([await isClosed(host.port), await isClosed(peerPort)], [true, true]);
    assert.is((await driver.clients[1].describe({})).epoch, 1n, 'the other stays');
    await driver.clients[1].stop({});
    await within('it stops', other.stopped);
  }),
);

timedTest('health and reflection list the service', () =>
  withHosts(1, async ([{ port }]) => {
    const transport = createGrpcTransport({ baseUrl: `http://127.0.0.1:${port}` });
    const health = createClient(Health, transport);
    const { status } = await health.check({ service: 'gossip.v1.HostService' });
    assert.is(status, Status.SERVING);
    const reflection = createClient(ServerReflection, transport);
    async function* question() {
      yield { messageRequest: { case: 'listServices' as const, value: '' } };
    }
    for await (const { messageResponse } of reflection.serverReflectionInfo(question())) {
      assert.is(messageResponse.case, 'listServicesResponse');
      if (messageResponse.case !== 'listServicesResponse') continue;
      assert.equal(
        messageResponse.value.service.map(({ name }) => name),
        ['gossip.v1.HostService', 'grpc.health.v1.Health', 'grpc.reflection.v1.ServerReflection'],
      );
    }
  }),
);

test.run();

async function* requestsOf<T>(...requests: readonly T[]) {
  yield* requests;
}

timedTest('yields each answer when it is ready, and ends after the last', async () => {
  const late = Promise.withResolvers<string>();
  const answers = answerEach(requestsOf('late', 'soon', 'sooner'), (request) =>
    request === 'late' ? late.promise : Promise.resolve(request),
  );
  assert.equal([(await answers.next()).value, (await answers.next()).value], ['soon', 'sooner']);
  late.resolve('late');
  assert.is((await answers.next()).value, 'late');
  assert.is((await answers.next()).done, true);
});

timedTest('yields nothing without requests', async () => {
  const answers = answerEach(requestsOf(), () => Promise.resolve(1));
  assert.is((await answers.next()).done, true);
});

timedTest(
  'what an answer or the requests throw ends it, also while others are awaited',
  async () => {
    const never = new Promise<never>(() => {});
    const failed = answerEach(requestsOf(1, 2), (request) =>
      request === 1 ? never : Promise.reject(new Error('of an answer')),
    );
    const said = (error: Error) => error.message;
    assert.is(await failed.next().catch(said), 'of an answer');
    async function* broken() {
      yield 1;
      throw new Error('of the requests');
    }
    const cut = answerEach(broken(), () => never);
    assert.is(await cut.next().catch(said), 'of the requests');
  },
);

test.run();
