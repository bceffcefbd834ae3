import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { GraphTheme } from './colors.ts';
import { createPaint } from './paint.ts';
import { drawStill } from './still.ts';

test('a still has each node in the color of its state, and the edges between them', () => {
  const informed = [1, 2, 3];
  const uninformed = [4, 5, 6];
  const line = [7, 8, 9];
  const image = { width: 256, height: 100, data: new Uint8ClampedArray(4 * 256 * 100) };
  const paint = { ...createPaint(2), held: Uint8Array.of(1, 0), isRumor: true };
  const theme = { line, nodes: { informed, uninformed } } as unknown as GraphTheme;
  drawStill(image, { x: [0, 1], y: [5, 5], sources: [0], targets: [1] }, paint, theme, 0);
  const at = (x: number, y: number) => [...image.data.subarray(4 * (256 * y + x)).slice(0, 4)];
  assert.equal(at(28, 50), [...informed, 255]);
  assert.equal(at(228, 50), [...uninformed, 255]);
  assert.equal(at(128, 50), [...line, 204]);
  assert.is(at(128, 20)[3], 0);
});

test.run();
