/** How the nodes of an epidemic lose interest: with probability `gamma` after each round that they began as active. */
import { type Key, word } from '../../../base/random/index.ts';
import type { NodeArrays } from './arrays.ts';
import type { Coins, Interests } from './interest.ts';

/** Whether an active node stops at the end of the round that has these coins. */
export function stops({ k0, k1 }: Key, node: number, gamma: number): boolean {
  return word(k0, k1, node, 0) * 2 ** -32 < gamma;
}

/**
 * Creates the interest state of an epidemic's nodes. Exchanges do not affect it, so a node can stop while it is down.
 *
 * @param knows whether a node has the rumor now
 */
export function createRecovery(
  gamma: number,
  { bored }: NodeArrays,
  coins: Coins,
  knows: (node: number) => boolean,
): Interests {
  /** 1 if the node had the rumor when its current round began. */
  const knew = new Uint8Array(bored.length);

  function restart(node: number): void {
    bored[node] = 0;
    knew[node] = +knows(node);
  }

  return {
    begin(repetition) {
      coins.begin(repetition);
      for (let node = 0; node < knew.length; node++) restart(node);
    },
    restart,
    coinsOf: coins.of,
    hasLost: (node) => bored[node] === 1,
    countAsInitiator() {},
    recordAsPartner() {},
    endRound(node, round) {
      if (knew[node] === 1 && stops(coins.of(round), node, gamma)) bored[node] = 1;
      knew[node] = +knows(node);
    },
  };
}
