import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError } from '@connectrpc/connect';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  runnerOf,
  sendRaw,
  testInTime,
  withNode,
  withPeer,
} from '../../node/served-node.fixture.ts';
import { freePort } from '../../server/free-port.fixture.ts';
import { listenOn } from '../../server/listening.ts';
import { createTcpClient } from './client.ts';
import { formatPeerMessage, parsePeerMessage } from './messages.ts';
import { createTcpServer } from './server.ts';

const encode = (message, framing = 'none') => Buffer.from(formatPeerMessage(message, framing));
const parse = (bytes) => parsePeerMessage(Buffer.from(bytes)).message ?? null;
const NAMES = fc.string({ minLength: 1, unit: 'grapheme' }).filter((name) => !name.includes(':'));

test('published message: has the same bytes as in the published system', () => {
  const bytes = Buffer.from('70726f62652d67302d6e353a3530', 'hex');
  assert.equal(encode({ name: 'probe-g0-n5', value: 50 }), bytes);
  assert.equal(parse(bytes), { name: 'probe-g0-n5', value: 50 });
  assert.equal(encode({ name: 'a', value: -7 }).toString(), 'a:-7');
});

test('published message: parses what it has encoded', () => {
  fc.assert(
    fc.property(
      NAMES,
      fc.integer(),
      fc.constantFrom('', ' ', '\n', '\r\n', ' \t'),
      (name, value, blanks) => {
        const text = encode({ name, value }).toString();
        const [, digits] = text.split(':');
        const padded = Buffer.from(`${name}:${blanks}${digits}${blanks}`);
        assert.equal(parse(padded), { name, value });
      },
    ),
    { seed: 1 },
  );
});

const NO_MESSAGES = [
  '',
  'a',
  ':',
  'a:',
  ':5',
  'a:b',
  'a:5:6',
  'a::5',
  'a:5x',
  'a:1.5',
  'a:0x5',
  'a:1 2',
  'a:--1',
  'a:2147483648',
  'a:-2147483649',
  `a:${'9'.repeat(400)}`,
  `${'a'.repeat(1023)}:5`,
  'GET / HTTP/1.1\r\n',
];

test('published message: refuses invalid messages and random bytes', () => {
  for (const text of NO_MESSAGES) assert.is(parse(Buffer.from(text)), null, text);
  assert.is(parse(Uint8Array.of(0xff, 0x3a, 0x35)), null, 'not UTF-8');
  assert.is.not(parse(Buffer.from(`${'a'.repeat(1022)}:5`)), null, '1024 bytes');
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 1100 }), (bytes) => {
      const message = parse(bytes);
      if (message !== null) assert.ok(Number.isInteger(message.value) && message.name.length > 0);
    }),
    { seed: 1 },
  );
});

testInTime('partner: answers name:value with its new value and closes', () =>
  withNode({}, {}, async ({ peerPort, controller }) => {
    assert.is(await sendRaw(peerPort, 'sim-g0-n2:60'), 'sim-g0-n5:50');
    assert.is(await sendRaw(peerPort, 'sim-g0-n2:7'), 'sim-g0-n5:7');
    assert.is(await sendRaw(peerPort, 'sim-g0-n7:-12'), 'sim-g0-n5:-12');
    assert.is(await sendRaw(peerPort, 'sim-g0-n7:0'), 'sim-g0-n5:-12');
    assert.equal(controller.node.history(), [50, 50, 7, -12, -12], 'a participation each');
  }),
);

testInTime('partner: ignores blanks and line ends around the value', () =>
  withNode({}, {}, async ({ peerPort }) => {
    assert.is(await sendRaw(peerPort, 'sim-g0-n2: 9\n'), 'sim-g0-n5:9');
    assert.is(await sendRaw(peerPort, 'sim-g0-n2:8\r\n'), 'sim-g0-n5:8');
  }),
);

testInTime(
  'partner: also of nodes that are not in NEIGHBORS, with and without memory',
  async () => {
    for (const ALGORITHM of ['default', 'default_memory', 'default_complex_memory']) {
      await withNode({ ALGORITHM, PRIOR_PARTNER_FACTOR: '0.5' }, {}, async (node, _, lines) => {
        assert.is(await sendRaw(node.peerPort, 'stranger:9'), 'sim-g0-n5:9');
        assert.match(lines.at(-1)?.message ?? '', 'not in NEIGHBORS');
        assert.equal(lines.at(-1)?.fields, { node: 'sim-g0-n5', partner: 'stranger' });
      });
    }
  },
);

