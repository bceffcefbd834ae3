import { setTimeout as sleep } from 'node:timers/promises';
import { create as createMessage, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { PeerFrameSchema } from '../../base/gen/gossip/v1/peer_pb.ts';
import { slow } from '../../base/slow.fixture.ts';
import { makeCertificates } from '../../server/tls/make-certificates.ts';
import { MAX_LIVE_MESSAGE_BYTES } from '../../simulator/model/time/settings.ts';
import {
  createFrameDecoder,
  readFrame,
  tryReadMessage,
  writeHello,
  writeMessage,
} from './frames.ts';
import { createReassemblerFactory } from './reassembly.ts';
import { ending } from './request.fixture.ts';
import { answersIn, bytesOf, callAsStranger, listenAsStranger } from './stranger.fixture.ts';
import { type CreateTcp, tcpTest } from './tcp.fixture.ts';
import { MAX_QUEUED, type TcpSettings, type TcpTransport } from './tcp.ts';
import type { TransportError } from './transport.ts';

const token = 'secret';
const HELLO = bytesOf((frames) => writeHello(frames, token));
const PART = 16_381;
const soon = new Date(Date.now() + 3_600_000);
const [ours, theirs] = await Promise.all([makeCertificates(soon), makeCertificates(soon)]);

/** Most are at the limits of varints and frames. */
const lengths = fc.oneof(
  fc.nat(70_000),
  fc
    .tuple(fc.constantFrom(3, 127, PART, 2 * PART, 2 ** 16), fc.integer({ min: -3, max: 3 }))
    .map(([limit, by]) => limit + by),
);
const messages = fc
  .tuple(lengths, lengths, fc.uint8Array({ minLength: 1 }))
  .map(([length, size, pattern]) => {
    const content = Buffer.alloc(length, pattern);
    return { content, size, padded: Buffer.concat([content], Math.max(length, size)) };
  });

function frameOf(kind: 'message' | 'part', value: Uint8Array, id = 0): Uint8Array {
  const frame = createMessage(PeerFrameSchema, { id, body: { case: kind, value } });
  return bytesOf((frames) => frames.bytes(toBinary(PeerFrameSchema, frame)));
}

const parts = (count: number) => Array(count).fill(frameOf('part', new Uint8Array(PART)));
const areSame = (a: readonly Buffer[], b: readonly Buffer[]) =>
  a.length === b.length && a.every((one, index) => one.equals(b[index]));

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await sleep(5);
}

async function receiver(create: CreateTcp, settings: TcpSettings = { token }) {
  const got: Buffer[] = [];
  const host = create({ ...settings, onMessage: (bytes) => void got.push(Buffer.from(bytes)) });
  return { host, got, address: await host.listen(({ value }) => ({ value })) };
}

/** Posts a message, and resolves when it may be lost. */
function lossOf(sender: TcpTransport, address: string, size = 1): Promise<TransportError> {
  return new Promise((resolve) => sender.post(address, Uint8Array.of(1), size, resolve));
}

test('the frames of a message are those that protobuf-es writes and reads', () => {
  const property = fc.property(messages, ({ content, padded }) => {
    const expected: Uint8Array[] = [];
    let rest = padded;
    for (; rest.length > PART; rest = rest.subarray(PART)) {
      expected.push(frameOf('part', rest.subarray(0, PART)));
    }
    const written = bytesOf((frames) => writeMessage(frames, content, padded.length));
    assert.ok(Buffer.concat([...expected, frameOf('message', rest)]).equals(written));
    createFrameDecoder((frame) => {
      assert.is(tryReadMessage(frame) !== null, readFrame(frame).body.case === 'message');
      assert.ok(rest.equals(tryReadMessage(frame) ?? rest));
    }).push(written);
  });
  fc.assert(property, { seed: 1 });
});

test('the fast reader takes no frame that protobuf-es reads otherwise', () => {
  const bytes = fc.array(fc.constantFrom(0, 1, 2, 3, 8, 0x32, 0x80, 0x81), { maxLength: 4 });
  const property = fc.property(bytes, (rest) => {
    const frame = Uint8Array.of(0x32, ...rest);
    const message = tryReadMessage(frame);
    if (message !== null) assert.equal(readFrame(frame).body, { case: 'message', value: message });
  });
  fc.assert(property, { seed: 1, numRuns: 2000 });
});

test('messages are whole, padded and in order, wherever the stream is cut', () => {
  const cuts = fc.array(fc.oneof(fc.integer({ min: 1, max: 3 }), lengths), { maxLength: 40 });
  const property = fc.property(fc.array(messages, { maxLength: 5 }), cuts, (sent, pieces) => {
    const got: Buffer[] = [];
    const keep = (bytes: Uint8Array) => void got.push(Buffer.from(bytes));
    const joiner = createReassemblerFactory(keep, 2 ** 17)(() => assert.unreachable());
    const decoder = createFrameDecoder((frame) => {
      const { body } = readFrame(frame);
      joiner.add(body.value as Uint8Array, body.case === 'message');
    });
    let stream = bytesOf((frames) => {
      for (const { content, padded } of sent) writeMessage(frames, content, padded.length);
    });
    for (const length of [...pieces, Infinity]) {
      const chunk = stream.subarray(0, length);
      decoder.push(chunk);
      // Nothing may rely on a chunk after its time.
      chunk.fill(0xff);
      stream = stream.subarray(length);
    }
    const expected = sent.map(({ padded }) => padded);
    return areSame(got, expected);
  });
  fc.assert(property, { seed: 1 });
});

