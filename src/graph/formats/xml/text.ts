import { type GossipError, inputError, type Place } from '../../../base/errors/index.ts';
import { decodeWhole } from '../text.ts';

/** Leading bytes that reveal a file's encoding: a byte order mark, or a "<" encoded in two bytes. */
const beginnings: readonly [encoding: string, ...bytes: number[]][] = [
  ['utf-8', 0xef, 0xbb, 0xbf],
  ['utf-16le', 0xff, 0xfe],
  ['utf-16be', 0xfe, 0xff],
  ['utf-16le', 0x3c, 0],
  ['utf-16be', 0, 0x3c],
];

/**
 * Decodes an XML file with the encoding in its declaration. Without a declaration, it uses the encoding that the first
 * bytes reveal, or UTF-8.
 *
 * @throws GossipError `input` if the text is in another encoding
 */
export function decodeXml(file: string, bytes: Uint8Array): string {
  const detected = beginnings.find(([, ...first]) =>
    first.every((byte, i) => bytes[i] === byte),
  )?.[0];
  const head = new TextDecoder(detected ?? 'windows-1252').decode(bytes.subarray(0, 256));
  const declared = /^<\?xml\s[^>]*?\bencoding\s*=\s*["']([^"'>]*)/.exec(head)?.[1];
  const name = declared ?? detected ?? 'utf-8';

  const { encoding } = createDecoder(file, name);
  const agree =
    detected === 'utf-8' ? encoding === 'utf-8' : isWide(encoding) === isWide(detected ?? '');
  if (!agree || !isPlausibleEncoding(encoding, name, bytes))
    throw wrongEncodingError(name, { file });
  try {
    return decodeWhole(createDecoder(file, detected ?? encoding), bytes);
  } catch {
    const readable = new TextDecoder(detected ?? encoding).decode(bytes).split('\ufffd', 1)[0];
    throw wrongEncodingError(name, { file, line: readable.split('\n').length });
  }
}

function isWide(encoding: string): boolean {
  return encoding.startsWith('utf-16');
}

function createDecoder(file: string, name: string): TextDecoder {
  try {
    // Python writes nonstandard encoding names, such as latin-1 and utf_8.
    const known = name.replaceAll('_', '-').replace(/^latin-/i, 'latin');
    return new TextDecoder(known, { fatal: true });
  } catch (cause) {
    throw inputError(
      `unknown encoding ${JSON.stringify(name.slice(0, 40))}; save the file as UTF-8 and declare encoding="UTF-8"`,
      { place: { file, line: 1 }, cause },
    );
  }
}

/**
 * Checks whether the bytes are plausible text in the encoding that the file declares as `name`. TextDecoder cannot be
 * relied on for this. It treats ASCII and ISO-8859 as their Windows supersets, and it reports no error if the text is
 * really UTF-8, so "é" silently becomes "Ã©".
 */
function isPlausibleEncoding(encoding: string, name: string, bytes: Uint8Array): boolean {
  if (isAscii(bytes)) return true;
  if (/ascii/i.test(name)) return false;
  if (/^(iso-8859|windows)/.test(encoding) && isUtf8(bytes)) return false;
  return !/^(iso.?8859|latin)/i.test(name) || !bytes.some((byte) => byte >= 0x80 && byte < 0xa0);
}

function isAscii(bytes: Uint8Array): boolean {
  for (const byte of bytes) if (byte >= 0x80) return false;
  return true;
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

function wrongEncodingError(name: string, place: Place): GossipError {
  return inputError(
    `the text is not ${name.toUpperCase()}: declare the right encoding in the first line (<?xml version="1.0" encoding="…"?>), or save the file as UTF-8`,
    { place },
  );
}
