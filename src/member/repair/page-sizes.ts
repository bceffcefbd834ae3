/** How large the pages to each address may be, so that a slow link gets one through in time, and a fast one needs few. */
import { locate } from '../../transport/names.ts';
import type { Peer } from '../peer.ts';

/** In bytes. The first takes 1.4 s at 128 kbit/s. */
export const PAGE_BYTES = { min: 2 * 1024, first: 16 * 1024, max: 256 * 1024 };
/** How long a full page should take, in milliseconds. Probes on the same link wait behind it. */
const TARGET_MS = 1500;
/** The factors by which one page may change the size. */
const STEP = { min: 1 / 4, max: 8 };
/** Twice the most members. Beyond it, all begin again. */
const MAX_ADDRESSES = 4096;

export interface PageSizes {
  get(peer: Peer): number;
  /** Notes the time of a full page in milliseconds, or Infinity for any that was lost. */
  adapt(peer: Peer, size: number, time: number): void;
}

export function createPageSizes(): PageSizes {
  // The peers of searches and seeds last only for one call.
  const sizes = new Map<string, number>();
  return {
    get: (peer) => sizes.get(locate(peer)) ?? PAGE_BYTES.first,
    adapt(peer, size, time) {
      const next = size * Math.min(Math.max(TARGET_MS / time, STEP.min), STEP.max);
      if (sizes.size === MAX_ADDRESSES) sizes.clear();
      sizes.set(locate(peer), Math.round(Math.min(Math.max(next, PAGE_BYTES.min), PAGE_BYTES.max)));
    },
  };
}
