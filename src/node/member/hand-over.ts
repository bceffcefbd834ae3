/** The last calls of a node that stops. */

import type { Link } from './peer.ts';
import { isEntry } from './store/entries.ts';
import type { Store } from './store/store.ts';

/** How long a node waits only to say that it leaves, in milliseconds. A frozen neighbor must not delay each stop. */
const GOODBYE_MS = 250;
const RETRY_MS = 100;

/**
 * Tells other nodes that this one leaves, until one that stays has all its entries, or all are leaving too.
 *
 * It does not rely on earlier calls: a neighbor that had the entries then may have stopped since, and left them here.
 *
 * @param call repairs another node's store, and resolves to whether that succeeded
 * @param deadline in milliseconds
 * @returns the number of entries that no node that stays is known to have
 */
export async function handOver(
  store: Store,
  listLinks: () => Promise<Link[]>,
  call: (link: Link, signal: AbortSignal) => Promise<boolean>,
  deadline: number,
): Promise<number> {
  const listed = listLinks();
  const end = store.position();
  const countAfter = (position: number) => store.read(position, Infinity, isEntry).writes.length;
  const over = new AbortController();
  const ended = Promise.withResolvers<void>();
  const timers = [setTimeout(ended.resolve, deadline)];
  let handed = countAfter(0) === 0 ? end : 0;

  function noteProgress(position: number): void {
    handed = Math.max(handed, position);
    if (handed >= end) timers.push(setTimeout(ended.resolve, GOODBYE_MS));
  }

  async function tell(link: Link): Promise<void> {
    while (!over.signal.aborted) {
      const hasSucceeded = await call(link, over.signal);
      if (link.isLeaving || over.signal.aborted) return;
      if (hasSucceeded) noteProgress(link.pushed);
      if (handed >= end) return;
      await new Promise((resolve) => timers.push(setTimeout(resolve, RETRY_MS)));
    }
  }

  noteProgress(handed);
  await Promise.race([ended.promise, listed.then((links) => Promise.all(links.map(tell)))]);
  over.abort();
  for (const timer of timers) clearTimeout(timer);
  return handed >= end ? 0 : countAfter(handed);
}
