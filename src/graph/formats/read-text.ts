import { inputError } from '../../base/errors/index.ts';
import { joinBytes } from './join-bytes.ts';

/**
 * Reads the text of a UTF-8 file without its byte order mark.
 *
 * @param most maximum size in bytes
 * @throws GossipError with the file's name
 */
export async function readText(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  most: number,
): Promise<string> {
  const read: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > most) {
      throw inputError(
        `files of this format can have at most ${most >> 20} MiB; convert a larger graph to an edge list`,
        { place: file },
      );
    }
    read.push(chunk);
  }
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(joinBytes(read));
  } catch (cause) {
    throw inputError('the file is not valid UTF-8; save the file as UTF-8', { place: file, cause });
  }
}
