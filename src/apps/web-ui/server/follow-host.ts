import { setTimeout as sleep } from 'node:timers/promises';
import { errorText, GossipError, inputError, render } from '../../../base/errors/index.ts';
import type {
  Aggregate,
  InspectedNode,
  WatchResponse,
} from '../../../base/gen/gossip/v1/host_pb.ts';
import { createInspector } from '../../../hosts/client/inspector.ts';
import { type ConnectedNode, type NodeClient, SHORT_DEADLINE } from '../../../node/client.ts';
import { findNodeServices } from '../../../node/find.ts';
import type { Identity } from '../../../server/caller.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';

/** The nodes of a host. */
export interface HostNodes {
  /** Identifies the host's current configuration. It is 0 if no runner has configured the host. */
  readonly epoch: bigint;
  /** The number of nodes in the whole graph. */
  readonly nodeCount: number;
  readonly aggregate: Aggregate;
  /** The nodes that the host holds. Empty if no round-based run has started. */
  readonly nodes: readonly InspectedNode[];
  /** Whether a live run has started since the host was last configured. */
  readonly isLive: boolean;
}

/** A node service that is likely to be at an address. Trying it first saves the connection that finds no host. */
export interface ExpectedNode {
  /** A client to use, which is left open. Without it, a new one connects. */
  readonly client?: NodeClient;
}

/** Callbacks for the events of a followed host. */
export interface HostEvents {
  /** Called with the host's nodes, initially and after each change. */
  onHeld(hostNodes: HostNodes): void;
  /** Called for each round. */
  onRound(round: WatchResponse): void;
  /** Called with the node service at the address. It must close the client, and throw when the node fails. */
  followNode(node: ConnectedNode): Promise<void>;
  /** Called with an error message when watching the host fails, and with null when the host responds again. */
  onProblem(text: string | null): void;
  /** Returns a signal that ends the pause before the next attempt to connect. */
  wakeSignal(): AbortSignal;
}

/**
 * The environment variable that contains the token for connecting to hosts. It is separate from GOSSIP_TOKEN, which
 * contains the token for starting simulations.
 */
const TOKEN_VARIABLE = 'GOSSIP_HOSTS_TOKEN';
/** Maximum number of nodes in a graph that is drawn. */
const MAX_NODES = 20_000;
/**
 * Interval at which the host is polled for its nodes, in milliseconds. Polling also detects when the host becomes
 * unreachable.
 */
const POLL_INTERVAL_MS = 2000;
/** The initial and the maximum backoff between connection attempts, in milliseconds. */
const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 5000;

/**
 * Watches the host or node service at an address or a URL and reports its events until the signal aborts. It uses
 * a single connection, and reconnects when that connection fails.
 *
 * @param expected what to try before the address is called as a host
 */
export async function followHost(
  address: string,
  identity: Identity,
  events: HostEvents,
  expected: ExpectedNode | null,
  signal: AbortSignal,
): Promise<void> {
  let pause = INITIAL_BACKOFF_MS;
  const answered = () => {
    pause = INITIAL_BACKOFF_MS;
    events.onProblem(null);
  };

  async function findNode(hostError?: unknown): Promise<ConnectedNode> {
    const settings = { hostError, variable: TOKEN_VARIABLE, signal };
    return (await findNodeServices([address], identity, settings))[0];
  }

  async function findExpected({ client }: ExpectedNode): Promise<ConnectedNode> {
    if (client === undefined) return findNode();
    const { node } = await client.inspectNode({}, SHORT_DEADLINE);
    return { address, client: { ...client, close() {} }, state: node! };
  }

  // The loop reports a failure, in words that fit both kinds of server.
  let found = expected && (await findExpected(expected).catch(() => null));
  for (; found !== null || !signal.aborted; found = null) {
    try {
      found ??= await connect(address, identity, { ...events, answered }, signal).catch(findNode);
      answered();
      await events.followNode(found);
    } catch (error) {
      if (signal.aborted) return;
      events.onProblem(render(errorText(error), spellFlag));
    }
    const woken = AbortSignal.any([signal, events.wakeSignal()]);
    await sleep(pause, undefined, { signal: woken }).catch(() => {});
    pause = Math.min(2 * pause, MAX_BACKOFF_MS);
  }
}

/** Watches a host over a single connection. Never returns: it throws when the connection fails. */
async function connect(
  address: string,
  identity: Identity,
  { onHeld, onRound, answered }: HostEvents & { answered: () => void },
  signal: AbortSignal,
): Promise<never> {
  const inspector = createInspector(address, identity, TOKEN_VARIABLE);
  const ending = new AbortController();
  const ended = AbortSignal.any([signal, ending.signal]);
  let hostNodes: HostNodes | null = null;
  let pendingPoll: Promise<void> | null = null;

  async function poll(): Promise<void> {
    const { epoch, nodeCount, aggregate } = await inspector.describe();
    if (nodeCount > MAX_NODES) {
      throw inputError(
        `the host at ${address} has a graph of ${nodeCount} nodes: at most ${MAX_NODES} can be drawn`,
      );
    }
    answered();
    if (
      hostNodes !== null &&
      hostNodes.epoch === epoch &&
      (epoch === 0n || hostNodes.nodes.length > 0)
    )
      return;
    const inspected = await inspector.inspect();
    // If the epochs differ, the host was just reconfigured, and the next poll returns the new nodes.
    if (inspected.epoch !== epoch || ended.aborted) return;
    hostNodes = { epoch, nodeCount, aggregate, nodes: inspected.nodes, isLive: !!inspected.live };
    onHeld(hostNodes);
  }

  function pollOnce(): Promise<void> {
    pendingPoll ??= poll().finally(() => {
      pendingPoll = null;
    });
    return pendingPoll;
  }

  async function keepPolling(): Promise<never> {
    for (;;) {
      await sleep(POLL_INTERVAL_MS, undefined, { signal: ended });
      await pollOnce();
    }
  }

  async function watch(fail: (error: unknown) => void): Promise<never> {
    for await (const round of inspector.watch(ended)) {
      // Do not await the poll: this loop would stop reading rounds, and unread rounds would block the poll's response.
      if (round.epoch !== hostNodes?.epoch || hostNodes.nodes.length === 0) pollOnce().catch(fail);
      onRound(round);
    }
    throw new GossipError('failed', `the host at ${address} has stopped`);
  }

  try {
    await pollOnce();
    return await new Promise<never>((_, reject) => {
      watch(reject).catch(reject);
      keepPolling().catch(reject);
    });
  } finally {
    ending.abort();
    inspector.close();
  }
}
