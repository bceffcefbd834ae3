import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';

/** The supported content encodings. */
export type Encoding = 'br' | 'gzip';

/** Returns content in an encoding that the client accepts; `name` is null if the content is not compressed. */
export type Encoded = (
  encoding: Encoding | null,
) => Promise<{ readonly bytes: Buffer; readonly name: Encoding | null }>;

/** Minimum size for compression, in bytes. */
const LEAST = 1024;

/** The compression functions. Their quality takes milliseconds for a script; the best takes seconds. */
const COMPRESS: Readonly<Record<Encoding, (bytes: Buffer) => Promise<Buffer>>> = {
  br: (bytes) =>
    promisify(brotliCompress)(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (bytes) => promisify(gzip)(bytes, { level: 9 }),
};

/** Returns the best encoding that an Accept-Encoding header allows; null: none. */
export function encodingFor(accepted: string): Encoding | null {
  const offers = accepted.split(',').map((offer) =>
    offer
      .trim()
      .toLowerCase()
      .split(/\s*;\s*/),
  );
  const allows = (name: Encoding) =>
    offers.some(([offered, weight]) => offered === name && !/^q=0(\.0*)?$/.test(weight ?? ''));
  return (['br', 'gzip'] as const).find(allows) ?? null;
}

/**
 * Returns content that is compressed at the first request and then cached.
 *
 * @param gains whether compression reduces the size, as for text
 */
export function encodable(bytes: Buffer, gains: boolean): Encoded {
  const compressed = new Map<Encoding, Promise<Buffer>>();
  return async (encoding) => {
    if (encoding === null || !gains || bytes.length < LEAST) return { bytes, name: null };
    if (!compressed.has(encoding)) compressed.set(encoding, COMPRESS[encoding](bytes));
    return { bytes: await compressed.get(encoding)!, name: encoding };
  };
}
