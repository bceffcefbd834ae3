import { inputError } from '../../../base/errors/index.ts';
import type { HistoryBeginning } from '../../../base/gen/gossip/v1/simulation_pb.ts';

/** The encoded values (codes) of all nodes. If a history is encoded exactly, the codes are the values themselves. */
export type ValueCodes = Uint8Array | Uint16Array | Uint32Array | Float64Array;

/**
 * Converts node values to codes and back. `kind` names the field of the protobuf message Round in which the codes are
 * stored.
 */
export interface CodeScale {
  readonly kind: 'levels' | 'steps' | 'values';
  codes(count: number): ValueCodes;
  /**
   * Returns the code of a value. A scale of the kind `levels` has a fixed table of values, and throws GossipError
   * `input` for a value that is not in the table.
   */
  codeOf(value: number): number;
  valueOf(code: number): number;
}

/** The code of the highest quantization step. */
const LAST_STEP = 255;

/** Creates the mapping between values and codes that the header of a history describes. */
export function createCodeScale(
  beginning: Pick<HistoryBeginning, 'levels' | 'least' | 'greatest' | 'exact'>,
): CodeScale {
  if (beginning.levels.length > 0) return levelScale(beginning.levels);
  return beginning.exact ? EXACT : stepScale(beginning.least, beginning.greatest);
}

function levelScale(levels: readonly number[]): CodeScale {
  let codes: Map<number, number> | null = null;
  return {
    kind: 'levels',
    codes: (count) => (levels.length > 2 ** 16 ? new Uint32Array(count) : new Uint16Array(count)),
    codeOf(value) {
      codes ??= new Map(levels.map((level, code) => [level, code]));
      const code = codes.get(value);
      if (code === undefined) {
        throw inputError(`a node has the value ${value}, which is not a start value of any node`);
      }
      return code;
    },
    valueOf: (code) => levels[code],
  };
}

function stepScale(min: number, max: number): CodeScale {
  // Halve the values before subtracting, because `max - min` could overflow for very large values.
  const half = max / 2 - min / 2;
  return {
    kind: 'steps',
    codes: (count) => new Uint8Array(count),
    codeOf(value) {
      const share = half > 0 ? (value / 2 - min / 2) / half : 0;
      return Math.round(Math.min(1, Math.max(0, share)) * LAST_STEP);
    },
    valueOf: (code) => min + half * (code / LAST_STEP) + half * (code / LAST_STEP),
  };
}

const EXACT: CodeScale = {
  kind: 'values',
  codes: (count) => new Float64Array(count),
  codeOf: (value) => value,
  valueOf: (code) => code,
};
