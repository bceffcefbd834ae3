/** The turns with which a node passes on new entries at once. Each is tried once: periodic turns repair the rest. */

import type { Topology } from './membership/neighbors.ts';
import type { Link } from './peer.ts';
import { FIRST_PAGE_BYTES } from './repair.ts';
import type { Page, Store } from './store/store.ts';

/** The rate limit: 200 extra turns a second, and after a quiet second, as many at once. */
const TURN_MS = 5;
const BURST_MS = 1000;

/** Takes the extra turns of a node. */
export interface ExtraTurns {
  /** Soon calls each neighbor that may lack news. */
  schedule(): void;
  stop(): void;
}

/**
 * Creates them.
 *
 * @param listFree returns the neighbors to which no call is open
 * @param take makes one turn. It gets no news if they do not fit into one message
 */
export function createExtraTurns(
  store: Store,
  { isNews }: Topology,
  listFree: () => Link[],
  take: (link: Link, news?: Page['writes']) => void,
): ExtraTurns {
  /** Saved writes are no news. */
  const restored = store.position();
  let readyAt = -Infinity;
  /** The position of the latest write that is news. */
  let latest = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isScheduled = false;
  let isStopped = false;

  function schedule(): void {
    if (isScheduled || isStopped) return;
    isScheduled = true;
    const wait = readyAt - performance.now();
    if (wait > 0) timer = setTimeout(tellAll, wait);
    else queueMicrotask(tellAll);
  }

  // The limit applies between such waves, so that no neighbor is always the one that is left out.
  function tellAll(): void {
    isScheduled = false;
    if (isStopped) return;
    readyAt = Math.max(readyAt, performance.now() - BURST_MS);
    for (const link of listFree()) {
      if (link.told >= latest) continue;
      const { writes, through } = store.read(
        Math.max(link.told, restored),
        FIRST_PAGE_BYTES,
        (slot) => isNews(slot) && slot.source?.name !== link.name,
      );
      link.told = store.position();
      if (writes.length === 0) continue;
      readyAt += TURN_MS;
      take(link, through === link.told ? writes : undefined);
    }
  }

  store.subscribe((slot) => {
    if (!isNews(slot)) return;
    latest = store.position();
    schedule();
  });
  return {
    schedule,
    stop() {
      isStopped = true;
      clearTimeout(timer);
    },
  };
}
