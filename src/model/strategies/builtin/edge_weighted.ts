import type { Strategy } from '../strategy.ts';

/** Gives each neighbor the weight of the edge to it, as the graph's file has it. */
export default {
  summary: 'picks neighbors in proportion to the weights of edges',
  parameters: {},
  measures: [],
  edgeAttributes: ['weight'],
  weigh({ degree, edgeAttributes: { weight } }, _parameters, out) {
    for (let k = 0; k < degree; k++) out[k] = weight[k];
  },
} satisfies Strategy;
