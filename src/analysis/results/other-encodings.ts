/**
 * Stored results may come from a graph file that is not UTF-8, and contain the graph only if it is small. Trying
 * encodings is safe here, because the hash in the manifest tells which one was right.
 */
import { buffer } from 'node:stream/consumers';
import { readChunks } from '../../graph/formats/read-chunks.ts';

/** Yields the content of a file as UTF-8, once for each encoding that it may have been read in. */
export async function* convertToUtf8(file: string): AsyncGenerator<Uint8Array> {
  const bytes = await buffer(readChunks(file)).catch(() => Buffer.alloc(0));
  const declared = /^<\?xml\s[^>]*?\bencoding\s*=\s*["']([^"'>]*)/.exec(
    bytes.toString('latin1', 0, 256),
  )?.[1];
  for (const encoding of ['windows-1252', 'utf-16le', 'utf-16be', declared ?? []].flat()) {
    try {
      // Python writes nonstandard names, such as latin-2 and euc_jp.
      const decoder = new TextDecoder(encoding.replaceAll('_', '-').replace(/^latin-/i, 'latin'));
      // Without `stream`, Node 22 reads Windows-1252 as Latin-1, which lacks € and Š.
      yield Buffer.from(decoder.decode(bytes, { stream: true }));
    } catch {
      // The declared encoding is unknown, or the text is too long for a string.
    }
  }
}
