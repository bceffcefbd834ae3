import { once } from 'node:events';
import { create as createMessage, toBinary } from '@bufbuild/protobuf';
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { PeerFrameSchema } from '../../base/gen/gossip/v1/peer_pb.ts';
import { HELD, withHeldTimers } from '../../base/runtime/clocks.fixture.ts';
import { within } from '../../server/within.fixture.ts';
import { writeHello, writeReply, writeRequest } from './frames.ts';
import { ending, request } from './request.fixture.ts';
import { answersIn, bytesOf, callAsStranger, listenAsStranger } from './stranger.fixture.ts';
import { type CreateTcp, tcpTest } from './tcp.fixture.ts';
import type { TcpSettings } from './tcp.ts';
import { type ExchangeHandler, refused } from './transport.ts';

const HELLO = bytesOf((frames) => writeHello(frames, ''));

function requests(count: number, first = 1): Uint8Array {
  return bytesOf((frames) => {
    for (let id = first; id < first + count; id++) {
      writeRequest(frames, id, request({ initiator: id, value: id }));
    }
  });
}

/** Tests a host that answers with the received value. Afterwards it must still do so on an existing connection. */
function hostTest(
  title: string,
  body: (address: string, create: CreateTcp) => Promise<void>,
  settings: TcpSettings = {},
  handler: ExchangeHandler = ({ value }) => ({ value }),
): void {
  tcpTest(title, async (create) => {
    const host = create(settings);
    const peer = create({ token: settings.token });
    const address = await host.listen(handler);
    assert.is(await ending(peer, address, { value: 1 }), 1);
    await body(address, create);
    assert.is(await ending(peer, address, { value: 2, round: 2 }), 2);
    assert.is(peer.traffic.connections, 1, 'the peer kept its connection');
  });
}

hostTest('garbage closes its own connection only', async (address) => {
  const pieces = fc.sample(fc.uint8Array({ minLength: 20, maxLength: 2000 }), {
    seed: 1,
    numRuns: 60,
  });
  pieces.push(Buffer.from('GET / HTTP/1.1\r\n\r\n'), Buffer.from('probe-g0-n5:50'));
  pieces.push(Uint8Array.of(0), Uint8Array.of(1, 0));
  for (const piece of pieces) {
    for (const before of [new Uint8Array(), HELLO]) {
      const { socket, closed } = await callAsStranger(address);
      // An invalid rest, in case the piece is the beginning of a frame.
      socket.write(Buffer.concat([before, piece, new Uint8Array(20_000).fill(0xff)]));
      assert.is((await closed).length, 0);
    }
  }
});

hostTest('an unexpected frame closes the connection', async (address) => {
  const noId = bytesOf((frames) => writeRequest(frames, 0, request()));
  const reply = bytesOf((frames) => writeReply(frames, 1, { value: 1 }));
  const empty = Uint8Array.of(0);
  const first = [requests(1), reply, empty];
  const later = [HELLO, noId, reply, empty].map((bytes) => Buffer.concat([HELLO, bytes]));
  for (const bytes of [...first, ...later]) {
    const { socket, closed } = await callAsStranger(address);
    socket.write(bytes);
    assert.is((await closed).length, 0);
  }
});

hostTest('a frame length of 4 GiB closes the connection immediately', async (address) => {
  for (const before of [new Uint8Array(), HELLO]) {
    const { socket, closed } = await callAsStranger(address);
    socket.write(Buffer.concat([before, new BinaryWriter().uint32(2 ** 32 - 1).finish()]));
    assert.is((await closed).length, 0);
  }
});

hostTest(
  'closes connections without a complete hello after a while',
  (address, create) =>
    withHeldTimers(async (expire) => {
      const silent = await callAsStranger(address);
      const half = await callAsStranger(address);
      half.socket.write(HELLO.subarray(0, 2));
      const drip = await callAsStranger(address);
      drip.socket.write(Uint8Array.of(0x80));
      // The host accepts connections in order, so it has the others when it answers this one.
      const peer = create();
      assert.is(await ending(peer, address, { value: 3 }), 3);
      drip.socket.write(Uint8Array.of(0x80));
      expire();
      await Promise.all([silent.closed, half.closed, drip.closed]);
      assert.is(await ending(peer, address, { value: 4, round: 2 }), 4);
      assert.is(peer.traffic.connections, 1, 'a hello ends the deadline');
    }),
  { limits: { handshake: HELD } },
);

