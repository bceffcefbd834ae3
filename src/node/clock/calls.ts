/** The open calls of a node that has a period, and their outcomes. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { Exchanges } from '../controller/exchanges.ts';
import type { Calls } from '../neighbors/neighbors.ts';
import type { GossipNode } from '../node.ts';
import type { Link, Sync } from '../sealed/sync.ts';
import type { NodeSettings } from '../settings.ts';

/** Makes the calls of a node. */
export interface OpenCalls extends Calls {
  /** As in `Calls`. With news, it only passes them on, and repairs nothing. */
  toNeighbor(link: Link, news?: Write[]): Promise<void>;
  isOpen(link: Link): boolean;
  /** When each neighbor last answered a call, as a time of `Date.now()`. */
  readonly answeredAt: WeakMap<Link, number>;
  /** Abandons the open calls, and makes no more. */
  stop(): void;
}

/**
 * Creates them.
 *
 * @param links the current neighbors
 * @param onEnd is called after each call
 */
export function createCalls(
  node: GossipNode,
  { exchangeWith, failures }: Exchanges,
  links: ReadonlyMap<string, Link>,
  call: Sync['call'],
  onEnd: () => void,
  { log }: NodeSettings,
): OpenCalls {
  const open = new Map<Link, AbortController>();
  const answeredAt = new WeakMap<Link, number>();
  let isStopped = false;

  async function whileOpen<Result>(link: Link, make: (signal: AbortSignal) => Promise<Result>) {
    const abort = new AbortController();
    open.set(link, abort);
    const result = await make(abort.signal);
    open.delete(link);
    if (!isStopped) onEnd();
    return result;
  }

  return {
    answeredAt,
    isOpen: (link) => open.has(link),
    async toNeighbor(link, news) {
      if (open.has(link) || isStopped) return;
      const partner = link.name;
      const wasSilent = failures.has(partner);
      const reply = await whileOpen(link, (signal) =>
        exchangeWith(partner, ({ value }) => call(link, value, signal, news), signal),
      );
      // It may have left or moved in the meantime.
      if (links.get(partner) !== link) return void failures.delete(partner);
      if (isStopped) return;
      if (reply.kind === 'reply') {
        answeredAt.set(link, Date.now());
        if (wasSilent) log('a neighbor answers again', { partner });
        return;
      }
      node.miss(partner);
      if (!wasSilent) log('a neighbor does not answer', { partner, reason: reply.reason });
    },
    async toStranger(link) {
      if (isStopped) return null;
      const reply = await whileOpen(link, (signal) => call(link, node.value(), signal));
      return reply.kind === 'reply' || isStopped ? null : reply.reason;
    },
    stop() {
      isStopped = true;
      for (const abort of open.values()) abort.abort();
    },
  };
}
