import { create, fromJson } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  ExplainResponseSchema,
  InspectResponseSchema,
  LiveStatusSchema,
  WatchResponseSchema,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { needs } from '../../../base/needs.fixture.ts';
import { VERSION } from '../../../base/runtime/version.ts';
import { clientOf, driverOf, settings, withHosts } from '../../../hosts/server/host.fixture.ts';
import { FLOODED, liveDriverOf, until } from '../../../hosts/server/live.fixture.ts';
import { serveNode } from '../../../node/index.ts';
import { timedTest, within } from '../../../server/within.fixture.ts';
import { createMemoryTransport } from '../../../transport/memory.ts';
import { gossip, gossipWith, inFolder, KARATE, startGossip } from '../command.fixture.ts';
import { liveLine, liveText } from '../terminal/live-status.ts';
import { roundText } from './command.ts';

const TOKEN = 'a secret';
const NAMES = Array.from({ length: 34 }, (_, node) => `m${node + 1}`);

/**
 * Starts a host with the karate graph, whose nodes are named m1 to m34, executes some rounds, and passes its address on.
 */
async function afterRounds(
  rounds: number,
  use: (address: string, simulate: (rounds: number) => Promise<unknown>) => Promise<void>,
  token = '',
): Promise<void> {
  const before = process.env.GOSSIP_TOKEN;
  process.env.GOSSIP_TOKEN = token;
  try {
    await withHosts(
      1,
      async (hosts) => {
        const driver = driverOf(hosts, settings({ memory: 'complex' }), token);
        await driver.configure({ names: NAMES });
        await driver.reset(1);
        if (rounds > 0) await driver.runRounds(rounds);
        await use(`127.0.0.1:${hosts[0].port}`, driver.runRounds);
      },
      { token },
    );
  } finally {
    if (before === undefined) delete process.env.GOSSIP_TOKEN;
    else process.env.GOSSIP_TOKEN = before;
  }
}

timedTest('describes a host that is not configured or has not started a run', () =>
  withHosts(1, async (hosts) => {
    const address = `127.0.0.1:${hosts[0].port}`;
    const nothing = await gossip('inspect', address);
    assert.is(nothing.code, 0, nothing.stderr);
    assert.match(nothing.stdout, `Host ${address}: gossip 1.2.3, peer port `);
    assert.match(nothing.stdout, 'not configured yet');
    await driverOf(hosts, settings()).configure();
    assert.match((await gossip('inspect', address)).stdout, 'no run started yet');
    const why = await gossip('inspect', address, '--why', '0');
    assert.is(why.code, 2);
    assert.match(why.stderr, 'has not started a run yet');
  }),
);

timedTest(
  'prints nodes with values, neighbor weights and last exchanges as a table and as JSON',
  () =>
    afterRounds(
      2,
      async (address) => {
        const table = await gossip('inspect', address);
        assert.is(table.code, 0, table.stderr);
        assert.match(table.stdout, 'epoch 1, repetition 1, round 2; 34 of 34 nodes');
        const lines = table.stdout.split('\n');
        assert.match(
          lines[3],
          /^node +value +participations +weights of its neighbors +last exchange$/,
        );
        assert.is(lines.filter((line) => /^m\d+ +\d+ +\d+ +m\d+: [\d.]+/.test(line)).length, 34);
        assert.match(table.stdout, /^m34 .* … 9 more +round 2, picked m\d+, \d+ to \d+$/m);
        const json = await gossip('inspect', address, '--format', 'json');
        const { version, peerPort, nodeCount, ...held } = JSON.parse(json.stdout);
        assert.equal([version, nodeCount], ['1.2.3', 34]);
        assert.ok(peerPort > 0);
        const { nodes } = fromJson(InspectResponseSchema, held);
        assert.equal(
          nodes.map(({ name }) => name),
          NAMES,
        );
        assert.ok(nodes.some(({ neighbors }) => neighbors.some(({ weight }) => weight === 0.5)));
      },
      TOKEN,
    ),
);

