/** Keeps track of which local node services are up, and stops and restarts single ones. */
import { setTimeout as sleep } from 'node:timers/promises';
import pLimit from 'p-limit';
import { GossipError, type Message, msg } from '../base/errors/index.ts';
import { formatCount, quoted } from '../base/text/index.ts';
import { connectToNode, SHORT_DEADLINE } from '../node/client.ts';
import type { Variables } from '../node/variables.ts';
import type { Child, Children } from './processes/children.ts';

/** A node service in a child process. */
export interface SupervisedNode {
  /** Its name in the graph, for messages. */
  readonly label: string;
  readonly variables: Variables;
  readonly address: string;
  readonly child: Child;
}

/** Its methods take a node's HOSTNAME, run one at a time, and throw a GossipError if they fail. */
export interface Supervisor {
  /** Resolves when the last node has gone down, unless `stop` caused that, after which it may be restarted. */
  readonly allDown: Promise<void>;
  /** Stops a node unless it is down, and resolves when its ports are free. */
  stop(name: string): Promise<void>;
  /** Stops a node, and starts it again in a process of its own, because its old one may be gone. */
  restart(name: string): Promise<void>;
  /** Kills the processes that `restart` has started. */
  close(): Promise<void>;
}

/** How long a node may take to answer and to stop, in milliseconds. */
const STOP_DEADLINE_MS = 2 * SHORT_DEADLINE;

/**
 * Reports each node when it goes down, with the cause, and when it is back.
 *
 * @param token the token that the nodes require
 * @param startProcess starts one more process, without nodes
 */
export function superviseNodes(
  nodes: readonly SupervisedNode[],
  token: string,
  startProcess: (signal: AbortSignal) => Promise<Children>,
  report: (text: Message) => void,
): Supervisor {
  const byName = new Map(nodes.map((node) => [node.variables.HOSTNAME, node]));
  /** The process of each node that is up. */
  const homes = new Map(nodes.map((node) => [node, node.child]));
  const allDown = Promise.withResolvers<void>();
  const added = new Map<SupervisedNode, Children>();
  const closed = new AbortController();
  const alone = pLimit(1);
  let stopping: { readonly node: SupervisedNode; readonly resolve: () => void } | undefined;

  function markDown(lost: readonly SupervisedNode[], text: Message): void {
    for (const node of lost) homes.delete(node);
    report(text);
    if (stopping !== undefined && lost.includes(stopping.node)) stopping.resolve();
    else if (homes.size === 0) allDown.resolve();
  }

  function watch(child: Child): void {
    child.onNodeStop((name) => {
      const node = byName.get(name);
      if (node === undefined || homes.get(node) !== child) return;
      markDown([node], `node ${quoted(node.label)} is down: it was stopped`);
    });
    void child.ended.then((fate) => {
      const lost = nodes.filter((node) => homes.get(node) === child);
      if (lost.length > 0) markDown(lost, describeLoss(lost, fate));
    });
  }

  function find(name: string): SupervisedNode {
    const node = byName.get(name);
    if (node !== undefined) return node;
    throw new GossipError('failed', `the cluster has no node named ${quoted(name)}`);
  }

  async function stop(node: SupervisedNode): Promise<void> {
    const home = homes.get(node);
    if (home === undefined) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    stopping = { node, resolve };
    // Only the report counts, because a process that ends with its last node may not get its response out.
    askToStop(node, token).catch(() => {});
    await Promise.race([promise, sleep(STOP_DEADLINE_MS, undefined, { ref: false })]);
    stopping = undefined;
    if (!homes.has(node)) return;
    // Killing the process here could take other nodes with it.
    throw new GossipError(
      'failed',
      `node ${quoted(node.label)} does not answer, so it cannot be stopped: try again, or ${adviseOn(home)}`,
    );
  }

  function adviseOn(frozen: Child): string {
    const count = nodes.filter((node) => homes.get(node) === frozen).length;
    // Without a node that is up, the cluster ends.
    if (count === homes.size) return 'start the cluster again';
    if (count === 1) return `kill its process, ${frozen.pid}, and then restart it`;
    return `kill its process, ${frozen.pid}, and then restart all ${count} nodes that it holds`;
  }

  async function restart(node: SupervisedNode): Promise<void> {
    await stop(node);
    await added.get(node)?.kill();
    const started = await startProcess(closed.signal);
    added.set(node, started);
    const [child] = started.children;
    await child.tell(JSON.stringify([node.variables]));
    homes.set(node, child);
    watch(child);
    report(`node ${quoted(node.label)} has restarted`);
  }

  for (const child of new Set(homes.values())) watch(child);
  return {
    allDown: allDown.promise,
    stop: (name) => alone(() => stop(find(name))),
    restart: (name) => alone(() => restart(find(name))),
    async close() {
      closed.abort();
      await Promise.all([...added.values()].map(({ kill }) => kill()));
    },
  };
}

/** Uses a new connection. One that has found the node down would refuse calls until its backoff ends. */
async function askToStop({ label, address }: SupervisedNode, token: string): Promise<void> {
  const { client } = await connectToNode(address, {
    peerDescription: `node ${quoted(label)}`,
    deadline: SHORT_DEADLINE,
    token,
    readToken: () => token,
  });
  await client.stopApplication({}).finally(client.close);
}

function describeLoss([first, ...others]: readonly SupervisedNode[], fate: Message): Message {
  const name = quoted(first.label);
  if (others.length === 0) return msg`node ${name} is down: its process ${fate}`;
  return msg`node ${name} and ${formatCount(others.length, 'other node')} are down: their process ${fate}`;
}