hostTest('half a request does not block other peers', async (address) => {
  const { socket, closed } = await callAsStranger(address);
  const bytes = requests(2);
  socket.write(Buffer.concat([HELLO, bytes.subarray(0, bytes.length - 3)]));
  const [answer] = await once(socket, 'data');
  assert.equal(answersIn(answer), ['1: 1']);
  socket.write(bytes.subarray(bytes.length - 3));
  assert.equal(answersIn((await once(socket, 'data'))[0]), ['2: 2']);
  socket.end();
  await closed;
});

hostTest(
  'closes the oldest silent connections',
  async (address, create) => {
    const strangers = [];
    for (let i = 0; i < 400; i++) strangers.push(await callAsStranger(address));
    let open = 400;
    for (const { closed } of strangers) closed.then(() => open--);
    await Promise.all(strangers.slice(0, 350).map(({ closed }) => closed));
    const newcomer = create();
    assert.is(await ending(newcomer, address, { value: 3 }), 3);
    assert.ok(open >= 49 && open <= 50, `${open} are open`);
    for (const { socket } of strangers) socket.destroy();
  },
  { limits: { silent: 50 } },
);

hostTest(
  'refuses connections over the limit as overloaded',
  async (address, create) => {
    const second = create();
    const third = create();
    assert.is(await ending(second, address, { value: 3 }), 3);
    assert.is(await ending(third, address, { value: 4 }), 'refused overloaded');
    await second.close();
    let end: number | string = '';
    while (end !== 5) end = await ending(third, address, { value: 5 });
    assert.is(end, 5);
  },
  { limits: { connections: 2 } },
);

hostTest('refuses another version of the protocol', async (address) => {
  const { socket, closed } = await callAsStranger(address);
  const hello = createMessage(PeerFrameSchema, { body: { case: 'hello', value: { version: 2 } } });
  socket.write(bytesOf((frames) => frames.bytes(toBinary(PeerFrameSchema, hello))));
  assert.equal(answersIn(await closed), ['0: refusal 2']);
});

hostTest(
  'accepts no values without the token',
  async (address, create) => {
    const tokens = ['', 'wrong', 'secre', 'secret2', 'Secret'];
    for (const token of tokens) {
      const stranger = create({ token });
      assert.is(await ending(stranger, address, { value: -1 }), 'refused wrong-token!');
      const { socket, closed } = await callAsStranger(address);
      const hello = bytesOf((frames) => writeHello(frames, token));
      socket.write(Buffer.concat([hello, requests(50)]));
      assert.equal(answersIn(await closed), ['0: refusal 1']);
    }
    const { socket, closed } = await callAsStranger(address);
    socket.write(requests(50));
    assert.equal(answersIn(await closed), []);
  },
  { token: 'secret' },
  ({ value }) => {
    assert.ok(value > 0, 'accepted a value without the token');
    return { value };
  },
);

tcpTest('changing the token closes connections that used the old one', async (create) => {
  const host = create();
  const address = await host.listen(({ value }) => ({ value }));
  const peer = create();
  assert.is(await ending(peer, address, { value: 1 }), 1);
  const { socket, closed } = await callAsStranger(address);
  socket.write(HELLO);
  host.useToken('secret');
  assert.is((await within('the stranger is closed', closed)).length, 0);
  let end = await ending(peer, address, { value: 2 });
  if (end === 'closed') end = await ending(peer, address, { value: 2 });
  assert.is(end, 'refused wrong-token!');
  peer.useToken('secret');
  assert.is(await ending(peer, address, { value: 3 }), 3);
});

/** Waits until a count does not change for a while. */
async function settled(count: () => number): Promise<void> {
  let before = -1;
  while (before !== count()) {
    before = count();
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
}

/** Waits for a condition, up to the time limit of the test. */
async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 5));
}

