/// <reference path="./gifenc.d.ts" />
import gifenc from 'gifenc';
import type { Canvas } from './canvas.ts';
import { type Palette, SPARE_ENTRY } from './palette.ts';

/** An animated GIF that is being written. */
export interface Gif {
  /** Adds a frame, which must not change afterward. */
  add(frame: Canvas, milliseconds: number): void;
  finish(): Uint8Array;
}

/** Begins a GIF. A pixel that is the same as in the frame before is transparent, which compresses far better. */
export function createGif({ colors }: Palette): Gif {
  const encoder = gifenc.GIFEncoder();
  let before: Uint8Array | null = null;
  return {
    add({ width, height, entries }, delay) {
      encoder.writeFrame(before === null ? entries : hideSame(entries, before), width, height, {
        palette: before === null ? colors : undefined,
        delay,
        transparent: before !== null,
        transparentIndex: SPARE_ENTRY,
        dispose: 1,
      });
      before = entries;
    },
    finish() {
      encoder.finish();
      return encoder.bytes();
    },
  };
}

function hideSame(entries: Uint8Array, before: Uint8Array): Uint8Array {
  const changed = new Uint8Array(entries.length).fill(SPARE_ENTRY);
  for (let pixel = 0; pixel < entries.length; pixel++)
    if (entries[pixel] !== before[pixel]) changed[pixel] = entries[pixel];
  return changed;
}
