import { create, toBinary } from '@bufbuild/protobuf';
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import fc from 'fast-check';
import { PeerFrameSchema, PeerRequestSchema } from '../../src/base/gen/gossip/v1/peer_pb.ts';
import { writeHello } from '../../src/cluster/transport/frames.ts';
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
