/// <reference path="./gifenc.d.ts" />
import gifenc from 'gifenc';
import {
  COMMUNITY_COLORS,
  type Color,
  communityColors,
  LIGHT_NODE_COLORS,
  mix,
  outlineColor,
  shadeColor,
  TEXT,
} from '../colors.ts';
import { chosenRounds } from '../film.ts';

/** The colors of all pictures of a graph. */
export interface Palette {
  /** 256 colors. The first is white, and no pixel has the last, `SPARE_ENTRY`. */
  readonly colors: readonly Color[];
  /** Returns the entry that is nearest to a color. gifenc's `applyPalette` rounds first, which turns pale shades gray. */
  findNearest(red: number, green: number, blue: number): number;
}

/** The entry that a GIF uses for transparency. */
export const SPARE_ENTRY = 255;
/** The entries for the color scale. */
const SHADES = 64;
const WHITE: Color = [255, 255, 255];

/**
 * Builds a palette from the colors of nodes, text and communities. The remaining entries are for the blends in the
 * RGBA pixels of the background.
 */
export function createPalette(background: Uint8Array): Palette {
  const { informed, news, uninformed } = LIGHT_NODE_COLORS;
  const states = [informed, news, uninformed];
  const listShades = (count: number) =>
    chosenRounds(255, count).map((shade) => shadeColor(LIGHT_NODE_COLORS, shade));
  const colors = [WHITE, TEXT, ...states, ...listShades(SHADES)];
  colors.push(...[...states, ...listShades(8)].map(outlineColor));
  // These are the edges of letters and nodes.
  colors.push(...listBlends(WHITE, TEXT, 14));
  for (const dark of [informed, news]) colors.push(...listBlends(WHITE, dark, 7));
  for (const light of [uninformed, ...listShades(4)]) colors.push(...listBlends(light, TEXT, 5));
  for (let community = 0; community < COMMUNITY_COLORS; community++) {
    const { outline, area } = communityColors(community);
    colors.push(outline, area);
  }
  colors.push(...gifenc.quantize(background, SPARE_ENTRY - colors.length));
  while (colors.length <= SPARE_ENTRY) colors.push(WHITE);

  const known = new Map<number, number>();
  return {
    colors,
    findNearest(red, green, blue) {
      const key = (red << 16) | (green << 8) | blue;
      const entry = known.get(key);
      return entry ?? known.set(key, search(colors, red, green, blue)).get(key)!;
    },
  };
}

function listBlends(from: Color, to: Color, count: number): Color[] {
  return Array.from({ length: count }, (_, step) => mix(from, to, (step + 1) / (count + 1)));
}

function search(colors: readonly Color[], red: number, green: number, blue: number): number {
  let nearest = 0;
  let minDistance = Infinity;
  for (let entry = 0; entry < SPARE_ENTRY; entry++) {
    const color = colors[entry];
    const distance = (color[0] - red) ** 2 + (color[1] - green) ** 2 + (color[2] - blue) ** 2;
    if (distance >= minDistance) continue;
    nearest = entry;
    minDistance = distance;
  }
  return nearest;
}
