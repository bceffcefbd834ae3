import type { Strategy } from 'gossip/strategies';

/** Prefers neighbors that have taken part in few exchanges. Nodes count their exchanges, and tell each other. */
export default {
  summary: 'a neighbor weighs 1 / (1 + the number of exchanges that it last told)',
  parameters: {},
  measures: [],
  learning: {
    // A node tells one number, keeps its own count, and keeps the last count of each neighbor.
    numbers: { told: 1, node: 1, neighbor: 1 },
    tell({ node }, _parameters, told) {
      told[0] = node.kept[0];
    },
    hear({ node }, _parameters, neighbor, told) {
      node.kept[0]++;
      node.keptForNeighbors[neighbor] = told[0];
    },
  },
  weigh({ degree, node: { keptForNeighbors } }, _parameters, out) {
    for (let k = 0; k < degree; k++) out[k] = 1 / (1 + keptForNeighbors[k]);
  },
} satisfies Strategy;