testInTime('partner: messages that break the published node have no effect', () =>
  withNode({}, {}, async ({ peerPort, controller }) => {
    for (const text of NO_MESSAGES) {
      if (text !== '') assert.is(await sendRaw(peerPort, text, null), '', text);
    }
    assert.is(await sendRaw(peerPort, 'x'.repeat(1_000_000)), '');
    await new Promise<void>((resolve) => {
      const empty = connect(peerPort, '127.0.0.1', () => empty.end());
      empty.on('close', () => resolve());
    });
    const reset = connect(peerPort, '127.0.0.1', () => reset.resetAndDestroy());
    assert.equal(controller.node.history(), [50]);
    assert.is(await sendRaw(peerPort, 'sim-g0-n2:40'), 'sim-g0-n5:40');
  }),
);

testInTime('partner: thousands of silent connections do not block others', () =>
  withNode({}, {}, async ({ peerPort, port }) => {
    const sockets = await Promise.all(
      Array.from({ length: 600 }, (_, index) => {
        const socket = connect(index % 2 === 0 ? peerPort : port, '127.0.0.1');
        socket.on('error', () => {});
        return new Promise<typeof socket>((done) => socket.on('connect', () => done(socket)));
      }),
    );
    assert.is(await sendRaw(peerPort, 'sim-g0-n2:40'), 'sim-g0-n5:40');
    assert.is((await runnerOf(`http://127.0.0.1:${port}`).currentValue({})).value, 40);
    for (const socket of sockets) socket.destroy();
  }),
);

testInTime('initiator: sends name:value in one write, and takes the smaller value', () =>
  withPeer(
    () => 'sim-g0-n2:20',
    async (address, received) => {
      const asked: string[] = [];
      const addressOf = (name: string) => {
        asked.push(name);
        return address;
      };
      await withNode({}, { addressOf }, async ({ controller }, url) => {
        await runnerOf(url).gossip({});
        assert.is(controller.node.value(), 20);
        await runnerOf(url).gossip({});
        assert.equal(received.map(String), ['sim-g0-n5:\t50\n', 'sim-g0-n5:\t20\n']);
        assert.equal(controller.node.history(), [50, 20, 20]);
        assert.ok(asked.every((name) => ['sim-g0-n2', 'sim-g0-n7'].includes(name)));
      });
    },
  ),
);

testInTime('initiator: counts a reply with a larger value, or with blanks, as an exchange', () =>
  withPeer(
    () => 'sim-g0-n2: 70 \n',
    (address) =>
      withNode({}, { addressOf: () => address }, async ({ controller }, url) => {
        await runnerOf(url).gossip({});
        assert.equal(controller.node.history(), [50, 50]);
      }),
  ),
);

testInTime('initiator: answers the call only after the exchange', () => {
  const reply = Promise.withResolvers<string>();
  return withPeer(
    () => reply.promise,
    (address, received) =>
      withNode({}, { addressOf: () => address }, async ({ controller }, url) => {
        const call = runnerOf(url)
          .gossip({})
          .then(() => controller.node.value());
        while (received.length === 0) await sleep(5);
        assert.is((await runnerOf(url).currentValue({})).value, 50);
        reply.resolve('sim-g0-n2:20');
        assert.is(await call, 20);
      }),
  );
});

testInTime(
  'initiator: a neighbor that is unreachable is logged, answered OK, and changes nothing',
  async () => {
    const nobody = { host: '127.0.0.1', port: await freePort() };
    const unknown = { host: 'no-such-name.invalid', port: 90 };
    for (const address of [nobody, unknown]) {
      await withNode({}, { addressOf: () => address }, async ({ controller }, url, lines) => {
        await runnerOf(url).gossip({});
        assert.equal(controller.node.history(), [50]);
        assert.is(lines.at(-1)?.message, 'a neighbor is unreachable');
        assert.match(String(lines.at(-1)?.fields.partner), /^sim-g0-n[27]$/);
      });
    }
  },
);

testInTime(
  'initiator: a neighbor that resets the connection has not read, so nothing has happened',
  async () => {
    const server = createServer((socket) => {
      socket.on('error', () => {});
      socket.resetAndDestroy();
    });
    const port = await listenOn(server, { host: '127.0.0.1', port: 0 }, '');
    const addressOf = () => ({ host: '127.0.0.1', port });
    await withNode({}, { addressOf }, async ({ controller }, url, lines) => {
      await runnerOf(url).gossip({});
      assert.equal(controller.node.history(), [50]);
      assert.is(lines.at(-1)?.message, 'a neighbor is unreachable');
    });
    server.close();
  },
);

