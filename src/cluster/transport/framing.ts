import { garbage } from './transport-error.ts';

/**
 * Maximum length of a frame, in bytes without its length prefix. The longest frames that hosts send, a hello or a
 * refusal, take a quarter of it.
 */
export const LONGEST_FRAME = 16_384;

/** Splits a stream of bytes into frames. */
export interface FrameDecoder {
  /**
   * Takes the next bytes of the stream and passes on each complete frame. A frame may share memory with the chunk, so
   * copy it to keep it.
   *
   * @throws TransportError `garbage` if a length exceeds the limit or is not a varint, before it waits for the frame;
   * and any exception of `onFrame`. The decoder cannot be used afterwards.
   */
  push(chunk: Uint8Array): void;
}

/**
 * Creates a decoder of frames, each prefixed by its length in bytes as a varint (protobuf's delimited form). It buffers
 * at most one incomplete frame.
 */
export function createFrameDecoder(
  onFrame: (frame: Uint8Array) => void,
  longest = LONGEST_FRAME,
): FrameDecoder {
  let length = 0; // of the current frame, as far as its varint was read
  let shift = 0; // number of bits of that varint that were read
  let part: Uint8Array | null = null; // the current frame, once its length is known
  let filled = 0;

  /** Continues to read the varint. Returns the position after it, or -1 if the chunk ends first. */
  function readLength(chunk: Uint8Array, position: number): number {
    while (position < chunk.length) {
      const byte = chunk[position++];
      length += (byte & 0x7f) * 2 ** shift;
      shift += 7;
      if (length > longest) throw garbage(`a frame is longer than ${longest} bytes`);
      if (byte < 0x80) return position;
      if (shift === 35) throw garbage('a frame has no valid length');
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
        length = shift = 0;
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
        length = shift = 0;
        onFrame(chunk.subarray(begin, position));
      }
    },
  };
}
