import type { Strategy } from '../strategy.ts';

/**
 * Gives the weight `factor` to the favored neighbors, and the weight 1 to all others. The parameter `favor` selects
 * whether the neighbors inside or outside the node's community are favored.
 */
export default {
  summary:
    "gives neighbors inside (or outside) the node's community the weight `factor`, and all other neighbors the weight 1",
  parameters: {
    factor: {
      type: 'number',
      description: 'weight of the favored neighbors; all other neighbors have weight 1',
      default: 1.5,
      exclusiveMinimum: 0,
    },
    favor: {
      type: 'string',
      description: "which neighbors to favor: those inside or outside the node's community",
      default: 'inside',
      enum: ['inside', 'outside'],
    },
  },
  measures: ['sameCommunity'],
  weigh(view, parameters, out) {
    const { sameCommunity } = view.measures;
    const factor = parameters.factor as number;
    const inside = parameters.favor === 'inside' ? factor : 1;
    const outside = parameters.favor === 'inside' ? 1 : factor;
    for (let k = 0; k < view.degree; k++) out[k] = sameCommunity[k] === 1 ? inside : outside;
  },
} satisfies Strategy;
