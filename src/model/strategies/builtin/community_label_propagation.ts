import type { Strategy } from '../strategy.ts';

/** The number of values that a node stores per neighbor: the neighbor's label, and how many neighbors have that label. */
const PER_NEIGHBOR = 2;

/**
 * Chooses one of the neighbors' communities uniformly, then a neighbor in it uniformly. Nodes learn the communities by
 * label propagation while they gossip. Each node starts with its id as its label, and assumes the same of its
 * neighbors. In an exchange, each node learns the other's label and then adopts the most frequent label among its
 * neighbors. In a tie, a node keeps its current label if that is among the most frequent, and otherwise takes the
 * largest tied label. Sirocchi and Bogliolo, "Community-based gossip algorithm for distributed averaging", DAIS 2023.
 */
export default {
  summary:
    "chooses one of the neighbors' communities uniformly, then a neighbor in it uniformly; nodes learn the communities by label propagation",
  parameters: {},
  measures: [],
  learning: {
    // Per node: kept[0] is its label, and kept[1] is 1 once it has chosen a label from among its neighbors' labels.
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
      // If the neighbor's label is unchanged, so is the most frequent label.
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
