/**
 * Hosts on machines that are network namespaces. They run in separate processes, like in pods, as far as memory allows.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import pMap from 'p-map';
import { HOST_PORT, PEER_PORT } from '../../../src/kubernetes/operator/names.ts';
import {
  hostBytes,
  hostResources,
  nodeOptions,
  type PodGraph,
} from '../../../src/simulator/estimate/pods.ts';
import { machineName, onMachine } from './machines.ts';

export interface HostsToStart {
  /** Settings of each host. */
  readonly places: readonly Place[];
  /** The Simulation, with one node per host. */
  readonly graph: PodGraph;
  readonly token: string;
  /** File descriptor for their output. */
  readonly log: number;
}

export interface Place {
  readonly machine: number;
  readonly address: string;
}

/** A process with one or more hosts. */
interface Command {
  readonly machine: number;
  readonly args: readonly string[];
  readonly options?: string;
}

/** Number of hosts in a shared process. */
const SHARED = 50;
/** Memory to keep free, in bytes: for the runner, for shared processes, and for the rest of the machine. */
const RESERVE = 5 * 2 ** 30;
/** Maximum number of processes. With more, two cores cannot schedule all of them within the deadlines of calls. */
const MAX_ALONE = 250;
const STARTED_AT_ONCE = 8;
const GIBIBYTE = 2 ** 30;

/**
 * Starts the hosts, and reports how many have a separate process, which are the first ones. Returns these processes.
 */
export async function startHosts({ places, graph, token, log }: HostsToStart): Promise<number[]> {
  const room = freeMemory() - RESERVE;
  const each = hostBytes(graph, 1);
  const alone = Math.max(1, Math.min(places.length, MAX_ALONE, Math.floor(room / each)));
  const options = nodeOptions(hostResources(graph).limits.memory);
  const commands = [
    ...places.slice(0, alone).map((place) => ({ ...place, args: likeAPod(place), options })),
    ...shared(places.slice(alone)),
  ];
  const begin = performance.now();
  const started = await pMap(commands, (command) => start(command, token, log), {
    concurrency: STARTED_AT_ONCE,
  });
  const seconds = ((performance.now() - begin) / 1000).toFixed(1);
  const others = alone === places.length ? '' : `; the others share processes, ${SHARED} each`;
  console.log(
    `      ${(room / GIBIBYTE).toFixed(1)} GiB have room for ${alone} of ${places.length} hosts in processes of their own${others}: ${commands.length} processes, started in ${seconds} s`,
  );
  return started.slice(0, alone).map(({ pid }) => pid!);
}

function freeMemory(): number {
  return Number(/^MemAvailable:\s+(\d+)/m.exec(readFileSync('/proc/meminfo', 'utf8'))![1]) * 1024;
}

/** Returns the command of a host's pod. */
function likeAPod({ address }: Place): string[] {
  const ports = ['--port', String(HOST_PORT), '--peer-port', String(PEER_PORT)];
  return ['dist/bin/gossip.js', 'host', '--with-parent', '--insecure', '--host', address, ...ports];
}

function shared(places: readonly Place[]): Command[] {
  const program = fileURLToPath(new URL('hosts-at.ts', import.meta.url));
  const commands: Command[] = [];
  for (const [machine, here] of Map.groupBy(places, ({ machine }) => machine)) {
    for (let first = 0; first < here.length; first += SHARED) {
      const addresses = here.slice(first, first + SHARED).map(({ address }) => address);
      commands.push({ machine, args: [program, ...addresses] });
    }
  }
  return commands;
}

/** Starts a process and waits until it listens. It stops with this process. */
async function start(
  { machine, args, options }: Command,
  token: string,
  log: number,
): Promise<ChildProcess> {
  const [command, ...rest] = [...onMachine(machineName(machine)), process.execPath, ...args];
  const env = { ...process.env, GOSSIP_TOKEN: token, ...(options && { NODE_OPTIONS: options }) };
  const child = spawn(command, rest, { env, stdio: ['pipe', 'pipe', log] });
  const left = once(child, 'exit').then(([code]) => {
    throw new Error(`a process of hosts left with ${code}`);
  });
  await Promise.race([once(child.stdout!, 'data'), left]);
  // It may exit after everything is run.
  left.catch(() => {});
  return child;
}
