import { gzipSync } from 'node:zlib';
import { type Pack, pack } from 'tar-stream';
import { all } from '../storage.fixture.ts';

/** Header of an entry, or only its name. */
export type Header = Parameters<Pack['entry']>[0] | string;
/** An entry of an archive; the content is empty by default. */
export type Entry = readonly [header: Header, content?: string | Uint8Array];

/** For tests: returns a .tar.gz with these entries, which may be invalid or hostile. */
export async function archiveOf(entries: readonly Entry[]): Promise<Buffer> {
  const tar = pack();
  for (const [header, content = ''] of entries) {
    tar.entry(typeof header === 'string' ? { name: header } : header, Buffer.from(content));
  }
  tar.finalize();
  return gzipSync(Buffer.concat(await all(tar as AsyncIterable<Buffer>)));
}
