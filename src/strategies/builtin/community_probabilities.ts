import type { Strategy } from '../strategy.ts';

/** Prefers neighbors that connect the node to other communities. */
export default {
  summary: "prefers neighbors with a low share of their edges in the node's community",
  parameters: {},
  measures: ['communityProbability'],
  weigh(view, _parameters, out) {
    const { communityProbability } = view.measures;
    for (let k = 0; k < view.degree; k++) out[k] = 1 / communityProbability[k];
  },
} satisfies Strategy;
