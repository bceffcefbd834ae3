import type { Strategy } from '../strategy.ts';

/** Weights each neighbor by the `weight` attribute of the connecting edge in the graph file. */
export default {
  summary: 'picks neighbors in proportion to the weights of edges',
  parameters: {},
  measures: [],
  edgeAttributes: ['weight'],
  weigh({ degree, edgeAttributes: { weight } }, _parameters, out) {
    for (let k = 0; k < degree; k++) out[k] = weight[k];
  },
} satisfies Strategy;
