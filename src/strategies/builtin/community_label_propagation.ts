import type { Strategy } from '../strategy.ts';

/**
 * The number of values that a node stores per neighbor. They are the neighbor's community label, and the number of the
 * node's neighbors that have that same label.
 */
const PER_NEIGHBOR = 2;

/**
 * Chooses one of the neighbors' communities uniformly, then a neighbor in that community uniformly.
 *
 * Nodes learn the communities by label propagation while they gossip. At the start, each node's label is its id, and
 * each node assumes that its neighbors' labels are their ids. In an exchange, each node learns the other node's label,
 * and then adopts the most frequent label among its neighbors. In a tie, a node keeps its current label if it is one of
 * the tied labels, and otherwise takes the largest tied label.
 *
 * Sirocchi and Bogliolo, "Community-based gossip algorithm for distributed averaging", DAIS 2023.
 */
export default {
  summary:
    "chooses one of the neighbors' communities uniformly, then a neighbor in that community uniformly; nodes learn the communities by label propagation",
  parameters: {},
  measures: [],
  learning: {
    // The state per node: `kept[0]` is the node's label. `kept[1]` is a flag that changes from 0 to 1 when the node
    // first chooses a label from its neighbors' labels.
    numbers: { told: 1, node: 2, neighbor: PER_NEIGHBOR },
    begin({ degree, node: { number, neighbors, kept, keptForNeighbors } }) {
      kept[0] = number;
      for (let k = 0; k < degree; k++) {
        keptForNeighbors[PER_NEIGHBOR * k] = neighbors[k];
        keptForNeighbors[PER_NEIGHBOR * k + 1] = 1;
      }
    },
    tell({ node }, _parameters, told) {
      told[0] = node.kept[0];
    },
    hear({ degree, node: { kept, keptForNeighbors: known } }, _parameters, neighbor, told) {
      const after = told[0];
      const before = known[PER_NEIGHBOR * neighbor];
      // If the neighbor's label has not changed, the most frequent label has not changed either, so there is nothing to
      // update.
      if (after === before && kept[1] === 1) return;
      kept[1] = 1;
      if (after !== before) {
        known[PER_NEIGHBOR * neighbor] = after;
        let members = 0;
        for (let k = 0; k < degree; k++) {
          const label = known[PER_NEIGHBOR * k];
          if (label === after) members++;
          else if (label === before) known[PER_NEIGHBOR * k + 1]--;
        }
        for (let k = 0; k < degree; k++) {
          if (known[PER_NEIGHBOR * k] === after) known[PER_NEIGHBOR * k + 1] = members;
        }
      }
      const current = kept[0];
      let best = current;
      let bestCount = 0;
      for (let k = 0; k < degree; k++) {
        const label = known[PER_NEIGHBOR * k];
        const members = known[PER_NEIGHBOR * k + 1];
        if (members < bestCount) continue;
        if (members > bestCount || label === current || (best !== current && label > best))
          best = label;
        bestCount = members;
      }
      kept[0] = best;
    },
  },
  weigh({ degree, node: { keptForNeighbors } }, _parameters, out) {
    // Dividing by the number of communities is unnecessary: it would scale all weights equally.
    for (let k = 0; k < degree; k++) out[k] = 1 / keptForNeighbors[PER_NEIGHBOR * k + 1];
  },
} satisfies Strategy;
