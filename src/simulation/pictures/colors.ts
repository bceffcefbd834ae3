/** A color as red, green and blue, 0..255 each. */
export type Color = readonly [red: number, green: number, blue: number];

/**
 * The viridis color map by S. van der Walt and N. Smith, which is matplotlib's default. It is perceptually uniform,
 * even in grayscale and for color-blind viewers. These are 17 evenly spaced samples from low to high; the map is nearly
 * linear between them.
 */
const VIRIDIS = [
  0x440154, 0x48186a, 0x472d7b, 0x424086, 0x3b528b, 0x33638d, 0x2c728e, 0x26828e, 0x21918c,
  0x1fa088, 0x28ae80, 0x3fbc73, 0x5ec962, 0x84d44b, 0xaddc30, 0xd8e219, 0xfde725,
].map(unpackColor);

/** The color-blind safe scheme "bright" of P. Tol (Colour Schemes, SRON technical note, 2021). */
const BRIGHT = [0x4477aa, 0xee6677, 0x228833, 0xccbb44, 0x66ccee, 0xaa3377].map(unpackColor);

/** Returns the color of a value; `share` is its position between minimum (0) and maximum (1). */
export function valueColor(share: number): Color {
  const place = Math.min(1, Math.max(0, share)) * (VIRIDIS.length - 1);
  const low = Math.min(VIRIDIS.length - 2, Math.floor(place));
  return mix(VIRIDIS[low], VIRIDIS[low + 1], place - low);
}

/** The color of the ring around nodes with the final value. It contrasts with the colors of all values. */
export const RING: Color = [244, 81, 30];

/** The number of distinct community colors. With more communities, the colors repeat. */
export const COMMUNITY_COLORS = BRIGHT.length;

/** Returns the two colors for drawing a community: the color of its outline, and a paler color that fills its area. */
export function communityColors(community: number): { outline: Color; area: Color } {
  const outline = BRIGHT[community % BRIGHT.length];
  return { outline, area: mix([255, 255, 255], outline, 0.15) };
}

/** Interpolates between two colors. */
function mix(from: Color, to: Color, share: number): Color {
  const part = (index: 0 | 1 | 2) => Math.round(from[index] + (to[index] - from[index]) * share);
  return [part(0), part(1), part(2)];
}

/** Formats a color as #rrggbb for SVG. */
export function hex(color: Color): string {
  return `#${color.map((part) => part.toString(16).padStart(2, '0')).join('')}`;
}

function unpackColor(bits: number): Color {
  return [bits >> 16, (bits >> 8) & 255, bits & 255];
}
