import { inputError } from '../errors/index.ts';

const NOT_UTF8 =
  'the file is not UTF-8 text: in Excel, save it as "CSV UTF-8"; in PowerShell, write it with "| Out-File -Encoding utf8 FILE" instead of ">"';

/**
 * Decodes a user's file as UTF-8, without its byte order mark.
 *
 * @param isStart whether the bytes are the start of the file, where alone U+FEFF is a byte order mark
 * @throws GossipError `input` if the bytes are not UTF-8 text
 */
export function decodeText(file: string, bytes: Uint8Array, isStart = true): string {
  // UTF-16 without a byte order mark can be valid UTF-8, but it is full of NULs.
  if (bytes.includes(0)) throw inputError(NOT_UTF8, { place: file });
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: !isStart }).decode(bytes);
  } catch (cause) {
    throw inputError(NOT_UTF8, { place: file, cause });
  }
}
