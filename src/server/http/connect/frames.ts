/** Checks the frames of a request, where Connect's checks differ between its protocols or blame the server. */
import { Code, ConnectError } from '@connectrpc/connect';
import { FRAME_PREFIX_BYTES } from '../gate/message.ts';

/**
 * Throws ConnectError unless the first byte of a frame is valid. The codes for a compressed frame are those of gRPC's
 * compression.md.
 *
 * @param encoding the encoding that the request names
 * @param accepted the encodings that the server can read
 */
export function checkFlags(
  flags: number,
  encoding = 'identity',
  accepted: readonly string[] = [],
): void {
  if (flags === 0) return;
  if (flags !== 1)
    throw new ConnectError(`protocol error: invalid flags ${flags}`, Code.InvalidArgument);
  if (encoding === 'identity')
    throw new ConnectError(
      'protocol error: a message has the compressed flag, but the request names no encoding',
      Code.Internal,
    );
  if (!accepted.includes(encoding))
    throw new ConnectError(
      `unknown compression "${encoding}": supported encodings are ${accepted.join()}`,
      Code.Unimplemented,
    );
}

/**
 * Passes on the bytes of a request. Throws the errors of `checkFlags`, and InvalidArgument if it ends inside a frame.
 */
export async function* checkFrames(
  chunks: AsyncIterable<Uint8Array>,
  encoding: string | undefined,
  accepted: readonly string[],
): AsyncGenerator<Uint8Array> {
  let prefixBytes = 0;
  let length = 0;
  // The position of the next byte of a prefix, from the start of the current chunk.
  let next = 0;
  for await (const chunk of chunks) {
    while (next < chunk.length) {
      if (prefixBytes === 0) checkFlags(chunk[next], encoding, accepted);
      length = prefixBytes === 0 ? 0 : 256 * length + chunk[next];
      prefixBytes = (prefixBytes + 1) % FRAME_PREFIX_BYTES;
      next += prefixBytes === 0 ? 1 + length : 1;
    }
    next -= chunk.length;
    yield chunk;
  }
  if (prefixBytes > 0 || next > 0)
    throw new ConnectError('protocol error: incomplete envelope', Code.InvalidArgument);
}