testInTime(
  'initiator: without a valid answer the call fails, since the neighbor may have taken part',
  async () => {
    for (const answer of ['', 'sim-g0-n2', 'sim-g0-n2:x', 'sim-g0-n2:\t4', null]) {
      await withPeer(
        () => answer,
        (address) =>
          withNode({}, { addressOf: () => address }, async ({ controller }, url) => {
            const error = await runnerOf(url).gossip({}).catch(ConnectError.from);
            assert.instance(error, ConnectError, String(answer));
            assert.is((error as ConnectError).code, Code.Aborted);
            assert.match(
              (error as ConnectError).rawMessage,
              /sim-g0-n5 with sim-g0-n[27] was lost/,
            );
            assert.equal(controller.node.history(), [50]);
          }),
      );
    }
  },
);

testInTime('initiator: a strict neighbor needs PEER_FRAMING=False, which the error names', () =>
  withPeer(
    (bytes) => (/^[^:]+:-?\d+$/.test(bytes) ? 'b:3' : null),
    async ({ port }, received) => {
      const gossip = (variables) =>
        withNode({ NEIGHBORS: `b=127.0.0.1:${port}`, ...variables }, {}, (_, url) =>
          runnerOf(url).gossip({}),
        );
      assert.match(await gossip({}).catch(String), 'set PEER_FRAMING to false');
      await gossip({ PEER_FRAMING: 'False' });
      assert.equal(received.map(String), ['sim-g0-n5:\t50\n', 'sim-g0-n5:50']);
    },
  ),
);

testInTime('initiator: does not blame framing if it is off, or was understood', async () => {
  for (const [PEER_FRAMING, answers] of [
    ['False', [null]],
    ['True', ['b:3', null]],
  ]) {
    await withPeer(
      () => answers.shift(),
      ({ port }) =>
        withNode({ NEIGHBORS: `b=127.0.0.1:${port}`, PEER_FRAMING }, {}, async (_, url) => {
          while (answers.length > 1) await runnerOf(url).gossip({});
          const error = await runnerOf(url).gossip({}).catch(String);
          assert.match(error, 'it closed without an answer: it is unknown');
        }),
    );
  }
});

testInTime('initiator: does not blame framing for a neighbor that is frozen', () =>
  withPeer(
    () => new Promise(() => {}),
    ({ port }) =>
      withNode({ NEIGHBORS: `b=127.0.0.1:${port}` }, {}, async (_, url) => {
        const error = await runnerOf(url).gossip({}).catch(String);
        assert.match(error, /no answer in \d+ ms: it is unknown/);
      }),
  ),
);

testInTime('initiator: does not blame framing for a neighbor that frames its own requests', () =>
  withPeer(
    () => null,
    ({ port }) =>
      withNode({ NEIGHBORS: `b=127.0.0.1:${port}` }, {}, async ({ peerPort }, url) => {
        await sendRaw(peerPort, 'b:3');
        assert.match(await runnerOf(url).gossip({}).catch(String), 'PEER_FRAMING');
        await sendRaw(peerPort, 'b:\t3\n', null);
        const error = await runnerOf(url).gossip({}).catch(String);
        assert.match(error, 'it closed without an answer: it is unknown');
      }),
  ),
);

testInTime('initiator: stops waiting at the deadline', () =>
  withPeer(
    () => new Promise(() => {}),
    async (address) => {
      const message = { name: 'a', value: 1 };
      const reply = await createTcpClient(100).exchange(address, message);
      assert.equal(reply, { kind: 'lost', reason: 'no answer in 100 ms' });
    },
  ),
);

testInTime('initiator: plays the exchanges of a node one after the other', async () => {
  let open = 0;
  let most = 0;
  await withPeer(
    async () => {
      most = Math.max(most, ++open);
      await sleep(30);
      open--;
      return 'sim-g0-n2:20';
    },
    (address) =>
      withNode({}, { addressOf: () => address }, async ({ controller }, url) => {
        const runner = runnerOf(url);
        await Promise.all([runner.gossip({}), runner.gossip({}), runner.gossip({})]);
        assert.is(most, 1);
        assert.is(controller.node.history().length, 4);
      }),
  );
});

