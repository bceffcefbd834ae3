import { deriveKey, seedWords, sequence } from '../../../base/random/index.ts';
import { DEADLINE, type Done, type Transport, TransportError } from '../transport.ts';

/** Rates of faults: the share of exchanges, 0..1, that each fault affects; their sum is at most 1. */
export interface TransportFaults {
  /** The seed of the schedule of faults, an integer 0..2^53-1. */
  readonly seed: number;
  /** Sent late, by up to `longestDelay` milliseconds (default 20). */
  readonly delay?: number;
  readonly longestDelay?: number;
  /** Never sent. */
  readonly dropRequest?: number;
  /** Applied by the partner, but the answer is lost. */
  readonly dropReply?: number;
  /** Sent a second time after up to `longestDelay`. */
  readonly duplicate?: number;
  /**
   * The connection is lost: in half of the cases right after the request is sent, otherwise when the answer arrives.
   */
  readonly cut?: number;
}

/** Returns all faults at the same rate, 0..1/5. */
export function allFaults(seed: number, rate: number): TransportFaults {
  return { seed, delay: rate, dropRequest: rate, dropReply: rate, duplicate: rate, cut: rate };
}

/**
 * Wraps a transport so that its own exchanges fail by a schedule. The fault of the n-th exchange depends only on the
 * seed and n. Its answers to others are not affected.
 */
export function createFaulty(inner: Transport, faults: TransportFaults): Transport {
  const { delay = 0, dropRequest = 0, dropReply = 0, duplicate = 0, cut = 0 } = faults;
  const draw = sequence(deriveKey(seedWords(faults.seed)));
  const timers = new Map<ReturnType<typeof setTimeout>, () => void>();

  /** Runs `action` after a delay in milliseconds, or `canceled` if the transport is closed first. */
  function later(milliseconds: number, action: () => void, canceled: () => void): void {
    const timer = setTimeout(() => {
      timers.delete(timer);
      action();
    }, milliseconds);
    timers.set(timer, canceled);
  }

  return {
    ...inner,
    get traffic() {
      return inner.traffic;
    },
    send(peer, request, done, deadline = DEADLINE, cost) {
      let fault = draw();
      const amount = draw();
      const wait = amount * (faults.longestDelay ?? 20);
      const send = (answer: Done) => inner.send(peer, request, answer, deadline, cost);
      const hits = (rate: number) => {
        const hit = fault >= 0 && fault < rate;
        fault -= rate;
        return hit;
      };
      const nothing = () => {};
      const close = () => done(new TransportError('closed', 'the transport is closed', false));
      const lose = () => {
        const error = new TransportError('timeout', `${peer}: no answer within the deadline`, true);
        later(deadline, () => done(error), close);
      };
      if (hits(delay)) later(wait, () => send(done), close);
      else if (hits(dropRequest)) lose();
      else if (hits(dropReply)) {
        send(nothing);
        lose();
      } else if (hits(duplicate)) {
        send(done);
        later(wait, () => send(nothing), nothing);
      } else if (hits(cut)) {
        const error = new TransportError('closed', `${peer}: the connection was cut`, true);
        send((result) => {
          if (amount >= 0.5) inner.disconnect(peer);
          done(amount >= 0.5 ? error : result);
        });
        if (amount < 0.5) inner.disconnect(peer);
      } else send(done);
    },
    async close(grace) {
      for (const [timer, canceled] of timers) {
        clearTimeout(timer);
        canceled();
      }
      timers.clear();
      await inner.close(grace);
    },
  };
}
