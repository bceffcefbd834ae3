/**
 * An envelope is the binary encoding of a message between two nodes in a live run; see the field `message` in
 * proto/gossip/v1/peer.proto.
 */
import type { Envelope } from '../../simulator/engine/live/hosted-run.ts';
import { MAX_LIVE_MESSAGE_BYTES } from '../../simulator/model/time/settings.ts';
import { garbage } from '../transport/transport.ts';
import { parsePlainData, stringifyPlainData } from './plain-data.ts';

const HEADER_BYTES = 22;

let scratch = Buffer.alloc(4096);
/** Unlike the methods of `Buffer`, those of `DataView` compile to single instructions. */
let header = new DataView(scratch.buffer);

/**
 * Encodes a message between two nodes as an envelope, tagged with the id of its run. The returned bytes are valid only
 * until the next call, because the buffer is reused. Throws if the message is too large.
 */
export function encodeEnvelope(id: number, { from, to, left, message }: Envelope): Uint8Array {
  const text = stringifyPlainData(message);
  // A UTF-16 code unit takes up to 3 bytes in UTF-8.
  if (HEADER_BYTES + 3 * text.length > scratch.length) {
    const length = HEADER_BYTES + Buffer.byteLength(text);
    if (length > MAX_LIVE_MESSAGE_BYTES) {
      throw new Error(
        `a message takes ${length} bytes as JSON, but a live run allows at most ${MAX_LIVE_MESSAGE_BYTES}`,
      );
    }
    if (length > scratch.length) {
      scratch = Buffer.alloc(Math.min(2 * length, MAX_LIVE_MESSAGE_BYTES));
      header = new DataView(scratch.buffer);
    }
  }
  const length = scratch.write(text, HEADER_BYTES);
  header.setUint32(0, id, true);
  header.setUint32(4, from, true);
  header.setUint32(8, to, true);
  header.setUint32(12, left >>> 0, true);
  header.setUint16(16, Math.floor(left / 2 ** 32), true);
  header.setUint32(18, length, true);
  return new Uint8Array(header.buffer, 0, HEADER_BYTES + length);
}

/**
 * Decodes an envelope. Returns null if the message belongs to a run other than `id`.
 *
 * @throws TransportError `garbage` if the bytes are not a valid envelope
 */
export function decodeEnvelope(id: number | undefined, bytes: Uint8Array): Envelope | null {
  const buffer = Buffer.isBuffer(bytes)
    ? bytes
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const end = buffer.length < HEADER_BYTES ? Infinity : HEADER_BYTES + buffer.readUInt32LE(18);
  if (end > buffer.length) throw garbage('a message is shorter than its declared length');
  if (buffer.readUInt32LE(0) !== id) return null;
  try {
    const message = parsePlainData(buffer.toString('utf8', HEADER_BYTES, end));
    const left = buffer.readUIntLE(12, 6);
    return { from: buffer.readUInt32LE(4), to: buffer.readUInt32LE(8), left, message };
  } catch {
    throw garbage('the content of a message is not plain data encoded as JSON');
  }
}
