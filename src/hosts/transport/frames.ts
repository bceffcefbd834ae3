import { create, fromBinary, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import type { BinaryWriter } from '@bufbuild/protobuf/wire';
import {
  type PeerFrame,
  PeerFrameSchema,
  PeerRefusalReason,
  type PeerReply,
  type PeerRequest,
} from '../../base/gen/gossip/v1/peer_pb.ts';
import {
  type ExchangeReply,
  type ExchangeRequest,
  garbage,
  type RefusalReason,
  refused,
  type TransportError,
} from './transport.ts';

/** The supported version of proto/gossip/v1/peer.proto. */
export const VERSION = 1;

/** Maximum length of a refusal's text, in UTF-16 code units. It keeps refusals within the maximum frame size. */
const MAX_REFUSAL_TEXT_LENGTH = 1024;

const REASONS: Record<RefusalReason, PeerRefusalReason> = {
  unspecified: PeerRefusalReason.UNSPECIFIED,
  'wrong-token': PeerRefusalReason.WRONG_TOKEN,
  'wrong-version': PeerRefusalReason.WRONG_VERSION,
  'old-epoch': PeerRefusalReason.OLD_EPOCH,
  stale: PeerRefusalReason.STALE,
  'unknown-node': PeerRefusalReason.UNKNOWN_NODE,
  overloaded: PeerRefusalReason.OVERLOADED,
  'not-configured': PeerRefusalReason.NOT_CONFIGURED,
  stopping: PeerRefusalReason.STOPPING,
};

const REASON_OF = new Map(
  Object.entries(REASONS).map(([reason, code]) => [code, reason as RefusalReason]),
);

/** Appends the frame that opens a connection. */
export function writeHello(frames: BinaryWriter, token: string): void {
  write(frames, { body: { case: 'hello', value: { token, version: VERSION } } });
}

/** Appends a request. Returns the number of bytes appended, including the length prefix. */
export function writeRequest(frames: BinaryWriter, id: number, request: ExchangeRequest): number {
  const further = [...(request.further ?? [])];
  const value = { ...request, further, epoch: BigInt(request.epoch) };
  return write(frames, { id, body: { case: 'request', value } });
}

/** Appends the reply to an exchange request, which carries the partner's values. */
export function writeReply(frames: BinaryWriter, id: number, reply: ExchangeReply): void {
  write(frames, {
    id,
    body: { case: 'reply', value: { ...reply, further: [...(reply.further ?? [])] } },
  });
}

/** Appends a frame that refuses the request with the given id. An id of 0 refuses the whole connection. */
export function writeRefusal(frames: BinaryWriter, id: number, error: TransportError): void {
  const reason = REASONS[error.refusal ?? 'unspecified'];
  const text = error.message.slice(0, MAX_REFUSAL_TEXT_LENGTH).toWellFormed();
  write(frames, { id, body: { case: 'refusal', value: { reason, text } } });
}

/** The protobuf tag bytes of the `message` and `part` fields. */
const MESSAGE_TAG = (6 << 3) | 2;
const PART_TAG = (7 << 3) | 2;
/**
 * Maximum length of one part of a message that is split over several frames, in bytes. Together with its field tag and
 * length prefix, a part of this length exactly fills a frame of the maximum size.
 */
const MAX_PART_BYTES = 16_381;
const ZEROS = new Uint8Array(MAX_PART_BYTES);

/**
 * Appends a one-way message, zero-padded to `size` bytes and split into as many frames as needed. The frames are
 * encoded by hand for speed. Encoding them with the generated protobuf code would take longer than all other work on
 * the message.
 */
export function writeMessage(frames: BinaryWriter, content: Uint8Array, size: number): void {
  let at = 0;
  do {
    const length = Math.min(MAX_PART_BYTES, size - at);
    const slice =
      content.length <= length && at === 0 ? content : content.subarray(at, at + length);
    at += length;
    frames.uint32(length + (length < 2 ** 7 ? 2 : 3));
    frames.uint32(at < size ? PART_TAG : MESSAGE_TAG);
    frames.uint32(length).raw(slice);
    if (slice.length < length) frames.raw(ZEROS.subarray(slice.length - length));
  } while (at < size);
}

/**
 * Extracts the `message` field from a frame directly, because that is faster than using the protobuf decoder. This
 * works only for frames in the layout that `writeMessage` produces. Returns null for any other frame, which must then
 * be decoded with `readFrame`.
 */
export function tryReadMessage(frame: Uint8Array): Uint8Array | null {
  if (frame[0] !== MESSAGE_TAG) return null;
  if (frame[1] < 0x80) return frame[1] === frame.length - 2 ? frame.subarray(2) : null;
  return frame[1] - 0x80 + frame[2] * 0x80 === frame.length - 3 ? frame.subarray(3) : null;
}

function write(frames: BinaryWriter, frame: MessageInitShape<typeof PeerFrameSchema>): number {
  const bytes = toBinary(PeerFrameSchema, create(PeerFrameSchema, frame));
  frames.bytes(bytes);
  return framedSize(bytes);
}

/** Returns the number of bytes that a frame occupies in a stream, including its length prefix. */
export function framedSize({ length }: Uint8Array): number {
  return length + (length < 2 ** 7 ? 1 : length < 2 ** 14 ? 2 : 3);
}

/**
 * Decodes a frame whose length prefix has been removed.
 *
 * @throws TransportError `garbage`
 */
export function readFrame(bytes: Uint8Array): PeerFrame {
  try {
    return fromBinary(PeerFrameSchema, bytes, { readUnknownFields: false });
  } catch {
    throw garbage('invalid frame');
  }
}

/**
 * Converts a protobuf request to the `ExchangeRequest` that handlers receive.
 *
 * @throws TransportError `garbage`
 */
export function toExchangeRequest(message: PeerRequest): ExchangeRequest {
  const { lane, repetition, round, turn, initiator, partner, pickOnly } = message;
  const epoch = Number(message.epoch);
  if (!Number.isSafeInteger(epoch)) throw garbage(`epoch ${message.epoch} is greater than 2^53-1`);
  const named = { epoch, lane, repetition, round, turn, initiator, partner, pickOnly };
  return { ...named, ...extractPayload(message) };
}

/** Converts a protobuf reply to the `ExchangeReply` that initiators receive. */
export function toExchangeReply(message: PeerReply): ExchangeReply {
  return extractPayload(message);
}

/**
 * Extracts the numbers and flags that a request or reply carries. `further` and `flags` are omitted if they are empty,
 * as they are in a plain exchange of one value.
 */
function extractPayload({ value, further, flags }: PeerRequest | PeerReply): ExchangeReply {
  return { value, ...(further.length > 0 && { further }), ...(flags !== 0 && { flags }) };
}

/** Converts a refusal to an error for the initiator. Unknown reasons from newer versions become `unspecified`. */
export function toRefusalError(reason: PeerRefusalReason, text: string): TransportError {
  return refused(REASON_OF.get(reason) ?? 'unspecified', text);
}

/** Maximum length of a frame in bytes, excluding its length prefix. Longer messages are split into parts. */
export const MAX_FRAME_BYTES = 16_384;

/** Splits a stream of bytes into frames. */
export interface FrameDecoder {
  /**
   * Consumes the next bytes of the stream and calls `onFrame` for each complete frame. A frame may share memory with
   * the chunk, so copy the frame to keep it.
   *
   * @throws TransportError `garbage` as soon as a length prefix exceeds the limit or is not a valid varint, without
   * waiting for the frame. Exceptions from `onFrame` also propagate. The decoder cannot be used after it throws.
   */
  push(chunk: Uint8Array): void;
}

/**
 * Creates a decoder of frames, each prefixed by its length in bytes as a varint (protobuf's delimited form). It buffers
 * at most one incomplete frame.
 */
export function createFrameDecoder(
  onFrame: (frame: Uint8Array) => void,
  maxFrameBytes = MAX_FRAME_BYTES,
): FrameDecoder {
  let length = 0; // length of the current frame, from the varint bytes read so far
  let scale = 1; // the place value of that varint's next byte
  let part: Uint8Array | null = null; // the current frame, once its length is known
  let filled = 0;

  /** Continues reading the length varint. Returns the position after the varint, or -1 if the chunk ends first. */
  function readLength(chunk: Uint8Array, position: number): number {
    while (position < chunk.length) {
      const byte = chunk[position++];
      length += (byte & 0x7f) * scale;
      scale *= 0x80;
      if (length > maxFrameBytes) throw garbage(`a frame is longer than ${maxFrameBytes} bytes`);
      if (byte < 0x80) return position;
      if (scale === 0x80 ** 5) throw garbage('a frame has no valid length');
    }
    return -1;
  }

  return {
    push(chunk) {
      let position = 0;
      if (part !== null) {
        position = Math.min(length - filled, chunk.length);
        part.set(chunk.subarray(0, position), filled);
        filled += position;
        if (filled < length) return;
        const frame = part;
        part = null;
        length = 0;
        scale = 1;
        onFrame(frame);
      }
      while (position < chunk.length) {
        const begin = readLength(chunk, position);
        if (begin < 0) return;
        position = begin + length;
        if (position > chunk.length) {
          part = new Uint8Array(length);
          part.set(chunk.subarray(begin));
          filled = chunk.length - begin;
          return;
        }
        length = 0;
        scale = 1;
        onFrame(chunk.subarray(begin, position));
      }
    },
  };
}
