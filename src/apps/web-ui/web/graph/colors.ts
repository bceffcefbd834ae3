import type { Color } from '../../../../simulation/pictures/colors.ts';
import { resolveColor } from '../charts/colors.ts';
import { JUST_NOW, type Paint } from './paint.ts';

/** The theme colors that are used to draw a graph. */
export interface GraphTheme {
  readonly ground: Color;
  readonly text: Color;
  readonly line: Color;
  readonly accent: Color;
  readonly wrong: Color;
  readonly nodes: NodeColors;
}

/** Returns the graph colors for `scheme`, or for the current theme if it is omitted. */
export function resolveGraphTheme(scheme?: 'light' | 'dark'): GraphTheme {
  const resolveVariable = (name: string) => parseColor(resolveColor(`var(--${name})`, scheme));
  const ground = resolveVariable('ground');
  return {
    ground,
    text: resolveVariable('text'),
    line: resolveVariable('quiet'),
    accent: resolveVariable('accent'),
    wrong: resolveVariable('wrong'),
    nodes: {
      informed: resolveVariable('informed'),
      news: resolveVariable('news'),
      uninformed: resolveVariable('uninformed'),
      edge: resolveVariable('edge'),
      shades: valueShades(ground[1] < 128),
    },
  };
}

/** A graph with more edges than this is drawn with thin lines, because wider lines are slow without a GPU. */
export const MANY_EDGES = 600;

/** Returns the opacity of edges. The more edges a graph has, the fainter they are. */
export function edgeOpacity(edges: number): number {
  return edges <= MANY_EDGES ? 0.8 : Math.max(0.03, 8 / Math.sqrt(edges));
}

/** Formats a color for CSS, with an opacity from 0 to 1. */
export function rgb([red, green, blue]: Color, opacity = 1): string {
  return `rgba(${red}, ${green}, ${blue}, ${opacity})`;
}

/** Parses a color from `getComputedStyle`, which has the form rgb(…) for all colors of the web UI. */
function parseColor(color: string): Color {
  const [red = 0, green = 0, blue = 0] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return [red, green, blue];
}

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

/** Returns the color of a node. */
export function nodeColor(
  colors: NodeColors,
  { held, isRumor, shades }: Paint,
  node: number,
): Color {
  if (held[node] > 0) return held[node] === JUST_NOW ? colors.news : colors.informed;
  if (isRumor) return colors.uninformed;
  const shade = 3 * shades[node];
  return [colors.shades[shade], colors.shades[shade + 1], colors.shades[shade + 2]];
}

function interpolateShades(...stops: readonly Color[]): Uint8Array {
  return Uint8Array.from({ length: 3 * 256 }, (_, at) => {
    const place = (Math.floor(at / 3) / 255) * (stops.length - 1);
    const low = Math.min(stops.length - 2, Math.floor(place));
    const [from, to] = [stops[low][at % 3], stops[low + 1][at % 3]];
    return Math.round(from + (to - from) * (place - low));
  });
}
