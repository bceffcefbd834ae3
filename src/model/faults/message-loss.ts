import { deriveKey, type Key, keyOf, Purpose, word } from '../../base/random/index.ts';

/** The draws for lost messages of a run. */
export interface Losses {
  /** A message is lost if its 32-bit draw is below this. */
  readonly limit: number;
  /** Begins a run (repetition counts from 1). */
  begin(repetition: number): void;
  /**
   * Returns the key for the draws of a round. The counter of a draw is the place of the exchange in the round; attempt 0
   * is for the request, and 1 for the reply.
   */
  keyOf(round: number): Key;
}

/** Creates the draws for messages that are lost with this probability. */
export function createLosses(
  loss: number,
  simulation: { readonly seed: number; readonly graphWords: readonly number[] },
): Losses {
  let key: Key = { k0: 0, k1: 0 };
  return {
    limit: loss * 2 ** 32,
    begin(repetition) {
      key = keyOf(simulation, Purpose.loss, repetition);
    },
    keyOf: (round) => deriveKey([round], key),
  };
}

/**
 * Draws whether a message is lost.
 *
 * @param key that of the round
 * @param place the place of the exchange in the round
 * @param message 0 for the request, 1 for the reply
 */
export function isLost({ limit }: Losses, key: Key, place: number, message: 0 | 1): boolean {
  return limit > 0 && word(key.k0, key.k1, place, message) < limit;
}
