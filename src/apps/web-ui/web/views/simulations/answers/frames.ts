import type { HistoryDecoder } from '../../../../replay/history-decoder.ts';
import { INFORMED, NEWS, UNINFORMED } from '../../../sketch/sketch.ts';

/** The maximum number of thumbnails. */
export const MAX_FRAMES = 8;

/** The data for one thumbnail, which shows a run after one round. */
export interface FilmFrame {
  readonly round: number;
  /**
   * The state of each node, as drawn by `Sketch`. A node either lacks the final value, has just received it, or already
   * held it in the previous frame.
   */
  readonly states: Uint8Array;
  /** Number of nodes that hold the final value. */
  readonly informed: number;
}

/**
 * Selects a few rounds of a complete history to show as thumbnails, from the start of the run to its end.
 *
 * Each round gets a score: the fraction of rounds elapsed plus the fraction of nodes that hold the final value. The
 * rounds are selected so that their scores are evenly spaced. As a result, most thumbnails show rounds in which many
 * nodes change.
 */
export function selectFrames(
  decoder: Pick<HistoryDecoder, 'beginning' | 'rounds' | 'codes' | 'valueOf'>,
): FilmFrame[] {
  const { rounds } = decoder;
  const last = rounds.at(-1)?.round ?? 0;
  const nodes = decoder.beginning?.nodes ?? 1;
  const progress = rounds.map(({ round, holding }) => round / Math.max(1, last) + holding / nodes);
  const first = progress[0] ?? 0;
  const end = progress.at(-1) ?? 0;
  const steps = Math.max(1, Math.min(rounds.length, MAX_FRAMES) - 1);
  const chosen = new Set(
    Array.from({ length: steps + 1 }, (_, step) =>
      progress.findLastIndex((at) => at <= first + ((end - first) * step) / steps + 1e-9),
    ),
  );
  const final = decoder.beginning?.final;
  let before: Uint8Array | null = null;
  return [...chosen].map((index) => {
    const { round } = rounds[index];
    const states = Uint8Array.from(decoder.codes(round), (code, node) => {
      if (decoder.valueOf(code) !== final) return UNINFORMED;
      return before === null || before[node] !== UNINFORMED ? INFORMED : NEWS;
    });
    before = states;
    return { round, states, informed: states.filter((state) => state !== UNINFORMED).length };
  });
}
