/** A parameter that a slider changes. */
interface Slider {
  /** The parameter's name in `spec.generate` of a Graph resource. */
  readonly name: string;
  readonly label: string;
  readonly low: number;
  readonly high: number;
  readonly step: number;
  readonly defaultValue: number;
}

/** A graph family that the web UI can generate. The `gossip generate` command supports more families. */
interface PageFamily {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly sliders: readonly Slider[];
}

const nodes: Slider = {
  name: 'nodeCount',
  label: 'Nodes',
  low: 20,
  high: 500,
  step: 10,
  defaultValue: 100,
};
const share = (
  name: string,
  label: string,
  defaultValue: number,
  high = 1,
  step = 0.05,
): Slider => ({
  name,
  label,
  low: 0,
  high,
  step,
  defaultValue,
});

/** The graph families that the web UI offers. Gossip spreads differently in each family. */
export const PAGE_FAMILIES: readonly PageFamily[] = [
  {
    name: 'holme-kim',
    title: 'Hubs',
    summary: 'A few nodes have many neighbors, as in social networks.',
    sliders: [
      nodes,
      { name: 'newEdges', label: 'Edges per new node', low: 1, high: 8, step: 1, defaultValue: 2 },
      share('triangleProbability', 'Triangles', 0.5),
    ],
  },
  {
    name: 'simple-popularity',
    title: 'Communities',
    summary: 'Groups of nodes, with many edges within each group and few edges between groups.',
    sliders: [
      nodes,
      { name: 'communityCount', label: 'Communities', low: 1, high: 10, step: 1, defaultValue: 4 },
      share('probabilityIntraCommunityEdge', 'Edges inside', 0.25),
      share('probabilityInterCommunityEdge', 'Edges between', 0.005, 0.1, 0.005),
    ],
  },
  {
    name: 'watts-strogatz',
    title: 'Small world',
    summary:
      'A ring in which each node is linked to its nearest neighbors. Some edges are rewired to random nodes.',
    sliders: [
      nodes,
      { name: 'neighbors', label: 'Neighbors', low: 2, high: 12, step: 2, defaultValue: 4 },
      share('probability', 'Moved edges', 0.1),
    ],
  },
  {
    name: 'random-regular',
    title: 'Random',
    summary: 'Random edges. Every node has the same number of neighbors.',
    sliders: [
      nodes,
      { name: 'degree', label: 'Neighbors', low: 2, high: 12, step: 2, defaultValue: 4 },
    ],
  },
  {
    name: 'grid',
    title: 'Grid',
    summary: 'Nodes arranged in rows and columns, like sensors in a field.',
    sliders: [
      { name: 'rows', label: 'Rows', low: 2, high: 25, step: 1, defaultValue: 8 },
      { name: 'columns', label: 'Columns', low: 2, high: 25, step: 1, defaultValue: 12 },
    ],
  },
];

/** A generated graph, identified by its family and the values of all its parameters. */
export interface GeneratedGraph {
  readonly kind: 'generated';
  /** The graph's name. It includes the parameter values, so that results for different graphs get different names. */
  readonly name: string;
  readonly family: string;
  /** The parameters of the family, and the seed. */
  readonly parameters: Readonly<Record<string, number>>;
}

const MAX_SEED = 999;

/** Returns a graph of a family. Missing parameters take their default values. */
export function generatedGraph(
  family: PageFamily,
  given: Readonly<Record<string, number>> = {},
): GeneratedGraph {
  const values = family.sliders.map(
    ({ name, defaultValue }) => [name, given[name] ?? defaultValue] as const,
  );
  const { seed = 1 } = given;
  const name = [family.name, ...values.map(([, value]) => value), ...(seed === 1 ? [] : [seed])];
  return {
    kind: 'generated',
    // Join with hyphens to get a valid resource name. In such a name, each dot-separated segment must begin and end
    // with a letter or digit.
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

/** Parses the slash-separated parts of a string produced by `generatedParam`. Returns null if they are invalid. */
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
    const slider = family.sliders.find((candidate) => candidate.name === key);
    const [low, high] = key === 'seed' ? [0, MAX_SEED] : [slider?.low ?? 1, slider?.high ?? 0];
    const number = Number(value);
    if (!/^[\d.]+$/.test(value) || !(number >= low && number <= high)) return null;
    given[key] = number;
  }
  return generatedGraph(family, given);
}

/** Returns the graph as a Graph resource, which generates the same graph wherever it is run. */
export function generatedResource({ name, family, parameters }: GeneratedGraph) {
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name },
    spec: { generate: { family, ...parameters } },
  } as const;
}
