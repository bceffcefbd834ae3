/** Starts node services and their runner with the variables of the original Python implementation, on 127.0.0.1. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { promisify } from 'node:util';
import pMap from 'p-map';
import { adjacencyText, type Graph } from '../src/graph/index.ts';
import { findFreePorts } from '../src/server/free-port.fixture.ts';

/** A program and its first arguments, such as `node bin/gossip.js`. */
export type Program = readonly string[];
type Variables = Readonly<Record<string, string>>;

/** The running nodes of a graph. */
export interface NodeGraph {
  readonly nodes: readonly {
    readonly pid: number;
    readonly port: number;
    readonly peerPort: number;
  }[];
  /** Runs a runner, which stops the nodes at its end. Returns its runs as CSV. */
  run(program: Program, results: string): Promise<string>;
  kill(): void;
}

const CONCURRENT_STARTS = 4;

/**
 * Starts a process for each node. Their start values are distinct, and their seed is fixed.
 *
 * @param programs the nodes use these in turn
 * @param variables for the nodes and the runner
 */
export async function startNodeGraph(
  graph: Graph,
  programs: readonly Program[],
  variables: Variables,
): Promise<NodeGraph> {
  const { nodeCount, offsets, neighbors } = graph;
  const ports = await findFreePorts(2 * nodeCount);
  const peerPorts = ports.splice(nodeCount);
  const shared = { ...process.env, ALGORITHM: 'default', SEED: '1', ...variables };
  const list = (nodes: Iterable<number>, on: readonly number[]): string =>
    Array.from(nodes, (node) => `job-g0-n${node}=127.0.0.1:${on[node]}`).join();
  const children: ChildProcess[] = [];

  function kill(): void {
    process.off('exit', kill);
    for (const child of children) child.kill('SIGKILL');
  }

  async function start(node: number): Promise<NodeGraph['nodes'][number]> {
    const [command, ...args] = programs[node % programs.length];
    const env = {
      ...shared,
      HOSTNAME: `job-g0-n${node}`,
      NEIGHBORS: list(neighbors.subarray(offsets[node], offsets[node + 1]), peerPorts),
      RANDOM_INITIALIZATION: 'False',
      NODE_VALUE: `${100 - node}`,
      GRPC_PORT: `${ports[node]}`,
      PEER_PORT: `${peerPorts[node]}`,
    };
    const child = spawn(command, [...args, 'node'], { env });
    children.push(child);
    await waitUntilListening(child);
    return { pid: child.pid!, port: ports[node], peerPort: peerPorts[node] };
  }

  async function run([command, ...args]: Program, results: string): Promise<string> {
    const env = {
      ...shared,
      SIMULATION: 'job',
      SIMULATION_ID: '1',
      GRAPH_NAME: 'graph',
      ADJ_LIST: `${adjacencyText(graph)},`,
      NODES: list(ports.keys(), ports),
    };
    const flags = ['runner', '--results', results, '--format', 'csv'];
    return (await promisify(execFile)(command, [...args, ...flags], { env })).stdout;
  }

  process.once('exit', kill);
  try {
    return {
      nodes: await pMap(ports.keys(), start, { concurrency: CONCURRENT_STARTS }),
      run,
      kill,
    };
  } catch (error) {
    kill();
    throw error;
  }
}

function waitUntilListening(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    let log = '';
    child.stderr!.on('data', (text) => {
      log += text;
      if (log.includes('"listening"')) resolve();
    });
    child.on('error', reject);
    child.on('close', () => reject(new Error(`a node did not start: ${log}`)));
  });
}
