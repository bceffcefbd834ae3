import { inputError } from '../../../../base/errors/index.ts';
import type { Exported } from './exported.ts';

/** The id of the element with the exported data. The data is gzip in base64, so that it cannot contain markup. */
export const EXPORTED_ID = 'exported';

/**
 * Reads the data that exportedDocument has written into a page.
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