for (const credentials of [undefined, ours.host]) {
  tcpTest(`messages arrive in order ${credentials ? 'with' : 'without'} TLS`, async (create) => {
    const { got, address } = await receiver(create, { token, credentials });
    const sender = create({ token, credentials });
    const sent = fc.sample(messages, { seed: 1, numRuns: 100 });
    const size = MAX_LIVE_MESSAGE_BYTES;
    const content = Buffer.of(7);
    sent.splice(50, 0, { content, size, padded: Buffer.concat([content], size) });
    for (const [index, { content, size }] of sent.entries()) {
      sender.post(address, content, size, () => {});
      content.fill(0xff);
      if (index % 30 === 0) assert.is(await ending(sender, address, { value: index }), index);
    }
    await until(() => got.length === sent.length && sender.queued() === 0);
    const expected = sent.map(({ padded }) => padded);
    assert.ok(areSame(got, expected));
    assert.is(sender.traffic.connections, 1);
  });
}

tcpTest('takes messages only from peers that have shown the current token', async (create) => {
  const { host, got, address } = await receiver(create, {});
  for (const size of [1, 100_000]) await lossOf(create(), address, size);
  await lossOf(create({ token }), address);
  host.useToken(token);
  for (const wrong of ['', 'secre']) await lossOf(create({ token: wrong }), address);
  for (const kind of ['message', 'part'] as const) {
    const { socket, closed } = await callAsStranger(address);
    socket.write(Buffer.concat([frameOf(kind, new Uint8Array(2000)), HELLO]));
    assert.is((await closed).length, 0);
  }
  assert.is(got.length, 0);
  const peer = create({ token });
  peer.post(address, Uint8Array.of(1), 1, () => {});
  await until(() => got.length === 1);
  host.useToken('another');
  await lossOf(peer, address);
  assert.is((await lossOf(peer, address)).message, `${address}: this host requires its token`);
  assert.is(got.length, 1);
});

tcpTest('takes messages only from peers with the certificate of a host', async (create) => {
  const { got, address } = await receiver(create, { token, credentials: ours.host });
  const foreign = { ...theirs.host, ca: ours.host.ca };
  for (const credentials of [undefined, ours.runner, foreign]) {
    await lossOf(create({ token, credentials }), address);
  }
  assert.is(got.length, 0);
});

tcpTest('a malformed or endless message closes its own connection only', async (create) => {
  const { got, address } = await receiver(create);
  const good = await callAsStranger(address);
  good.socket.write(Buffer.concat([HELLO, ...parts(1)]));
  for (const frames of [
    [frameOf('message', new Uint8Array(PART + 1))],
    [frameOf('part', new Uint8Array(0))],
    [frameOf('part', new Uint8Array(1023))],
    [Uint8Array.of(3, 0x32, 9, 0)],
    parts(1025),
    [...parts(1024), frameOf('message', new Uint8Array(MAX_LIVE_MESSAGE_BYTES - 1024 * PART + 1))],
  ]) {
    const { socket, closed } = await callAsStranger(address);
    socket.write(Buffer.concat([HELLO, ...frames, frameOf('message', Uint8Array.of(1))]));
    await closed;
  }
  // Another encoder may write further fields.
  good.socket.end(frameOf('message', Uint8Array.of(1), 5));
  await good.closed;
  assert.equal(
    got.map(({ length }) => length),
    [PART + 1],
  );
});

tcpTest('unfinished messages share one limit, and the oldest gives way', async (create) => {
  const limits = { unfinished: 10 * PART };
  const { host, got, address } = await receiver(create, { token, limits });
  const bytes = Buffer.concat([HELLO, ...parts(4)]);
  const stalled = [];
  for (let count = 1; count <= 5; count++) {
    stalled.push(await callAsStranger(address));
    stalled.at(-1)!.socket.write(bytes);
    await until(() => host.traffic.receivedBytes === count * bytes.length);
  }
  const peer = create({ token });
  for (let count = 0; count < 3; count++) peer.post(address, Uint8Array.of(1), 7 * PART, () => {});
  await until(() => got.length === 3);
  for (const { closed } of stalled.slice(0, 4)) {
    assert.equal(answersIn(await closed), ['0: refusal 6']);
  }
  stalled[4].socket.end(frameOf('message', Uint8Array.of(1)));
  await stalled[4].closed;
  assert.is(got[3].length, 4 * PART + 1);
});

tcpTest(
  'messages for a peer that does not read are limited, and can be dropped',
  async (create) => {
    const deaf = await listenAsStranger((socket) => socket.pause());
    const { got, address } = await receiver(create);
    const sender = create({ token });
    const losses: TransportError[] = [];
    while (losses.length === 0) {
      sender.post(deaf.address, Uint8Array.of(1), 2 ** 22, (error) => losses.push(error));
      assert.ok(sender.queued() < 1.001 * MAX_QUEUED);
      await sleep(0);
    }
    assert.ok(sender.queued() > MAX_QUEUED - 2 ** 22);
    assert.is(losses[0].refusal, 'overloaded');
    assert.is(
      losses[0].message,
      `more than 256 MiB of messages are waiting to be sent; the peer with the largest backlog is ${deaf.address}`,
    );
    sender.dropMessages();
    assert.is(sender.queued(), 0);
    sender.post(address, Uint8Array.of(1), 2 ** 23, () => {});
    await until(() => got.length === 1);
    deaf.close();
    await sender.close();
    assert.is(losses.length, 1);
  },
  slow(test),
);

test.run();
