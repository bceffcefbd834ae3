/** The measures that node sizes can show, with their labels. */
export const MEASURES = {
  degree: 'degree',
  betweenness: 'betweenness',
  eigenvector: 'eigenvector centrality',
  hubScore: 'hub score',
} as const;

export type Measure = keyof typeof MEASURES;

/** Returns the measure that a URL names; null: none. */
export function measureOf(text: string | null): Measure | null {
  return text !== null && Object.hasOwn(MEASURES, text) ? (text as Measure) : null;
}