tcpTest('stops reading from a peer that does not read its answers', async (create) => {
  let applied = 0;
  const host = create();
  // Long answers, so that a few fill the buffers.
  const answer = refused('unspecified', 'x'.repeat(1000));
  const address = await host.listen(() => {
    applied++;
    return answer;
  });
  const { socket, closed } = await callAsStranger(address);
  socket.pause();
  socket.write(HELLO);
  const batch = requests(2000);
  const most = 2000;
  let sent = 0;
  // Writes until both sides are blocked: the answers fill the buffers of both sockets, and then the requests do.
  while (sent < most && applied === sent * 2000) {
    for (let i = 0; i < 10; i++) socket.write(batch);
    sent += 10;
    await settled(() => applied);
  }
  assert.ok(applied < sent * 2000, `${applied} of ${sent * 2000} were read`);
  const stopped = applied;
  socket.resume();
  await until(() => applied === sent * 2000);
  assert.ok(applied > stopped);
  socket.destroy();
  await closed;
});

tcpTest(
  'stops reading from a peer with too many pending requests until some are answered',
  async (create) => {
    const answers: (() => void)[] = [];
    const host = create({ limits: { pending: 100 } });
    const address = await host.listen(
      ({ value }) => new Promise((resolve) => void answers.push(() => resolve({ value }))),
    );
    const initiator = create();
    const count = 20_000;
    let ended = 0;
    for (let i = 1; i <= count; i++) {
      initiator.send(address, request({ initiator: i, value: i }), () => ended++);
    }
    await until(() => answers.length > 100);
    await settled(() => answers.length);
    assert.ok(answers.length < 10_000, `${answers.length} are in hand`);
    const timer = setInterval(() => {
      for (const answer of answers.splice(0)) answer();
    }, 1);
    await until(() => ended === count);
    clearInterval(timer);
  },
);

/** Returns the result of an exchange with such a server. */
async function endingAt(create: CreateTcp, onSocket: Parameters<typeof listenAsStranger>[0]) {
  const server = await listenAsStranger(onSocket);
  try {
    return await ending(create(), server.address);
  } finally {
    server.close();
  }
}

tcpTest('a peer that answers garbage is not retried', async (create) => {
  const garbage = [
    Buffer.from('HTTP/1.1 400 Bad Request\r\n'.repeat(10)),
    new BinaryWriter().uint32(2 ** 32 - 1).finish(),
    Uint8Array.of(0),
    HELLO,
    requests(1),
    Uint8Array.of(3, 0xff, 0xff, 0xff),
  ];
  for (const bytes of garbage)
    assert.is(await endingAt(create, (socket) => socket.write(bytes)), 'garbage!');
});

tcpTest('a peer that closes the connection can be retried', async (create) => {
  assert.is(await endingAt(create, (socket) => socket.end()), 'closed');
  assert.is(await endingAt(create, (socket) => socket.destroy()), 'closed');
  assert.is(await endingAt(create, (socket) => socket.once('data', () => socket.end())), 'closed');
});

tcpTest('ignores an answer without a request', async (create) => {
  const end = await endingAt(create, (socket) => {
    socket.once('data', () => {
      socket.write(bytesOf((frames) => writeReply(frames, 77, { value: 7 })));
      socket.write(bytesOf((frames) => writeReply(frames, 1, { value: 8 })));
      socket.write(bytesOf((frames) => writeReply(frames, 1, { value: 9 })));
    });
  });
  assert.is(end, 8);
});

tcpTest('replaces a connection that is silent for too long', async (create) => {
  let calls = 0;
  const server = await listenAsStranger((socket) => {
    if (++calls === 1) socket.resume();
    else
      socket.once('data', () =>
        socket.write(bytesOf((frames) => writeReply(frames, 1, { value: 8 }))),
      );
  });
  const initiator = create({ deadline: 100 });
  assert.is(await ending(initiator, server.address), 'timeout');
  assert.is(await ending(initiator, server.address, {}, 120_000), 8);
  assert.is(calls, 2);
  server.close();
});

test.run();
