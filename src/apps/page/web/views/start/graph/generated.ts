import { PAGE_FAMILIES, type PageFamily } from './families.ts';

/** A graph of a family, with all its parameters. */
export interface GeneratedGraph {
  readonly kind: 'generated';
  /** Contains the parameters, so that results of different graphs have different names. */
  readonly name: string;
  readonly family: string;
  /** The parameters of the family, and the seed. */
  readonly parameters: Readonly<Record<string, number>>;
}

const MOST_SEED = 999;

/** Returns a graph of a family. Missing parameters have their usual values. */
export function generatedGraph(
  family: PageFamily,
  given: Readonly<Record<string, number>> = {},
): GeneratedGraph {
  const values = family.sliders.map(({ name, usual }) => [name, given[name] ?? usual] as const);
  const { seed = 1 } = given;
  const name = [family.name, ...values.map(([, value]) => value), ...(seed === 1 ? [] : [seed])];
  return {
    kind: 'generated',
    // Each part between dots of a name must begin and end with a letter or digit.
    name: name.join('-'),
    family: family.name,
    parameters: { ...Object.fromEntries(values), seed },
  };
}

/** Formats a graph for the URL: "grid/rows=3,columns=4,seed=1". */
export function generatedParam({ family, parameters }: GeneratedGraph): string {
  const parts = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  return `${family}/${parts.join(',')}`;
}

/** Parses the parts of generatedParam; null if they are invalid. */
export function parseGenerated([
  name,
  text = '',
  ...more
]: readonly string[]): GeneratedGraph | null {
  const family = PAGE_FAMILIES.find((known) => known.name === name);
  if (family === undefined || more.length > 0) return null;
  const given: Record<string, number> = {};
  for (const part of text.split(',').filter(Boolean)) {
    const [key, value = ''] = part.split('=');
    const slider = family.sliders.find((one) => one.name === key);
    const [low, high] = key === 'seed' ? [0, MOST_SEED] : [slider?.low ?? 1, slider?.high ?? 0];
    const number = Number(value);
    if (!/^[\d.]+$/.test(value) || !(number >= low && number <= high)) return null;
    given[key] = number;
  }
  return generatedGraph(family, given);
}

/** Returns the graph as a resource, from which every program generates the same graph. */
export function generatedResource({ name, family, parameters }: GeneratedGraph) {
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name },
    spec: { generate: { family, ...parameters } },
  } as const;
}
