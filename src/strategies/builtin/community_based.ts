import type { Strategy } from '../strategy.ts';

/**
 * Scratch space for counting a node's neighbors in each community. All entries are 0 between calls, so each call only
 * needs to clear the entries that it used.
 */
let members = new Uint32Array(1024);

function grownTo(size: number): Uint32Array<ArrayBuffer> {
  const grown = new Uint32Array(Math.max(size, 2 * members.length));
  grown.set(members);
  return grown;
}

/**
 * Chooses one of the neighbors' communities uniformly, then a neighbor in it uniformly. Sirocchi and Bogliolo,
 * "Community-based gossip algorithm for distributed averaging", 2023.
 */
export default {
  summary:
    "chooses one of the neighbors' communities uniformly, then a neighbor in that community uniformly",
  parameters: {},
  measures: ['community'],
  weigh(view, _parameters, out) {
    const { community } = view.measures;
    let communities = 0;
    for (let k = 0; k < view.degree; k++) {
      const c = community[k];
      if (c >= members.length) members = grownTo(c + 1);
      if (members[c]++ === 0) communities++;
    }
    for (let k = 0; k < view.degree; k++) out[k] = 1 / (communities * members[community[k]]);
    for (let k = 0; k < view.degree; k++) members[community[k]] = 0;
  },
} satisfies Strategy;
