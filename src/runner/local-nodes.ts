import { randomUUID } from 'node:crypto';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import pLimit from 'p-limit';
import { GossipError, type Message, msg, setting, withErrorPlace } from '../base/errors/index.ts';
import { labelOf } from '../graph/index.ts';
import { allOrClose, type ConnectedNode, closeAll } from '../node/client.ts';
import { NODE_VARIABLES, type Variables } from '../node/variables.ts';
import { claimPorts, type PortClaim } from '../server/port-claim.ts';
import { MAX_BUSY_PROCESSES, type Packing } from '../simulator/estimate/packing.ts';
import { describeNodeServices } from '../simulator/plan/node-services.ts';
import type { MeasuredPlanGraph } from '../simulator/run/executors/executor.ts';
import type { RunOptions } from '../simulator/run/run-options.ts';
import { connectToPlanned } from './connect.ts';
import type { NodeProvider } from './executor.ts';
import { createNodeVariables, groupByHost } from './node-variables.ts';
import { type ChildKind, type Children, startChildren } from './processes/children.ts';
import { type Supervisor, superviseNodes } from './supervisor.ts';

/** Node services in child processes, which listen on 127.0.0.1 and require a random token. */
export interface LocalNodes extends NodeProvider {
  /** @param down the indexes of nodes that are not started, and so are missing from the result */
  connect(
    origin: MeasuredPlanGraph,
    signal: AbortSignal,
    down?: readonly number[],
  ): Promise<readonly ConnectedNode[]>;
  explain(error: unknown): Promise<unknown>;
  /** Returns the nodes of the last call of `connect`, their token, and what they run. */
  current(): {
    readonly nodes: readonly ConnectedNode[];
    readonly token: string;
    readonly origin: MeasuredPlanGraph;
  };
  /** Begins to report the nodes of the current graph that go down. Call it at most once. */
  supervise(report: (text: Message) => void): Supervisor;
  /** Says how many nodes in how many processes it has provided. */
  describe(): string;
}

const HOST = '127.0.0.1';
/** A process loads its handlers at the first call. If all did so at once, the calls could miss their deadline. */
const CONCURRENT_CONNECTIONS = 8;
/** How long the end of a process may be reported after a call to it has failed, in milliseconds. */
const EXIT_DELAY_MS = 500;

/**
 * Creates a provider whose processes serve one graph after the other. It replaces them only after a failure.
 *
 * @param shared further variables of all nodes
 */
