/**
 * The sizes of libp2p's pubsub frames, in bytes. They assume protobuf encoding with a 5-byte topic, 20-byte ids and no
 * signatures.
 */
import type { LibraryLimits } from '../protocol.ts';

/** Returns the size of a length encoded as a varint: one byte for every seven bits. */
export function varint(length: number): number {
  return length < 2 ** 7 ? 1 : 1 + varint(Math.floor(length / 2 ** 7));
}

const field = (length: number): number => 1 + varint(length) + length;
const frame = (body: number): number => varint(body) + body;
const control = (body: number): number => frame(field(field(body)));

const TOPIC = field(5);
const ID = field(20);
const published = (payload: number): number => field(field(payload) + TOPIC);

/** Returns the size of a frame with one item. */
export const messageBytes = (payload: number): number => frame(published(payload));
/** Returns the size of a response to IWANT: the items plus an empty control message. */
export const answerBytes = (payload: number, items: number): number =>
  frame(items * published(payload) + field(0));
/** Returns the size of an IHAVE with `ids` message ids. */
export const ihaveBytes = (ids: number): number => control(TOPIC + ids * ID);
/** Returns the size of an IWANT or IDONTWANT with `ids` message ids. */
export const wantBytes = (ids: number): number => control(ids * ID);

/** The size of GRAFT. */
export const GRAFT_BYTES = control(TOPIC);
/** The size of PRUNE, including its backoff field. */
export const PRUNE_BYTES = control(TOPIC + 2);
/** The size of the subscription message that is sent on a new connection. */
export const SUBSCRIBE_BYTES = frame(field(2 + TOPIC));

/** DefaultMaxMessageSize of go-libp2p-pubsub, which applies to the body of a frame. */
const MAX_BODY_BYTES = 2 ** 20;

/**
 * The default limits of go-libp2p-pubsub. `streamTimeout` is 30 seconds, which is both the library's write deadline and
 * the idle timeout of quic-go.
 */
export const GO_LIMITS: LibraryLimits = {
  library: 'go-libp2p-pubsub',
  itemBytes: MAX_BODY_BYTES - (published(MAX_BODY_BYTES) - MAX_BODY_BYTES),
  streamTimeout: 30_000,
};
