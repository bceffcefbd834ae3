import { GossipError } from '../../../base/errors/index.ts';
import {
  type HistoryBeginning,
  type HistoryPart,
  type Round,
  RunEnding,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { type Affected, countBytes } from './affected.ts';
import { type CodeScale, createCodeScale, type ValueCodes } from './scale.ts';

/** Decodes a history that arrives in parts. Its rounds can be read in any order at any time. */
export interface HistoryDecoder {
  /**
   * Adds the next part. A part that has a `beginning` starts a new history and discards all earlier parts. Throws
   * GossipError `failed` if the part is invalid.
   */
  add(part: HistoryPart): void;
  /** The header of the history. Null until the first part has been added. */
  readonly beginning: HistoryBeginning | null;
  /**
   * The statistics of the rounds received so far, in ascending order. Some rounds may be missing. A call of `add` may
   * append to this array in place, or replace it with a new array.
   */
  readonly rounds: readonly RoundFigures[];
  /**
   * Returns the encoded values of all nodes after the given round. If that round is missing, the closest earlier round
   * is used. If there is no earlier round either, the array is empty. The array is valid until the next call.
   */
  codes(round: number): ValueCodes;
  /** Returns the value that a code represents. If values are quantized into steps, returns the midpoint of the step. */
  valueOf(code: number): number;
}

/**
 * Creates a decoder.
 *
 * @param maxBytes approximate memory limit for the rounds, in bytes. When it is exceeded, every other round is dropped.
 * The first and the last round are always kept.
 */
export function createHistoryDecoder(maxBytes = 2 ** 27): HistoryDecoder {
  let beginning: HistoryBeginning | null = null;
  let scale: CodeScale = createCodeScale({ levels: [], least: 0, greatest: 0, exact: true });
  let cache = createRoundCache();
  let latest: ValueCodes = new Uint8Array(0);

  function begin(next: HistoryBeginning): void {
    beginning = next;
    scale = createCodeScale(next);
    cache = createRoundCache();
    latest = new Uint8Array(0);
  }

  function addRound(message: Round): void {
    if (beginning === null) throw invalidHistoryError('it has no beginning');
    const { nodes } = beginning;
    const { round, changed, holding, distinct, spread, affected, stopped, ending } = message;
    const before = cache.figures.at(-1);
    if (before !== undefined && round <= before.round) {
      throw invalidHistoryError(`round ${round} comes after round ${before.round}`);
    }
    if (before === undefined && changed.length !== nodes) {
      throw invalidHistoryError(
        `its first round has values for ${changed.length} of ${nodes} nodes`,
      );
    }
    const codes = message[scale.kind];
    if (codes.length !== changed.length) {
      throw invalidHistoryError(
        `round ${round} changes ${changed.length} nodes to ${codes.length} values`,
      );
    }
    if (before === undefined) latest = scale.codes(nodes);
    const changedNodes = new Uint32Array(changed.length);
    let node = 0;
    for (let i = 0; i < changed.length; i++) {
      node += changed[i];
      if (node >= nodes || (i > 0 && changed[i] === 0)) {
        throw invalidHistoryError(`round ${round} changes a node that does not exist`);
      }
      if (scale.kind === 'levels' && codes[i] >= beginning.levels.length) {
        throw invalidHistoryError(
          `round ${round} has level ${codes[i]} of ${beginning.levels.length}`,
        );
      }
      changedNodes[i] = node;
      latest[node] = codes[i];
    }
    cache.add(
      {
        round,
        holding,
        distinct,
        spread,
        ...(affected && { affected }),
        ...(stopped && { stopped }),
        ...(ending !== RunEnding.UNSPECIFIED && { ending }),
      },
      changedNodes,
      latest,
    );
    if (cache.bytes > maxBytes && cache.figures.length > 2) cache = thinned(cache);
  }

  return {
    add(part) {
      if (part.beginning !== undefined) begin(part.beginning);
      for (const round of part.rounds) addRound(round);
    },
    get beginning() {
      return beginning;
    },
    get rounds() {
      return cache.figures;
    },
    codes(round) {
      const index = findRoundIndex(cache, round);
      return index < 0 ? latest.subarray(0, 0) : cache.codes(index);
    },
    valueOf: (code) => scale.valueOf(code),
  };
}

/** Returns the index of a round, or of the closest earlier round. Returns -1 if there is neither. */
function findRoundIndex({ figures }: RoundCache, round: number): number {
  let low = -1;
  let high = figures.length;
  while (low + 1 < high) {
    const middle = (low + high) >>> 1;
    if (figures[middle].round <= round) low = middle;
    else high = middle;
  }
  return low;
}

function invalidHistoryError(what: string): GossipError {
  return new GossipError('failed', `invalid run history: ${what}`);
}

/** Summary statistics over all nodes after a round. */
export interface RoundFigures {
  readonly round: number;
  /** Number of nodes that have the final value. For the aggregate `mean`, the number of nodes within the tolerance. */
  readonly holding: number;
  /** Number of distinct values. */
  readonly distinct: number;
  /** The largest value minus the smallest. */
  readonly spread: number;
  /** The nodes that simulated faults affected in the round. Absent if no node was affected. */
  readonly affected?: Affected;
  /** The set of nodes that have stopped spreading the rumor. Absent if the history does not tell them from active ones. */
  readonly stopped?: Uint8Array;
  /** Why the run ended after this round. Absent unless it is known to have ended without converging. */
  readonly ending?: RunEnding;
}

/** A compact, random-access store for the value codes of many rounds. */
interface RoundCache {
  /** The statistics of the stored rounds, in ascending order of round. */
  readonly figures: readonly RoundFigures[];
  /** Approximate size of all rounds, in bytes. */
  readonly bytes: number;
  /** Adds a round. `changed` lists the nodes whose codes have changed, and `codes` contains the codes of all nodes. */
  add(figures: RoundFigures, changed: Uint32Array, codes: ValueCodes): void;
  /**
   * Returns the codes of all nodes after the round with this index in `figures`. The array is valid until the next
   * call.
   */
  codes(index: number): ValueCodes;
}

/**
 * A stored round. `codes` contains the encoded values of the nodes that `nodes` lists, or of all nodes if `nodes` is
 * null.
 */
interface CachedRound {
  readonly nodes: Uint32Array | null;
  readonly codes: ValueCodes;
}

/** Approximate size of a round without its arrays, in bytes. */
const ROUND_OVERHEAD_BYTES = 300;

/**
 * Creates an empty store. It keeps only the changes of each round, plus a full snapshot whenever the number of changes
 * since the last snapshot reaches the number of nodes. This bounds both the work to reconstruct a round and the memory
 * for snapshots.
 */
function createRoundCache(): RoundCache {
  const figures: RoundFigures[] = [];
  const cached: CachedRound[] = [];
  let bytes = 0;
  /** Number of changes since the last full snapshot. */
  let changes = 0;
  /** The most recently reconstructed round: the codes of all nodes after the round whose index is `at`. */
  let shown: ValueCodes = new Uint8Array(0);
  let at = -1;

  return {
    figures,
    get bytes() {
      return bytes;
    },
    add(round, changed, codes) {
      changes += changed.length + 1;
      const isWhole = cached.length === 0 || changes >= codes.length;
      if (isWhole) changes = 0;
      const nodes = isWhole ? null : changed;
      const storedCodes = codes.slice(0, nodes?.length);
      nodes?.forEach((node, i) => {
        storedCodes[i] = codes[node];
      });
      cached.push({ nodes, codes: storedCodes });
      figures.push(round);
      bytes +=
        storedCodes.byteLength +
        (nodes?.byteLength ?? 0) +
        countBytes(round.affected) +
        (round.stopped?.length ?? 0) +
        ROUND_OVERHEAD_BYTES;
    },
    codes(index) {
      let whole = index;
      while (cached[whole].nodes !== null) whole--;
      if (at < whole || at > index) {
        shown = cached[whole].codes.slice();
        at = whole;
      }
      while (at < index) {
        const { nodes, codes } = cached[++at];
        nodes?.forEach((node, i) => {
          shown[node] = codes[i];
        });
      }
      return shown;
    },
  };
}

/** Returns a copy that omits every other round, but keeps the first and the last round. */
function thinned(rounds: RoundCache): RoundCache {
  const thinner = createRoundCache();
  const last = rounds.figures.length - 1;
  let before: ValueCodes = new Uint8Array(0);
  for (const [index, figures] of rounds.figures.entries()) {
    if (index % 2 === 1 && index < last) continue;
    const codes = rounds.codes(index);
    thinner.add(figures, differences(before, codes), codes);
    before = codes.slice();
  }
  return thinner;
}

function differences(before: ValueCodes, after: ValueCodes): Uint32Array {
  const nodes: number[] = [];
  for (let node = 0; node < after.length; node++)
    if (before[node] !== after[node]) nodes.push(node);
  return Uint32Array.from(nodes);
}
