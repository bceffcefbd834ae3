/** A parameter that a slider changes. */
export interface Slider {
  /** The name in the `generate` field of Graph resources. */
  readonly name: string;
  readonly label: string;
  readonly low: number;
  readonly high: number;
  readonly step: number;
  readonly usual: number;
}

/** A family of graphs that the page generates. `gossip generate` has more. */
export interface PageFamily {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly sliders: readonly Slider[];
}

const nodes: Slider = {
  ...{ name: 'nodeCount', label: 'Nodes', low: 20, high: 500, step: 10, usual: 100 },
};
const share = (name: string, label: string, usual: number, high = 1, step = 0.05): Slider => ({
  ...{ name, label, low: 0, high, step, usual },
});

/** The families, each with a different answer to how fast a value spreads. */
export const PAGE_FAMILIES: readonly PageFamily[] = [
  {
    name: 'holme-kim',
    title: 'Hubs',
    summary: 'A few nodes have many neighbors, as in social networks.',
    sliders: [
      nodes,
      { name: 'newEdges', label: 'Edges per new node', low: 1, high: 8, step: 1, usual: 2 },
      share('triangleProbability', 'Triangles', 0.5),
    ],
  },
  {
    name: 'simple-popularity',
    title: 'Communities',
    summary: 'Groups with many edges inside and few between them.',
    sliders: [
      nodes,
      { name: 'communityCount', label: 'Communities', low: 1, high: 10, step: 1, usual: 4 },
      share('probabilityIntraCommunityEdge', 'Edges inside', 0.25),
      share('probabilityInterCommunityEdge', 'Edges between', 0.005, 0.1, 0.005),
    ],
  },
  {
    name: 'watts-strogatz',
    title: 'Small world',
    summary: 'A ring of near neighbors, with some edges moved to random nodes.',
    sliders: [
      nodes,
      { name: 'neighbors', label: 'Neighbors', low: 2, high: 12, step: 2, usual: 4 },
      share('probability', 'Moved edges', 0.1),
    ],
  },
  {
    name: 'random-regular',
    title: 'Random',
    summary: 'Random edges, the same number for every node.',
    sliders: [nodes, { name: 'degree', label: 'Neighbors', low: 2, high: 12, step: 2, usual: 4 }],
  },
  {
    name: 'grid',
    title: 'Grid',
    summary: 'Rows and columns, as for sensors in a field.',
    sliders: [
      { name: 'rows', label: 'Rows', low: 2, high: 25, step: 1, usual: 8 },
      { name: 'columns', label: 'Columns', low: 2, high: 25, step: 1, usual: 12 },
    ],
  },
];