timedTest('after a runner has ended, shows its last run at the end of that run', () =>
  inFolder({}, (results) =>
    withHosts(
      1,
      async ([{ port }]) => {
        const address = `127.0.0.1:${port}`;
        const flags = ['--seed', '1', '--repetitions', '3', '--format', 'csv', '--hosts', address];
        const runner = await gossip('runner', KARATE, ...flags, '--results', results);
        assert.is(runner.code, 0, runner.stderr);
        const [header, ...rows] = runner.stdout
          .trim()
          .split('\n')
          .map((line) => line.split(','));
        const last = (column: string) => Number(rows[2][header.indexOf(column)]);
        const { stdout } = await gossip('inspect', address, '--format', 'json');
        const { repetition, round, nodes } = fromJson(InspectResponseSchema, JSON.parse(stdout), {
          ignoreUnknownFields: true,
        });
        assert.equal([repetition, round], [3, last('num_rounds')]);
        const participations = nodes.reduce((sum, node) => sum + node.participations, 0);
        assert.is(participations, 2 * last('exchanges'));
        assert.ok(nodes.every(({ lastExchange }) => lastExchange?.round === round));
        // The page draws the rounds that hosts send to watchers.
        for await (const watched of clientOf({ port }).watch({})) {
          assert.equal([watched.repetition, watched.round], [repetition, round]);
          break;
        }
      },
      { version: VERSION.gossip },
    ),
  ),
);

timedTest('--why prints the weights, the draw and the chosen neighbor', () =>
  afterRounds(2, async (address) => {
    const { code, stdout, stderr } = await gossip('inspect', address, '--why', 'm33');
    assert.is(code, 0, stderr);
    const [, partner] = /^Node m33 picked (m\d+) in round 2, turn 32, and /.exec(stdout) ?? [];
    assert.match(stdout, new RegExp(`^${partner} +[\\d.]+ +[\\d.]+ % +picked$`, 'm'));
    assert.match(
      stdout,
      new RegExp(`^Draw: 0\\.\\d+ x .* at place \\d+ \\(${partner}\\)\\.$`, 'm'),
    );
    const shares = [...stdout.matchAll(/ ([\d.]+) %/g)].map(([, share]) => Number(share));
    assert.is(shares.length, 12);
    assert.ok(Math.abs(shares.reduce((sum, share) => sum + share) - 100) < 1);
    const json = await gossip('inspect', address, '--why', 'm33', '--format', 'json');
    const explained = fromJson(ExplainResponseSchema, JSON.parse(json.stdout));
    assert.is(explained.exchange?.otherName, partner);
    assert.is(explained.draws.length, 1);
    const nobody = await gossip('inspect', address, '--why', '33');
    assert.is(nobody.code, 2);
    assert.match(
      nobody.stderr,
      'this host has no node named 33; its nodes are m1, m2, m3, m4, m5, …',
    );
  }),
);

timedTest('shows the weights of a strategy that picks the highest, and no probabilities', () =>
  inFolder({}, (results) =>
    withHosts(
      1,
      async ([{ port }]) => {
        const address = `127.0.0.1:${port}`;
        const flags = '--algorithm overdue_reach --fan-out 2 --seed 1 --repetitions 1'.split(' ');
        await gossip('runner', KARATE, ...flags, '--hosts', address, '--results', results);
        const { stdout } = await gossip('inspect', address);
        assert.match(stdout, /^33 .* \d+: [\d.]+ \*, \d+: [\d.]+ \*, \d+: [\d.]+, /m);
        assert.match(stdout, '* would be called if the turn came now');
        const why = (await gossip('inspect', address, '--why', '33')).stdout;
        const rows = [...why.matchAll(/^\d+ +(\S+) *(picked)?$/gm)].sort((a, b) => +b[1] - +a[1]);
        assert.equal(
          rows.slice(0, 3).map(([, , mark]) => mark),
          ['picked', 'picked', undefined],
        );
        assert.match(why, /^No partner was drawn: \d+ had one of the 2 highest weights among 17 /m);
        assert.not.match(why, '%');
      },
      { version: VERSION.gossip },
    ),
  ),
);

timedTest('marks whom a node service that picks the highest weight would call', async () => {
  const options = { name: 'a', neighbors: ['b', 'c'], numbers: [1, 0, 2], algorithm: 'overdue' };
  const transport = createMemoryTransport();
  const node = await serveNode({ ...options, transport, port: 0, log() {} }, '127.0.0.1');
  try {
    node.controller.node.meet('b', 0);
    const { stdout } = await gossip('inspect', `127.0.0.1:${node.port}`);
    assert.match(stdout, /^neighbor +weight\n.*\nb +\S+\nc +1 \*\n\n\* would be called /m);
  } finally {
    await node.stop();
  }
});

