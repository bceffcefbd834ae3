import type { CustomMeasure } from 'gossip/measures';

/** Leaves can receive a value from only one neighbor, so they are often the last to get it. */
export default {
  meaning: 'share of nodes that have only one neighbor',
  measure({ nodeCount, offsets }) {
    let leaves = 0;
    for (let node = 0; node < nodeCount; node++) {
      if (offsets[node + 1] - offsets[node] === 1) leaves++;
    }
    return leaves / nodeCount;
  },
} satisfies CustomMeasure;
