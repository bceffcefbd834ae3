import type { Strategy } from '../strategy.ts';

/** The numbers that a node keeps for a neighbor: its label, and how many neighbors have this label. */
const PER_NEIGHBOR = 2;

/**
 * Chooses one of the neighbors' communities uniformly, then a neighbor in it uniformly. Nodes learn the communities by
 * label propagation while they gossip: a node begins with its own number as its label, and expects the same of its
 * neighbors. In an exchange, both nodes learn the other's label, and then take the most frequent label of their
 * neighbors. If several are most frequent, a node keeps its own if it is one of them, and otherwise takes the greatest.
 * Sirocchi and Bogliolo, "Community-based gossip algorithm for distributed averaging", DAIS 2023.
 */
export default {
  summary:
    "chooses one of the neighbors' communities uniformly, then a neighbor in it uniformly; nodes learn the communities by label propagation",
  parameters: {},
  measures: [],
  learning: {
    // A node keeps its label, and whether it has ever taken one of its neighbors' labels.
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
      // Without news, the most frequent label stays the same.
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
      const own = kept[0];
      let best = own;
      let most = 0;
      for (let k = 0; k < degree; k++) {
        const label = known[PER_NEIGHBOR * k];
        const members = known[PER_NEIGHBOR * k + 1];
        if (members < most) continue;
        if (members > most || label === own || (best !== own && label > best)) best = label;
        most = members;
      }
      kept[0] = best;
    },
  },
  weigh({ degree, node: { keptForNeighbors } }, _parameters, out) {
    // The number of communities is the same for all neighbors, so it does not change the probabilities.
    for (let k = 0; k < degree; k++) out[k] = 1 / keptForNeighbors[PER_NEIGHBOR * k + 1];
  },
} satisfies Strategy;