timedTest(
  'shows the turns and entries of a node with a period, and which neighbors answer',
  async () => {
    const shared = { period: '1h', transport: createMemoryTransport(), port: 0, log() {} };
    const options = { name: 'a', neighbors: ['b', 'c'], value: 7, algorithm: 'overdue' };
    const a = await serveNode({ ...options, ...shared }, '127.0.0.1');
    const b = await serveNode({ name: 'b', neighbors: ['a'], value: 3, ...shared }, '127.0.0.1');
    try {
      const { answeredAt, failures, takeTurn, entries } = a.controller;
      while (!answeredAt('b') || !failures.has('c')) await takeTurn();
      entries.put('color', 'blue');
      const { stdout } = await gossip('inspect', `127.0.0.1:${a.port}`);
      assert.match(stdout, /^period 3600s; \d+ turns taken, 0 missed, \d+ extra\nvalue 3 since /m);
      assert.match(stdout, /^1 entry, 0 tombstones; its store holds 49 bytes$/m);
      assert.match(stdout, /^b .* UTC\nc .* never\n\nc does not answer: /m);
      assert.not.match(stdout, 'repetition');
    } finally {
      await Promise.all([a.stop(), b.stop()]);
    }
  },
);

for (const [title, host, token, isNamed] of [
  ['names a member that has left', '127.0.0.1', undefined, true],
  ['names it with the token', '127.0.0.1', TOKEN, true],
  ['only counts it if MemberService refuses the caller', '0.0.0.0', undefined, false],
] as const) {
  timedTest(title, async () => {
    const shared = { period: '1h', transport: createMemoryTransport(), port: 0, token, log() {} };
    const a = await serveNode({ name: 'a', neighbors: ['b'], ...shared }, host);
    const b = await serveNode({ name: 'b', neighbors: ['a'], ...shared }, '127.0.0.1');
    try {
      await a.controller.takeTurn();
      await b.stop();
      // Founding takes about as long as the command waits for the members.
      await a.controller.waitToRead(Infinity);
      const { stdout, code } = await gossipWith(
        { GOSSIP_TOKEN: token ?? '' },
        'inspect',
        `127.0.0.1:${a.port}`,
      );
      assert.match(stdout, /^members, counting itself: 1 alive, 1 left$/m);
      assert.equal([code, /^b +left /m.test(stdout)], [0, isNamed]);
    } finally {
      await Promise.all([a.stop(), b.stop()]);
    }
  });
}

needs(test, 'POSIX')('--watch prints every round until the host stops', () =>
  afterRounds(1, async (address, simulate) => {
    for (const format of ['table', 'json']) {
      const { child, ended } = startGossip('inspect', address, '--watch', '--format', format);
      const lines: string[] = [];
      await new Promise<void>((resolve) => {
        child.stdout!.on('data', async (chunk) => {
          lines.push(chunk.toString());
          if (lines.length === 1) await simulate(1);
          else resolve();
        });
      });
      if (format === 'table') child.kill('SIGINT');
      else await clientOf({ port: Number(address.split(':')[1]) }).stop({});
      const { code, stdout, stderr } = await within('it ends', ended);
      assert.is(stderr, '');
      const rounds = stdout.trim().split('\n');
      assert.is(rounds.length, 2);
      if (format === 'table') {
        assert.is(code, 130);
        assert.match(rounds[1], /^repetition 1, round 2; \d+ values among 34 nodes; m1: \d+, m2: /);
      } else {
        assert.is(code, 0);
        assert.is(fromJson(WatchResponseSchema, JSON.parse(rounds[1])).round, 3);
      }
    }
  }),
);

