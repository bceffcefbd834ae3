import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  COMMUNITY_COLORS,
  type Color,
  communityColors,
  hex,
  LIGHT_NODE_COLORS,
  shadeColor,
} from './colors.ts';

/** CIE lightness, 0..100. */
function lightness(color: Color): number {
  const [red, green, blue] = color.map((part) => {
    const share = part / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  });
  const luminance = 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  return luminance <= 0.008856 ? 903.3 * luminance : 116 * Math.cbrt(luminance) - 16;
}

test('lightness falls evenly along the scale, and plum is darker than all of it', () => {
  const levels = [0, 51, 102, 153, 204, 255].map((shade) =>
    lightness(shadeColor(LIGHT_NODE_COLORS, shade)),
  );
  const steps = levels.slice(1).map((level, index) => levels[index] - level);
  for (const step of steps) assert.ok(step > 5 && step < 10, `${steps}`);
  assert.ok(lightness(LIGHT_NODE_COLORS.informed) < levels[5] - 20);
});

test('communities have different colors until the colors repeat', () => {
  const outlines = Array.from({ length: COMMUNITY_COLORS }, (_, i) => communityColors(i).outline);
  assert.is(new Set(outlines.map(hex)).size, COMMUNITY_COLORS);
  assert.equal(communityColors(COMMUNITY_COLORS), communityColors(0));
});

test.run();
