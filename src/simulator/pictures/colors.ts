/** A color as red, green and blue, 0..255 each. */
export type Color = readonly [red: number, green: number, blue: number];

/** The colors of nodes in a theme. */
export interface NodeColors {
  /**
   * `informed` is the color of nodes that hold the final value, for example nodes that know the rumor. `news` is the color
   * of nodes that received that value in the latest round.
   */
  readonly informed: Color;
  readonly news: Color;
  /** `uninformed` is the fill of nodes that have not received the rumor, and `edge` is their outline. */
  readonly uninformed: Color;
  readonly edge: Color;
  /**
   * The color scale for node values other than the final value, from low to high. It has 256 shades of three bytes each
   * (red, green, blue).
   */
  readonly shades: Uint8Array;
}

/**
 * The color scales for node values in the light and the dark theme. Lightness changes evenly along each scale. The
 * colors that mark the final value have a different lightness than the scale, so all colors remain distinguishable for
 * color-blind users and in grayscale.
 */
const LIGHT = interpolateShades([225, 238, 236], [150, 199, 201], [74, 142, 163]);
const DARK = interpolateShades([38, 56, 66], [45, 91, 107], [74, 142, 156]);

/** Returns the color scale for node values on a light or dark background. */
export function valueShades(isDark: boolean): Uint8Array {
  return isDark ? DARK : LIGHT;
}

/** The node colors on a light background. The web UI's tokens.css repeats them, and a test keeps the two equal. */
export const LIGHT_NODE_COLORS: NodeColors = {
  informed: unpackColor(0x8c1d5b),
  news: unpackColor(0xd97400),
  uninformed: unpackColor(0xb7aebc),
  edge: unpackColor(0x8f8595),
  shades: LIGHT,
};

/** The color of titles, names and values. */
export const TEXT = unpackColor(0x22282c);

/** Returns the outline of a node in a picture, which keeps pale shades visible on white. */
export function outlineColor(fill: Color): Color {
  return mix(fill, LIGHT_NODE_COLORS.edge, 0.6);
}

/** Returns one of the shades, 0 to 255, of a color scale. */
export function shadeColor({ shades }: NodeColors, shade: number): Color {
  return [shades[3 * shade], shades[3 * shade + 1], shades[3 * shade + 2]];
}

/** The color-blind safe scheme "bright" of P. Tol (Colour Schemes, SRON technical note, 2021). */
const BRIGHT = [0x4477aa, 0xee6677, 0x228833, 0xccbb44, 0x66ccee, 0xaa3377].map(unpackColor);

/** The number of distinct community colors. With more communities, the colors repeat. */
export const COMMUNITY_COLORS = BRIGHT.length;

/** Returns the two colors for drawing a community: the color of its outline, and a paler color that fills its area. */
export function communityColors(community: number): { outline: Color; area: Color } {
  const outline = BRIGHT[community % BRIGHT.length];
  return { outline, area: mix([255, 255, 255], outline, 0.15) };
}

/** Interpolates between two colors. */
export function mix(from: Color, to: Color, share: number): Color {
  const part = (index: 0 | 1 | 2) => Math.round(from[index] + (to[index] - from[index]) * share);
  return [part(0), part(1), part(2)];
}

/** Whether dark text is more legible on this color than white text. */
export function isLight([red, green, blue]: Color): boolean {
  return 0.3 * red + 0.59 * green + 0.11 * blue > 135;
}

/** Formats a color as #rrggbb for SVG. */
export function hex(color: Color): string {
  return `#${color.map((part) => part.toString(16).padStart(2, '0')).join('')}`;
}

function unpackColor(bits: number): Color {
  return [bits >> 16, (bits >> 8) & 255, bits & 255];
}

function interpolateShades(...stops: readonly Color[]): Uint8Array {
  return Uint8Array.from({ length: 3 * 256 }, (_, at) => {
    const place = (Math.floor(at / 3) / 255) * (stops.length - 1);
    const low = Math.min(stops.length - 2, Math.floor(place));
    const from = stops[low][at % 3];
    const to = stops[low + 1][at % 3];
    return Math.round(from + (to - from) * (place - low));
  });
}
