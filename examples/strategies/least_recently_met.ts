import type { Strategy } from 'gossip/strategies';

/** Prefers the neighbors that a node has not heard from for the longest time. */
export default {
  summary: 'a neighbor weighs (number of rounds since the last exchange with it) ^ power',
  parameters: {
    power: {
      type: 'number',
      description: 'how strongly a long silence is preferred; 0 not at all',
      default: 2,
      minimum: 0,
      maximum: 10,
    },
  },
  measures: [],
  // Every node that learns knows when it last met each neighbor, so this strategy tells and keeps nothing else.
  learning: { numbers: { told: 0, node: 0, neighbor: 0 } },
  weigh({ degree, node: { round, lastMet } }, parameters, out) {
    const power = parameters.power as number;
    for (let k = 0; k < degree; k++) out[k] = (round - lastMet[k]) ** power;
  },
} satisfies Strategy;
