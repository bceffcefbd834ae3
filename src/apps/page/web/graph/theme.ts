import type { Color } from '../../../../simulation/pictures/colors.ts';
import { resolveColor } from '../charts/colors.ts';
import { type NodeColors, valueShades } from './node-colors.ts';

/** The page's colors that a drawn graph uses. */
export interface Theme {
  readonly ground: Color;
  readonly text: Color;
  readonly line: Color;
  readonly accent: Color;
  readonly wrong: Color;
  readonly nodes: NodeColors;
}

/** Returns the colors of a theme; absent: of the current one. */
export function themeNow(scheme?: 'light' | 'dark'): Theme {
  const of = (name: string) => parts(resolveColor(`var(--${name})`, scheme));
  const ground = of('ground');
  return {
    ground,
    text: of('text'),
    line: of('quiet'),
    accent: of('accent'),
    wrong: of('wrong'),
    nodes: {
      heard: of('heard'),
      news: of('news'),
      unheard: of('unheard'),
      edge: of('edge'),
      shades: valueShades(ground[1] < 128),
    },
  };
}

/** Formats a color for CSS, with an opacity from 0 to 1. */
export function rgb([red, green, blue]: Color, opacity = 1): string {
  return `rgba(${red}, ${green}, ${blue}, ${opacity})`;
}

/** Parses a computed color, which is rgb(…) for all colors of the page. */
function parts(color: string): Color {
  const [red = 0, green = 0, blue = 0] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return [red, green, blue];
}
