/**
 * Models the TCP transport in virtual time. A new connection takes a round trip, and a host keeps one idle connection to
 * each partner, for as long as the real client does. Bandwidth has no limit, and only silent hosts lose messages.
 */
import type { Owner, VirtualTime } from '../../src/member/virtual-time.fixture.ts';
import { REUSE_WINDOW_MS } from '../../src/transport/tcp/client.ts';
import { formatPeerMessage } from '../../src/transport/tcp/messages.ts';
import {
  CONNECTIONS,
  type ConnectedTransport,
  EXCHANGE_DEADLINE,
  type PeerMessage,
  type PeerReply,
  refuse,
} from '../../src/transport/transport.ts';
import type { Fault } from './cluster.ts';

const PORT = 7000;
const CLOSED: PeerReply = { kind: 'unreachable', reason: 'refused', isClosed: true };
const RESET: PeerReply = { kind: 'unreachable', reason: 'reset' };

export interface Host extends Owner {
  readonly address: string;
  readonly zone: string;
  readonly transport: ConnectedTransport;
  /** When the last request began on its idle connection to each partner. */
  readonly idle: Map<Host, number>;
  /** When the latest request began that a reused connection has answered. */
  answeredAt: number;
  fault?: Fault;
  answer?(message: PeerMessage): PeerMessage | null;
  onClose?(address: string): void;
}

export interface VirtualNetwork {
  readonly costs: Record<'bytes' | 'bytesAcross', number>;
  addHost(zone: string): Host;
  fail(host: Host, fault: Fault): void;
  /** Returns the number of idle connections. */
  countConnections(): number;
}

export function createVirtualNetwork(time: VirtualTime, delay: number): VirtualNetwork {
  const hosts = new Map<string, Host>();
  const costs = { bytes: 0, bytesAcross: 0 };
  const wire: Owner = { skew: 0 };

  function count(from: Host, to: Host, message: PeerMessage): void {
    const { length } = formatPeerMessage(message, 'keep-alive');
    costs.bytes += length;
    if (from.zone !== to.zone) costs.bytesAcross += length;
  }

  function hangUp(caller: Host, callee: Host): void {
    caller.idle.delete(callee);
    time.schedule(caller, () => caller.onClose?.(callee.address), delay);
  }

  /** Servers close the connections that no client may use any more. */
  function expire(): void {
    const limit = time.now() - REUSE_WINDOW_MS.sealed - EXCHANGE_DEADLINE;
    for (const host of hosts.values()) {
      for (const [partner, usedAt] of host.idle)
        if (usedAt < limit && !partner.isDead) hangUp(host, partner);
    }
    time.schedule(wire, expire, 1000);
  }

  function exchange(from: Host, to: Host, request: PeerMessage): Promise<PeerReply> {
    const { promise, resolve } = Promise.withResolvers<PeerReply>();
    const begin = time.now();
    const isReused = begin - (from.idle.get(to) ?? -Infinity) < REUSE_WINDOW_MS.sealed;

    function giveUp(): void {
      if (isReused && from.answeredAt < begin) from.idle.clear();
      resolve({ kind: isReused ? 'lost' : 'unreachable', reason: 'no answer' });
    }

    /** The first packet or the request has reached a host that has failed. */
    function miss(ifKilled: PeerReply): void {
      if (to.fault === 'killed') time.schedule(from, () => resolve(ifKilled), delay);
      else time.schedule(from, giveUp, begin + EXCHANGE_DEADLINE - time.now());
    }

    function receive(message: PeerMessage): void {
      if (isReused) from.answeredAt = Math.max(from.answeredAt, begin);
      if (to.fault === 'killed') hangUp(from, to);
      else if (!from.idle.has(to)) from.idle.set(to, begin);
      resolve({ kind: 'reply', message });
    }

    function arrive(): void {
      count(from, to, request);
      if (to.fault === 'killed') hangUp(from, to);
      if (to.isDead) miss(RESET);
      else respond();
    }

    function respond(): void {
      const reply = time.runAs(to, () => to.answer!(request));
      if (reply !== null) count(to, from, reply);
      time.schedule(from, () => (reply ? receive(reply) : resolve(refuse('refused'))), delay);
    }

    const connect = (): void => (to.isDead ? miss(CLOSED) : time.schedule(wire, arrive, 2 * delay));
    from.idle.delete(to);
    time.schedule(wire, isReused ? arrive : connect, delay);
    return promise;
  }

  function addHost(zone: string): Host {
    const ip = `127.1.${hosts.size >> 8}.${hosts.size & 255}`;
    const transport: ConnectedTransport = {
      [CONNECTIONS]: {
        onClose: (onClose) => Object.assign(host, { onClose }),
        advertiseAsSeenBy() {},
      },
      async listen(_, answer) {
        host.answer = answer;
        return { close: async () => {} };
      },
      exchange: (_name, message, _signal, to) => exchange(host, hosts.get(to!.host)!, message),
    };
    const address = `${ip}:${PORT}`;
    const host: Host = { address, zone, transport, skew: 0, idle: new Map(), answeredAt: -1 };
    hosts.set(ip, host);
    return host;
  }

  expire();
  return {
    costs,
    addHost,
    fail(victim, fault) {
      Object.assign(victim, { fault, isDead: true }).idle.clear();
      if (fault === 'silent') return;
      for (const host of hosts.values()) if (host.idle.has(victim)) hangUp(host, victim);
    },
    countConnections: () => hosts.values().reduce((sum, { idle }) => sum + idle.size, 0),
  };
}
