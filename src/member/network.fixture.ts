/** For tests: embedded nodes on a network in virtual time, which fails as a test wishes. */

import type { EmbeddedNode, NodeServiceOptions } from '../node/options.ts';
import { createService, WEB_PLATFORM } from '../node/service.ts';
import type {
  ConnectedTransport,
  PeerMessage,
  PeerReply,
  PeerTransport,
} from '../transport/transport.ts';
import { CONNECTIONS, EXCHANGE_DEADLINE } from '../transport/transport.ts';
import { withReadyState } from './saved/ready-state.fixture.ts';
import { inVirtualTime, type Owner, type VirtualTime } from './virtual-time.fixture.ts';

/** The token of all nodes, unless a test gives another. */
export const TOKEN = 'the-token-of-this-cluster';

/** One start of a node. */
export interface TestNode extends EmbeddedNode, Owner {
  readonly name: string;
  /** Each as its message and the JSON of its fields. */
  readonly lines: string[];
}

/** A request between two hosts. */
export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly message: PeerMessage;
}

export interface TestOptions extends Partial<NodeServiceOptions> {
  /** Default: its name. */
  readonly host?: string;
  readonly skew?: number;
  /** Whether it starts as a node that was ready before, and so takes writes at once. */
  readonly wasReady?: boolean;
}

/** The network. A test may set its faults at any time. */
export type Network = ReturnType<typeof createNetwork>;

/** Runs a test on a new network. Its nodes end with it. */
export function withNetwork<Result>(use: (network: Network) => Promise<Result>, seed = 1) {
  return inVirtualTime(seed, (time) => use(createNetwork(time)));
}

function createNetwork(time: VirtualTime) {
  const hosts = new Map<string, { owner: Owner; answer: Parameters<PeerTransport['listen']>[1] }>();
  const wire: Owner = { skew: 0 };
  /** The hosts whose ports refuse connections. */
  const closedPorts = new Set<string>();
  const closeListeners = new Map<Owner, (address: string) => void>();
  const network = {
    ...time,
    start,
    deliver,
    kill,
    sent: [] as Sent[],
    /** Whether a request vanishes. Replies pass, as through a firewall. */
    isCut: (_from: string, _to: string): boolean => false,
    /** Whether a firewall answers that the port is closed. */
    isRejected: (_from: string, _to: string): boolean => false,
    /** Whether a request or a reply vanishes. */
    isLost: (_message: PeerMessage): boolean => false,
    /** The probability with which a request or a reply vanishes. */
    loss: 0,
    delay: (): number => 10,
    /** Returns the host that a call to a name reaches. */
    route: (name: string): string => name,
  };

  /** Returns undefined if nothing listens there. */
  function deliver({ to, message }: Omit<Sent, 'from'>): PeerMessage | null | undefined {
    const host = hosts.get(to);
    if (host === undefined || host.owner.isDead) return undefined;
    return time.runAs(host.owner, () => host.answer(message));
  }

  /** Ends a process as `kill -9` does: the others see its connections close, and its port. `isDead` alone shows neither. */
  function kill(node: TestNode): void {
    node.isDead = true;
    const [host] = hosts.entries().find(([, { owner }]) => owner === node) ?? [];
    if (host === undefined) return;
    closedPorts.add(host);
    for (const [owner, onClose] of closeListeners) time.schedule(owner, () => onClose(host), 10);
  }

  function exchange(owner: Owner, request: Sent): Promise<PeerReply> {
    const { promise, resolve } = Promise.withResolvers<PeerReply>();
    const timer = setTimeout(() => resolve({ kind: 'lost', reason: 'late' }), EXCHANGE_DEADLINE);
    function transmit(
      receiver: Owner,
      message: PeerMessage | undefined | null,
      arrive: () => void,
    ): void {
      if (message && network.isLost(message)) return;
      if (Math.random() >= network.loss) time.schedule(receiver, arrive, network.delay());
    }
    network.sent.push(request);
    if (network.isCut(request.from, request.to)) return promise;
    transmit(wire, request.message, function arrive() {
      const pause = (hosts.get(request.to)?.owner.pausedUntil ?? 0) - time.now();
      if (pause > 0) return void time.schedule(wire, arrive, pause);
      const isClosed = closedPorts.has(request.to) || network.isRejected(request.from, request.to);
      const message = isClosed ? undefined : deliver(request);
      transmit(owner, message, () => {
        clearTimeout(timer);
        if (message) resolve({ kind: 'reply', message });
        else
          resolve({
            kind: 'unreachable',
            reason: 'refused',
            isRefused: message === null,
            isClosed,
          });
      });
    });
    return promise;
  }

  async function start(name: string, given: TestOptions): Promise<TestNode> {
    const { host = name, skew = 0, wasReady, ...options } = given;
    const owner = { name, skew, lines: [] as string[] };
    const transport: ConnectedTransport = {
      [CONNECTIONS]: {
        onClose: (listener) => closeListeners.set(owner, listener),
        advertiseAsSeenBy() {},
      },
      async listen(_, answer) {
        hosts.set(host, { owner, answer });
        closedPorts.delete(host);
        return { close: async () => void hosts.delete(host) };
      },
      exchange: (neighbor, message, _, address) =>
        exchange(owner, { from: host, to: network.route(address?.host ?? neighbor), message }),
    };
    const log = (line: string, fields) => owner.lines.push(`${line} ${JSON.stringify(fields)}`);
    const all = { name, period: '1s', peerToken: TOKEN, transport, log, ...options };
    const prepared = wasReady ? await withReadyState(all) : all;
    await time.pass(0);
    const node = await time.runAs(owner, () => createService(prepared, WEB_PLATFORM));
    await time.pass(0);
    return Object.assign(owner, node, {
      put: (...put) => time.runAs(owner, () => node.put(...put)),
      write: (batch) => time.runAs(owner, () => node.write(batch)),
      delete: (key) => time.runAs(owner, () => node.delete(key)),
      setTags: (tags) => time.runAs(owner, () => node.setTags(tags)),
      ready: () => time.runAs(owner, node.ready),
      close: () => time.runAs(owner, node.close),
    });
  }

  return network;
}