export function createLocalNodes(
  { processes, nodesPerHost, note }: Packing,
  { notice, onStarting }: Pick<RunOptions, 'notice' | 'onStarting'>,
  shared: Variables = {},
): LocalNodes {
  const kind = describeChildren(nodesPerHost > 1 && processes <= MAX_BUSY_PROCESSES);
  const PEER_TOKEN = randomUUID();
  const nodeCounts: number[] = [];
  let started: Children | undefined;
  let latest: MeasuredPlanGraph | undefined;
  let variables: readonly Variables[] = [];
  let nodes: readonly ConnectedNode[] = [];
  let supervisor: Supervisor | undefined;
  /** It lasts as long as the nodes, because one that is down needs its ports again for a restart. */
  let claim: PortClaim | undefined;

  async function close(): Promise<void> {
    closeAll(nodes);
    await Promise.all([started?.kill(), supervisor?.close()]);
    started = undefined;
    claim?.release();
  }

  /** Shows the progress of a part of the start, and returns a function that counts one more. */
  function count(total: number, what: string): () => void {
    let done = 0;
    const show = (): void => onStarting?.(`starting ${what}: ${done++} of ${total}`);
    show();
    return show;
  }

  /** Replaces the nodes of all processes. */
  async function serve(shares: readonly Variables[][], signal: AbortSignal): Promise<string> {
    started ??= await startChildren(processes, kind, {
      signal,
      onStart: count(processes, 'processes'),
    });
    const { children, token, kill } = started;
    onStarting?.(`starting nodes: 0 of ${shares.flat().length}`);
    const starts = children.map(({ tell }, index) => tell(JSON.stringify(shares[index] ?? [])));
    signal.addEventListener('abort', kill);
    try {
      await Promise.all(starts);
    } finally {
      signal.removeEventListener('abort', kill);
    }
    return token;
  }

  async function explain(error: unknown): Promise<unknown> {
    if (started === undefined) return error;
    const ends = started.children.map(({ ended }) => ended);
    const fate = await Promise.race([...ends, sleep(EXIT_DELAY_MS, null)]);
    if (fate === null) return error;
    return new GossipError('failed', msg`a node process ${fate}`, { cause: error });
  }

  return {
    async connect(origin, signal, down = []) {
      const hasFailed = origin.plan === latest?.plan && origin.graph === latest.graph;
      if (hasFailed) await close();
      else closeAll(nodes);
      if (latest === undefined && note !== undefined) notice(note);
      latest = origin;
      const {
        plan,
        graph: { source },
      } = origin;
      const { nodeCount } = source.graph;
      nodeCounts.push(nodeCount);
      claim?.release();
      claim = await claimPorts(2 * nodeCount);
      const { ports } = claim;
      const addresses = ports
        .slice(0, nodeCount)
        .map((port, node) => ({ host: HOST, port, peerPort: ports[nodeCount + node] }));
      const planned = createNodeVariables(origin, addresses, dirname(plan.algorithm.file));
      variables = planned.map((own) => ({ ...own, PEER_TOKEN, ...shared }));
      const isUp = (node: number): boolean => !down.includes(node);
      const indexes = [...variables.keys()];
      const shares = groupByHost(indexes, nodesPerHost).map((share) =>
        share.filter(isUp).map((node) => variables[node]),
      );
      signal.throwIfAborted();
      const token = await withErrorPlace(`${plan.name} on ${source.name}`, () =>
        serve(shares, signal),
      );
      const onConnect = count(nodeCount - down.length, 'nodes');
      const limit = pLimit(CONCURRENT_CONNECTIONS);
      nodes = await allOrClose(
        indexes.filter(isUp).map((node) =>
          limit(connectToPlanned, variables[node].HOSTNAME, `${HOST}:${ports[node]}`, {
            token,
            signal,
            isDirect: true,
          }).finally(onConnect),
        ),
      ).catch(async (error) => {
        throw signal.aborted ? error : await explain(error);
      });
      return nodes;
    },
    explain,
    close,
    supervise(report) {
      const { children, token } = started!;
      const supervised = variables.map((own, node) => ({
        label: labelOf(latest!.graph.source.graph, node),
        variables: own,
        address: `${HOST}:${own.GRPC_PORT}`,
        child: children[Math.floor(node / nodesPerHost)],
      }));
      const startProcess = (signal: AbortSignal) =>
        startChildren(1, describeChildren(false), { signal, token });
      supervisor = superviseNodes(supervised, token, startProcess, report);
      return supervisor;
    },
    describe: () => describeNodeServices(nodeCounts, nodesPerHost, 'process'),
    current: () => ({ nodes, token: started!.token, origin: latest! }),
  };
}

/** @param hasLargeHeap trades memory for speed, which only a few processes can afford */
function describeChildren(hasLargeHeap: boolean): ChildKind {
  // A variable of the user's shell, such as ALGORITHM, is meant for other nodes.
  const inherited = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !Object.hasOwn(NODE_VARIABLES.shape, name)),
  );
  // Most nodes have other V8 flags. With this variable, Node would choose their cache before they can set them.
  delete inherited.NODE_COMPILE_CACHE;
  return {
    command: 'node',
    advice: msg`use ${setting({ deployment: 'memory' })}`,
    args: ['--variables', '-', ...(hasLargeHeap ? ['--large-heap'] : [])],
    environment: { ...inherited, REQUIRE_TOKEN: 'True' },
  };
}
