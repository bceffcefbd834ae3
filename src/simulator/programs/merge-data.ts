/**
 * Go's linker splits a program's data at every run of zeros, into tens of thousands of segments. Copying them one by one
 * is a large part of creating an instance, so this joins them into one.
 */
import { Buffer } from 'node:buffer';
import {
  encodeNumber,
  readNumber,
  readSections,
  readSized,
  SECTION,
  writeSections,
} from './wasm-binary.ts';

const ACTIVE = 0;
const I32_CONST = 0x41;
const END = 0x0b;
/** Segments that lie far apart stay separate, because untouched gaps need no physical memory. */
const MAX_GROWTH = 2;

/** Returns a module whose memory starts with the same content. The module must be valid. */
export function mergeData(bytes: Uint8Array): Uint8Array {
  const sections = readSections(bytes);
  // With this section, instructions may refer to segments by their indices.
  if (sections.some(({ id }) => id === SECTION.dataCount)) return bytes;
  return writeSections(
    sections.map(({ id, content }) => ({
      id,
      content: id === SECTION.data ? mergeSegments(content) : content,
    })),
  );
}

function mergeSegments(content: Uint8Array): Uint8Array {
  let first = Infinity;
  let end = 0;
  const isPlain = visitSegments(content, (start, { length }) => {
    first = Math.min(first, start);
    end = Math.max(end, start + length);
  });
  if (!isPlain || first > end || end - first > MAX_GROWTH * content.length) return content;
  const image = new Uint8Array(end - first);
  visitSegments(content, (start, data) => image.set(data, start - first));
  const head = [1, ACTIVE, I32_CONST, ...encodeNumber(first), END, ...encodeNumber(image.length)];
  return Buffer.concat([Uint8Array.from(head), image]);
}

/** Calls `visit` for each segment. Returns false if it meets one that has no constant address. */
function visitSegments(
  bytes: Uint8Array,
  visit: (start: number, data: Uint8Array) => void,
): boolean {
  const cursor = { bytes, at: 0 };
  for (let left = readNumber(cursor); left > 0; left--) {
    if (bytes[cursor.at++] !== ACTIVE || bytes[cursor.at++] !== I32_CONST) return false;
    const start = readNumber(cursor);
    if (bytes[cursor.at++] !== END || start >= 2 ** 31) return false;
    visit(start, readSized(cursor));
  }
  return true;
}
