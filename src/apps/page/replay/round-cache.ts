import { type Affected, countBytes } from './affected.ts';
import type { Codes } from './scale.ts';

/** Figures of all nodes after a round. */
export interface RoundFigures {
  readonly round: number;
  /** Number of nodes that hold the final value; for mean, of nodes within the tolerance. */
  readonly holding: number;
  /** Number of distinct values. */
  readonly distinct: number;
  /** max - min of the values. */
  readonly spread: number;
  /** The nodes that simulated faults affected in the round; absent: none. */
  readonly affected?: Affected;
}

/** A compact store for the codes of many rounds, with access in any order. */
export interface KeptRounds {
  /** Ascending by round. */
  readonly figures: readonly RoundFigures[];
  /** Approximate size of all rounds, in bytes. */
  readonly bytes: number;
  /** Adds a round: the nodes whose codes have changed, and all codes. */
  add(figures: RoundFigures, changed: Uint32Array, codes: Codes): void;
  /**
   * Returns the codes of all nodes after the round with this index in `figures`. They are valid until the next call.
   */
  codes(index: number): Codes;
}

/** The codes of these nodes, or of all nodes if null. */
interface Kept {
  readonly nodes: Uint32Array | null;
  readonly codes: Codes;
}

/** Approximate size of a round without its arrays, in bytes. */
const OVERHEAD = 300;

/**
 * Creates an empty store. It keeps the changes of each round, and all codes whenever as many changes have added up as
 * there are nodes. This limits both the steps to reach a round and the memory for complete rounds.
 */
export function createKeptRounds(): KeptRounds {
  const figures: RoundFigures[] = [];
  const kept: Kept[] = [];
  let bytes = 0;
  /** Number of changes since all codes were last stored. */
  let changes = 0;
  /** The codes after the round with the index `at`. */
  let shown: Codes = new Uint8Array(0);
  let at = -1;

  return {
    figures,
    get bytes() {
      return bytes;
    },
    add(round, changed, codes) {
      changes += changed.length + 1;
      const isWhole = kept.length === 0 || changes >= codes.length;
      if (isWhole) changes = 0;
      const nodes = isWhole ? null : changed;
      const own = codes.slice(0, nodes?.length);
      nodes?.forEach((node, i) => {
        own[i] = codes[node];
      });
      kept.push({ nodes, codes: own });
      figures.push(round);
      bytes += own.byteLength + (nodes?.byteLength ?? 0) + countBytes(round.affected) + OVERHEAD;
    },
    codes(index) {
      let whole = index;
      while (kept[whole].nodes !== null) whole--;
      if (at < whole || at > index) {
        shown = kept[whole].codes.slice();
        at = whole;
      }
      while (at < index) {
        const { nodes, codes } = kept[++at];
        nodes?.forEach((node, i) => {
          shown[node] = codes[i];
        });
      }
      return shown;
    },
  };
}

/** Returns a copy without every second round, except for the first and the last. */
export function thinned(rounds: KeptRounds): KeptRounds {
  const thinner = createKeptRounds();
  const last = rounds.figures.length - 1;
  let before: Codes = new Uint8Array(0);
  for (const [index, figures] of rounds.figures.entries()) {
    if (index % 2 === 1 && index < last) continue;
    const codes = rounds.codes(index);
    thinner.add(figures, differences(before, codes), codes);
    before = codes.slice();
  }
  return thinner;
}

function differences(before: Codes, after: Codes): Uint32Array {
  const nodes: number[] = [];
  for (let node = 0; node < after.length; node++)
    if (before[node] !== after[node]) nodes.push(node);
  return Uint32Array.from(nodes);
}
