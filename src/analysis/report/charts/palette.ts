import type { Knowledge } from '../../../strategies/index.ts';

/** The CSS colors of a figure. */
export interface FigurePalette {
  readonly ground: string;
  readonly ink: string;
  readonly quiet: string;
  readonly line: string;
  /** This color and the following ones show what an algorithm requires each node to know. */
  readonly nothing: string;
  readonly neighbors: string;
  readonly twoHops: string;
  readonly graph: string;
  readonly turns: string;
}

/** Colors for print. The last five are from the color-blind safe palette of M. Okabe and K. Ito (2008). */
export const PAPER: FigurePalette = {
  ground: '#ffffff',
  ink: '#16191f',
  quiet: '#565d6b',
  line: '#dfe2e8',
  nothing: '#0072b2',
  neighbors: '#009e73',
  twoHops: '#e69f00',
  graph: '#d55e00',
  turns: '#cc79a7',
};

/** Colors on a dark background. */
const DARK: FigurePalette = {
  ground: '#14161a',
  ink: '#e8eaee',
  quiet: '#a3abb9',
  line: '#343943',
  nothing: '#56b4e9',
  neighbors: '#2cc79b',
  twoHops: '#f0e442',
  graph: '#f28e4b',
  turns: '#e39bc4',
};

/** A palette of CSS variables, so that the HTML page that embeds the figure defines the colors. */
export const VARIABLES = Object.fromEntries(
  Object.keys(PAPER).map((name) => [name, `var(--${name})`]),
) as unknown as FigurePalette;

/** The colors as CSS values that follow the color scheme of the page. */
export const LIGHT_DARK = Object.fromEntries(
  (Object.keys(PAPER) as (keyof FigurePalette)[]).map((name) => [
    name,
    `light-dark(${PAPER[name]}, ${DARK[name]})`,
  ]),
) as unknown as FigurePalette;

const KNOWLEDGE_COLORS: Readonly<Record<Knowledge, keyof FigurePalette>> = {
  nothing: 'nothing',
  'its neighbors': 'neighbors',
  "its neighbors' neighbors": 'twoHops',
  'the whole graph': 'graph',
  'the whole graph and the order of turns': 'turns',
};

/** Returns the color for the graph knowledge that an algorithm requires. `knows` is null if unknown. */
export function knowledgeColor(knows: Knowledge | null, palette: FigurePalette): string {
  return palette[knows === null ? 'quiet' : KNOWLEDGE_COLORS[knows]];
}

/** Colors for individual algorithms, also from the Okabe-Ito palette. Legible on light and dark backgrounds. */
export const SERIES = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00'] as const;