testInTime('two nodes that initiate exchanges with each other at once both answer', async () => {
  const ports = new Map<string, number>();
  const addressOf = (name: string) => ({ host: '127.0.0.1', port: ports.get(name) ?? 0 });
  const a = { HOSTNAME: 'a-n0', NEIGHBORS: 'b-n1', NODE_VALUE: '1' };
  const b = { HOSTNAME: 'b-n1', NEIGHBORS: 'a-n0', NODE_VALUE: '2' };
  await withNode(a, { addressOf }, (first, firstUrl) =>
    withNode(b, { addressOf }, async (second, secondUrl) => {
      ports.set('a-n0', first.peerPort).set('b-n1', second.peerPort);
      for (let turn = 1; turn <= 20; turn++) {
        await Promise.all([runnerOf(firstUrl).gossip({}), runnerOf(secondUrl).gossip({})]);
        assert.is(first.controller.node.history().length, 1 + 2 * turn);
        assert.is(second.controller.node.history().length, 1 + 2 * turn);
      }
      assert.is(second.controller.node.value(), 1);
    }),
  );
});

test('framed message: is incomplete until its last byte', () => {
  fc.assert(
    fc.property(
      NAMES,
      fc.integer(),
      fc.constantFrom('keep-alive', 'close'),
      (name, value, framing) => {
        const bytes = encode({ name, value }, framing);
        for (let end = 0; end < bytes.length; end++)
          assert.is(parsePeerMessage(bytes.subarray(0, end)), 'incomplete');
        assert.equal(parsePeerMessage(bytes), { message: { name, value }, framing });
      },
    ),
    { seed: 1 },
  );
});

testInTime('partner: a framed 42 is never taken for 4', () =>
  withNode({}, {}, async ({ peerPort, controller }) => {
    assert.is(await sendRaw(peerPort, 'b:\t4', null), '');
    assert.is(await sendRaw(peerPort, 'b:\t4', '2\n', null), 'sim-g0-n5:\t42\n');
    assert.equal(controller.node.history(), [50, 42]);
    assert.is(controller.counters.refused, 1);
  }),
);

/** Starts a server that replies with the message itself, and collects its connections. */
function onEcho(what, use) {
  testInTime(what, async () => {
    const { server, close } = createTcpServer((message) => message);
    const sockets = [];
    server.on('connection', (socket) => sockets.push(socket));
    const host = '127.0.0.1';
    const address = { host, port: await listenOn(server, { host, port: 0 }, '') };
    const client = createTcpClient();
    async function echo(value, to = address) {
      const message = { name: 'ä', value };
      assert.equal(await client.exchange(to, message), { kind: 'reply', message });
    }
    await use({ address, sockets, client, echo, close }).finally(close);
  });
}

onEcho('exchanges survive a link that delivers single bytes', async ({ address, echo }) => {
  const trickle = (from, to) =>
    from
      .on('close', () => to.destroy())
      .on('data', async (bytes) => {
        for (const byte of bytes) {
          to.write(Uint8Array.of(byte));
          await sleep(3);
        }
      });
  const link = createServer({ noDelay: true }, (caller) => {
    const partner = connect({ ...address, noDelay: true });
    trickle(caller, partner);
    trickle(partner, caller);
  });
  const port = await listenOn(link, { ...address, port: 0 }, '');
  for (const value of [42, -1234]) await echo(value, { ...address, port });
  link.close();
});

onEcho(
  'exchanges share a connection until it closes',
  async ({ address, sockets, client, echo, close }) => {
    for (const value of [3, 2, 1]) await echo(value);
    assert.is(sockets.length, 1);
    await once(sockets[0].end(), 'close');
    await echo(0);
    assert.is(sockets.length, 2);
    await close();
    assert.is((await client.exchange(address, { name: 'a', value: 1 })).kind, 'unreachable');
  },
);

onEcho(
  'a request that crosses the goodbye is not lost',
  async ({ address, client, echo, close }) => {
    await echo(1);
    const [reply] = await Promise.all([client.exchange(address, { name: 'a', value: 1 }), close()]);
    assert.equal(reply, { kind: 'unreachable', reason: 'it has stopped' });
  },
);

onEcho('beyond 256 kept connections, a reply ends its own', async ({ address, sockets, echo }) => {
  for (let i = 0; i < 256; i++) await createTcpClient().exchange(address, { name: 'a', value: i });
  assert.is(await sendRaw(address.port, 'a:\t1\n'), 'a:\t1\r\n');
  for (const value of [2, 3]) await echo(value);
  assert.is(sockets.length, 259);
  assert.not.ok(sockets.slice(0, 256).some(({ destroyed }) => destroyed));
});

test.run();
