/** Writes a PNG with a palette (W3C, Portable Network Graphics Specification, third edition). */
import { crc32 } from 'node:zlib';
import { deflate } from 'pako';
import type { Canvas } from './canvas.ts';
import type { Palette } from './palette.ts';

const SIGNATURE = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
/** 8 bits for each pixel, which is an entry of the palette, and no interlacing. */
const FORMAT = [8, 3, 0, 0, 0];

/**
 * Encodes a canvas. Libraries for PNG take about as long as all the drawing, and the bytes of node:zlib differ
 * among runtimes.
 */
export function encodePng({ width, height, entries }: Canvas, { colors }: Palette): Uint8Array {
  // Each row begins with 0, for no filter.
  const rows = new Uint8Array((width + 1) * height);
  for (let y = 0; y < height; y++)
    rows.set(entries.subarray(y * width, (y + 1) * width), y * (width + 1) + 1);
  return Buffer.concat([
    SIGNATURE,
    toChunk('IHDR', Buffer.concat([toUint32(width), toUint32(height), Uint8Array.from(FORMAT)])),
    toChunk('PLTE', Uint8Array.from(colors.flat())),
    toChunk('IDAT', deflate(rows, { level: 1 })),
    toChunk('IEND', new Uint8Array()),
  ]);
}

function toChunk(type: string, data: Uint8Array): Uint8Array {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([toUint32(data.length), body, toUint32(crc32(body))]);
}

function toUint32(number: number): Uint8Array {
  return Uint8Array.of(number >>> 24, number >>> 16, number >>> 8, number);
}
