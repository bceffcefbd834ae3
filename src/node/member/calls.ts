/** The open calls of a node that has a period, and their outcomes. */
import type { Write } from '../../base/gen/gossip/v1/note_pb.ts';
import type { PeerReply, PlainMessage } from '../../transport/transport.ts';
import type { Exchanges } from '../controller/exchanges.ts';
import type { GossipNode } from '../node.ts';
import type { NodeSettings } from '../settings.ts';
import type { Calls } from './membership/neighbors.ts';
import type { Link } from './peer.ts';
import type { Sync } from './repair.ts';

/** A neighbor that has failed is logged in another state at most once in this many milliseconds. */
const FLAP_MS = 2000;

/** One that refuses is up, but has another token or another name. */
type NeighborState = 'answers' | 'silent' | 'refuses';

/** Makes the calls of a node. */
export interface OpenCalls extends Calls {
  /** As in `Calls`. With news, it only passes them on, and repairs nothing. */
  toNeighbor(link: Link, news?: Write[]): Promise<void>;
  /** Repairs the entries. It leaves the value out, which only turns may spread. */
  toCatchUp(link: Link): Promise<unknown>;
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
  /** What the log last said of each neighbor, and until when it reports only a new silence. */
  const logged = new WeakMap<Link, { readonly state: NeighborState; readonly heldUntil: number }>();
  let isStopped = false;

  function logChange(link: Link, reply: PeerReply): void {
    const { state: before = 'answers', heldUntil = 0 } = logged.get(link) ?? {};
    const state = classify(reply);
    const now = performance.now();
    const wasFailing = before !== 'answers';
    if (state === before || (wasFailing && now < heldUntil)) return;
    logged.set(link, { state, heldUntil: wasFailing ? now + FLAP_MS : heldUntil });
    if (reply.kind === 'reply') log('a neighbor answers again', { partner: link.name });
    else log('a neighbor does not answer', { partner: link.name, reason: reply.reason });
  }

  async function carry(...request: Parameters<Sync['call']>): Promise<PeerReply<PlainMessage>> {
    const reply = await call(...request);
    if (reply.kind !== 'reply') return reply;
    const { value } = reply.message.note;
    if (value === undefined) return { kind: 'lost', reason: 'its answer had no value' };
    return { kind: 'reply', message: { name: request[0].name, value } };
  }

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
      const reply = await whileOpen(link, (signal) =>
        exchangeWith(partner, ({ value }) => carry(link, value, signal, news), signal),
      );
      // It may have left or moved in the meantime.
      if (links.get(partner) !== link) return void failures.delete(partner);
      if (isStopped) return;
      if (reply.kind === 'reply') answeredAt.set(link, Date.now());
      else node.miss(partner);
      logChange(link, reply);
    },
    toCatchUp: async (link) =>
      isStopped || whileOpen(link, (signal) => call(link, undefined, signal)),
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

function classify(reply: PeerReply): NeighborState {
  if (reply.kind === 'reply') return 'answers';
  return reply.kind === 'unreachable' && reply.isRefused ? 'refuses' : 'silent';
}
