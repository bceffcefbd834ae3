import { type Color, type NodeColors, valueShades } from '../../../../simulator/pictures/colors.ts';
import { resolveColor } from '../charts/colors.ts';

export { nodeColor } from '../../../../simulator/pictures/paint.ts';
export { type NodeColors, valueShades };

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
