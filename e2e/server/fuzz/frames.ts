import { create, toBinary } from '@bufbuild/protobuf';
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import fc from 'fast-check';
import { PeerFrameSchema, PeerRequestSchema } from '../../../src/base/gen/gossip/v1/peer_pb.ts';
import { encodeEnvelope } from '../../../src/hosts/converters/envelope.ts';
import { RUN_ID } from '../../../src/hosts/server/live.fixture.ts';
import { writeHello, writeMessage } from '../../../src/hosts/transport/frames.ts';
import { spoiled } from './bytes.ts';
import { anyMessage } from './messages.ts';

/** Most frames have the epoch for which the hosts are configured, 1. */
const request = fc
  .record({
    id: fc.integer({ min: 1, max: 9 }),
    epoch: fc.constantFrom(1n, 1n, 1n, 0n, 2n, 2n ** 60n),
    any: anyMessage(PeerRequestSchema),
  })
  .map(({ id, epoch, any }) =>
    create(PeerFrameSchema, { id, body: { case: 'request', value: { ...any, epoch } } }),
  );

/** Returns valid and invalid messages between hosts, as the bytes of a connection. Most start with this token. */
export function framesOf(token: string): fc.Arbitrary<Uint8Array> {
  const frame = fc
    .oneof({ arbitrary: request, weight: 9 }, anyMessage(PeerFrameSchema))
    .map((any) => toBinary(PeerFrameSchema, any));
  const greeted = fc.integer({ min: 0, max: 9 }).map((number) => number > 0);
  const frames = fc
    .tuple(greeted, fc.array(spoiled(frame, 9), { maxLength: 10 }))
    .map(([isGreeted, all]) => {
      const writer = new BinaryWriter();
      if (isGreeted) writeHello(writer, token);
      for (const one of all) writer.bytes(one);
      return writer.finish();
    });
  return spoiled(frames, 4);
}

const text = fc.oneof(
  fc.json(),
  fc.constantFrom('"\\u0000Float64Array:AA=="', '"\\u0000bigint:-f"', '"\\u0000"'),
  fc.nat(100_000).map((depth) => '['.repeat(depth) + ']'.repeat(depth)),
);
/** They leave their nodes after the end of the run, so the valid ones reach no node. */
const envelope = fc
  .tuple(
    fc.nat(11),
    fc.nat(11),
    spoiled(
      text.map((one) => Buffer.from(one)),
      3,
    ),
  )
  .map(([from, to, content]) => {
    const empty = encodeEnvelope(RUN_ID, { from, to, left: 2 ** 48 - 1, message: 0 });
    const bytes = Buffer.concat([empty.subarray(0, -1), content]);
    bytes.writeUInt32LE(content.length, 18);
    return bytes;
  });

/** Returns valid and invalid messages of a live run, as the bytes of a connection with this token. Some never end. */
export function messagesOf(token: string): fc.Arbitrary<Uint8Array> {
  const messages = fc.array(fc.tuple(envelope, fc.nat(100_000)), { minLength: 1, maxLength: 4 });
  return fc.tuple(messages, fc.option(fc.nat(50_000), { freq: 2 })).map(([all, cut]) => {
    const writer = new BinaryWriter();
    writeHello(writer, token);
    for (const [bytes, size] of all) writeMessage(writer, bytes, Math.max(size, bytes.length));
    return writer.finish().subarray(0, cut ?? undefined);
  });
}

/** Returns valid and invalid messages between nodes of the published system. */
export const exchanges: fc.Arbitrary<Uint8Array> = spoiled(
  fc
    .tuple(
      fc.oneof(fc.constantFrom('sim-g0-n2', 'sim-g0-n7'), fc.string({ unit: 'binary' })),
      fc.oneof(fc.integer().map(String), fc.double().map(String), fc.string()),
    )
    .map(([name, value]) => Buffer.from(`${name}:${value}`)),
  2,
);
