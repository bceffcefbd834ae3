import { GossipError } from '../../../base/errors/index.ts';
import type {
  HistoryBeginning,
  HistoryPart,
  Round,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { createKeptRounds, type KeptRounds, type RoundFigures, thinned } from './round-cache.ts';
import { type Codes, type Scale, scaleOf } from './scale.ts';

/** Decodes a history that arrives in parts. Its rounds can be read in any order at any time. */
export interface HistoryDecoder {
  /**
   * Adds the next part. A part with a beginning replaces all earlier ones. Throws GossipError `failed` if the part is
   * invalid.
   */
  add(part: HistoryPart): void;
  /** Null before the first part. */
  readonly beginning: HistoryBeginning | null;
  /** The received rounds, ascending; some may be left out. The array grows with each part or is replaced. */
  readonly rounds: readonly RoundFigures[];
  /**
   * Returns the codes of all nodes after this round, or after the last received round before it. They are valid until
   * the next call, and empty before the first round.
   */
  codes(round: number): Codes;
  /** Returns the value of a code; for steps, the middle of the possible values. */
  valueOf(code: number): number;
}

/**
 * Creates a decoder.
 *
 * @param most approximate limit for the memory of the rounds, in bytes. Above it, every second round is dropped, except
 * for the first and the last.
 */
export function createHistoryDecoder(most = 2 ** 27): HistoryDecoder {
  let beginning: HistoryBeginning | null = null;
  let scale: Scale = scaleOf({ levels: [], least: 0, greatest: 0, exact: true });
  let kept = createKeptRounds();
  let latest: Codes = new Uint8Array(0);

  function begin(next: HistoryBeginning): void {
    beginning = next;
    scale = scaleOf(next);
    kept = createKeptRounds();
    latest = new Uint8Array(0);
  }

  function take(message: Round): void {
    if (beginning === null) throw broken('it has no beginning');
    const { nodes } = beginning;
    const { round, changed, holding, distinct, spread, affected } = message;
    const before = kept.figures.at(-1);
    if (before !== undefined && round <= before.round) {
      throw broken(`round ${round} comes after round ${before.round}`);
    }
    if (before === undefined && changed.length !== nodes) {
      throw broken(`its first round has ${changed.length} of ${nodes} nodes`);
    }
    const codes = message[scale.kind];
    if (codes.length !== changed.length) {
      throw broken(`round ${round} changes ${changed.length} nodes to ${codes.length} values`);
    }
    if (before === undefined) latest = scale.codes(nodes);
    const changedNodes = new Uint32Array(changed.length);
    let node = 0;
    for (let i = 0; i < changed.length; i++) {
      node += changed[i];
      if (node >= nodes || (i > 0 && changed[i] === 0)) {
        throw broken(`round ${round} changes a node that does not exist`);
      }
      if (scale.kind === 'levels' && codes[i] >= beginning.levels.length) {
        throw broken(`round ${round} has level ${codes[i]} of ${beginning.levels.length}`);
      }
      changedNodes[i] = node;
      latest[node] = codes[i];
    }
    kept.add(
      { round, holding, distinct, spread, ...(affected && { affected }) },
      changedNodes,
      latest,
    );
    if (kept.bytes > most && kept.figures.length > 2) kept = thinned(kept);
  }

  return {
    add(part) {
      if (part.beginning !== undefined) begin(part.beginning);
      for (const round of part.rounds) take(round);
    },
    get beginning() {
      return beginning;
    },
    get rounds() {
      return kept.figures;
    },
    codes(round) {
      const index = indexOf(kept, round);
      return index < 0 ? latest.subarray(0, 0) : kept.codes(index);
    },
    valueOf: (code) => scale.valueOf(code),
  };
}

/** Returns the index of a round, or of the last one before it; -1 if there is none. */
function indexOf({ figures }: KeptRounds, round: number): number {
  let low = -1;
  let high = figures.length;
  while (low + 1 < high) {
    const middle = (low + high) >>> 1;
    if (figures[middle].round <= round) low = middle;
    else high = middle;
  }
  return low;
}

function broken(what: string): GossipError {
  return new GossipError('failed', `invalid run history: ${what}`);
}