timedTest('shows a live run, once or each second until the host stops', () =>
  withHosts(1, async (hosts) => {
    const address = `127.0.0.1:${hosts[0].port}`;
    const driver = liveDriverOf(hosts);
    await driver.configure();
    const run = await driver.start(2);
    await driver.flooded();
    const watchers = ['table', 'json'].map((format) => {
      const { child, ended } = startGossip('inspect', address, '--watch', '--format', format);
      let printed = '';
      child.stdout!.on('data', (chunk) => {
        printed += chunk;
      });
      return { ended, lines: () => printed.split('\n').slice(0, -1) };
    });
    const table = await gossip('inspect', address);
    const json = await gossip('inspect', address, '--format', 'json');
    const why = await gossip('inspect', address, '--why', '3');
    assert.match(
      table.stdout,
      /^epoch 1; 10 of 10 nodes\n\nLive run 2, [\d.]+ of 3600 s\nsent +11 /m,
    );
    const { sent, received, delivered } = JSON.parse(json.stdout).live;
    assert.equal({ sent, received, delivered }, FLOODED);
    assert.is(why.code, 2);
    assert.match(
      why.stderr,
      '--why only works for round-based runs, but this host executes live runs',
    );
    await until(() => watchers.every(({ lines }) => lines().length >= 2));
    await run.end();
    await until(() => watchers.every(({ lines }) => /ended|"isOver":true/.test(lines().at(-1)!)));
    await driver.clients[0].stop({});
    for (const { ended } of watchers) assert.is((await ended).code, 0);
    const [lines, objects] = watchers.map(({ lines }) => lines());
    assert.match(lines.at(-1)!, /^run 2, ended after [\d.]+ of 3600 s: sent 11 .* delivered 9, /);
    const seconds = objects
      .slice(0, -1)
      .map((line) => Math.floor(JSON.parse(line).live.time / 1e6));
    assert.is(new Set(seconds).size, seconds.length);
  }),
);

test('names the warm-up of a live run, and marks a host that is late', () => {
  const counts = { sent: 1500, sentBytes: 3 * 2 ** 20, received: 1400, delivered: 90 };
  const early = create(LiveStatusSchema, {
    repetition: 1,
    time: 1.25e6,
    warmUp: 2e6,
    duration: 5e6,
    ...counts,
  });
  const facts = 'sent 1,500 (3 MiB), received 1,400, delivered 90, queued 0 bytes, lateness';
  assert.is(liveLine(early), `run 1, 1.2 of 2 s of warm-up: ${facts} not measured yet`);
  const lateness = { timers: 9, p99: 7100, max: 12_340 };
  const late = create(LiveStatusSchema, {
    repetition: 1,
    time: 3e6,
    warmUp: 2e6,
    duration: 5e6,
    ...counts,
    lateness,
    isLate: true,
  });
  assert.is(liveLine(late), `run 1, 1 of 5 s: ${facts} p99 7.1 ms (max 12.3 ms); LATE`);
  assert.match(liveText(late), 'This host is falling behind');
  assert.not.match(liveText(early), 'is falling behind');
});

timedTest('reports unreachable hosts and invalid tokens', () =>
  afterRounds(
    0,
    async (address) => {
      process.env.GOSSIP_TOKEN = 'another';
      const tries: [args: string[], code: number, says: string][] = [
        [[address], 2, `the host at ${address} requires a token: set GOSSIP_TOKEN`],
        [[address, '--watch'], 2, 'requires a token'],
        [['127.0.0.1:1'], 1, 'the host at 127.0.0.1:1 does not answer: '],
        [['127.0.0.1:1', '--watch'], 1, 'does not answer'],
        [
          ['nowhere.invalid:50051'],
          2,
          'GOSSIP_TOKEN would cross the network unencrypted (nowhere.invalid)',
        ],
        [['nowhere.invalid:50051', '--insecure'], 2, 'nowhere.invalid:50051 does not resolve'],
        [['nonsense'], 2, '"nonsense" is not an address'],
        [[address, '--watch', '--why', '3'], 2, 'cannot be used with'],
        [[], 2, "missing required argument 'address'"],
      ];
      for (const [args, code, says] of tries) {
        const said = await gossip('inspect', ...args);
        assert.match(said.stderr, says);
        assert.is(said.code, code, says);
      }
    },
    TOKEN,
  ),
);

test('escapes control characters from a host', () => {
  const nodes = [{ node: 3, value: 1.5 }] as never;
  const round = { repetition: 1, round: 2, nodes } as never;
  assert.is(roundText(round, new Map([[3, 'a\nb']])), 'repetition 1, round 2; a\\nb: 1.5');
});

test.run();
