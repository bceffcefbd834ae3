/** The parts of WebAssembly's binary format that rewriting needs: https://webassembly.github.io/spec/core/binary/. */
import { Buffer } from 'node:buffer';

/** The ids of sections. */
export const SECTION = {
  memory: 5,
  global: 6,
  export: 7,
  start: 8,
  code: 10,
  data: 11,
  dataCount: 12,
} as const;
const HEADER = Uint8Array.of(0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/** A section of a module, without its size. */
export interface Section {
  readonly id: number;
  readonly content: Uint8Array;
}

/** A position in some bytes, which each read advances. */
export interface Cursor {
  readonly bytes: Uint8Array;
  at: number;
}

/** Splits a valid module into its sections. */
export function readSections(bytes: Uint8Array): Section[] {
  const sections = [];
  for (const cursor = { bytes, at: HEADER.length }; cursor.at < bytes.length; ) {
    sections.push({ id: bytes[cursor.at++], content: readSized(cursor) });
  }
  return sections;
}

/** Joins sections into a module. */
export function writeSections(sections: readonly Section[]): Uint8Array<ArrayBuffer> {
  const parts = sections.flatMap(({ id, content }) => [
    Uint8Array.of(id, ...encodeNumber(content.length)),
    content,
  ]);
  return Buffer.concat([HEADER, ...parts]);
}

/** Reads an unsigned LEB128 number. It also moves past a signed number, but then returns a meaningless value. */
export function readNumber(cursor: Cursor): number {
  let value = 0;
  for (let scale = 1; ; scale *= 128) {
    const byte = cursor.bytes[cursor.at++];
    value += (byte & 0x7f) * scale;
    if (!(byte >= 0x80)) return value;
  }
}

/** Reads a length, and then that many bytes. */
export function readSized(cursor: Cursor): Uint8Array {
  const size = readNumber(cursor);
  cursor.at += size;
  return cursor.bytes.subarray(cursor.at - size, cursor.at);
}

/** Encodes a number below 2^31 in a form of LEB128 that is valid as both signed and unsigned. */
export function encodeNumber(value: number): number[] {
  return value < 0x40 ? [value] : [0x80 | (value & 0x7f), ...encodeNumber(value >>> 7)];
}
