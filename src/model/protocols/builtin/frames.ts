/** The sizes of libp2p's pubsub frames, in bytes: protobuf with a topic of 5 bytes, and no signatures. */

const TOPIC = 5;

/** Returns the size of a length in protobuf. */
function varint(length: number): number {
  return length < 2 ** 7
    ? 1
    : length < 2 ** 14
      ? 2
      : length < 2 ** 21
        ? 3
        : length < 2 ** 28
          ? 4
          : 5;
}

const field = (length: number): number => 1 + varint(length) + length;
const frame = (body: number): number => varint(body) + body;

/** Returns the size of a frame with one item. */
export function messageBytes(payload: number): number {
  return frame(field(field(payload) + field(TOPIC)));
}
