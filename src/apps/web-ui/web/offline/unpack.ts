import { inputError } from '../../../../base/errors/index.ts';
import type { Exported } from './exported.ts';

/**
 * The id of the element that holds the exported data. The data is gzipped and base64-encoded, so it cannot contain
 * markup.
 */
export const EXPORTED_ID = 'exported';

/**
 * Reads the data that `exportedDocument` wrote into an exported page.
 *
 * @throws GossipError `input` if the data is damaged
 */
export async function unpackExported(base64: string): Promise<Exported> {
  try {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const packed = new Blob([bytes]).stream();
    const text = await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).text();
    return JSON.parse(text);
  } catch (cause) {
    throw inputError('this file is damaged: its data cannot be read', { cause });
  }
}
