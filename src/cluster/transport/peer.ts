import type { Address } from './address.ts';
import { type Link, type LinkSettings, openLink } from './link.ts';
import type { Done, ExchangeRequest } from './transport.ts';
import type { TransportError } from './transport-error.ts';

/** The pause after a link without any answer, in milliseconds. It doubles each time up to the maximum. */
const FIRST_PAUSE = 10;
const LONGEST_PAUSE = 1000;

/** A peer with at most one current link, which is opened when needed. */
export interface Peer {
  /** @param expires the tick at which the exchange fails with `timeout` */
  send(request: ExchangeRequest, done: Done, expires: number): void;
  /** Like Link.expire, for all links. */
  expire(tick: number, patience: number): boolean;
  /** Closes the current link, if any. */
  disconnect(error: TransportError): void;
  /** Resolves when all sockets are closed. */
  closed(): Promise<void>;
}

/** Creates the peer at an address. Its name is looked up each time a link is opened. */
export function createPeer(name: string, address: Address, settings: LinkSettings): Peer {
  const open = new Set<Link>(); // the current link, and earlier ones that are not closed yet
  let link: Link | null = null;
  let pause = 0;
  let notBefore = 0;

  function renew(): Link {
    const wait = notBefore - performance.now();
    const renewed = openLink(name, address, wait, settings, () => {
      if (link !== renewed) return; // it was disconnected
      link = null;
      // Waits before the next link if this one got no answer.
      pause = renewed.answered ? 0 : Math.min(LONGEST_PAUSE, Math.max(FIRST_PAUSE, 2 * pause));
      notBefore = performance.now() + pause;
    });
    open.add(renewed);
    renewed.closed.then(() => open.delete(renewed));
    link = renewed;
    return renewed;
  }

  return {
    send(request, done, expires) {
      const current = link ?? renew();
      current.send(request, done, expires);
    },
    expire(tick, patience) {
      let busy = false;
      for (const each of open) busy = each.expire(tick, patience) || busy;
      return busy;
    },
    disconnect(error) {
      const left = link;
      link = null;
      left?.fail(error);
    },
    async closed() {
      await Promise.all(Array.from(open, (each) => each.closed));
    },
  };
}
