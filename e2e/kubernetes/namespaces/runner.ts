/** A runner with the program of the image, on a machine that is a network namespace, and its measurements. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunnerProgress } from '../../../src/kubernetes/runner-pod/progress.ts';
import { nodeOptions } from '../../../src/simulator/estimate/pods.ts';
import type { Assignment } from '../../../src/simulator/manifests/assignment.ts';
import { type Figures, figuresOf } from '../../../testing/process-figures.ts';
import { onMachine, RUNNERS } from './machines.ts';

export interface RunnerToStart {
  readonly assignment: Assignment;
  /** "host:port" of an API server with the Graph. */
  readonly api: string;
  readonly token: string;
  /** Memory limit, as for its pod. */
  readonly memory: string;
  /** Folder for its files. */
  readonly folder: string;
  /** File descriptor for its output. */
  readonly log: number;
  /** Process of a host, which is measured too. */
  readonly host: number;
}

/** Measurements of a runner; times are in seconds from its start. */
export interface Simulated {
  /** Time when all hosts were found, and when the first run finished. NaN if this was too close to the end. */
  readonly ready: number;
  readonly firstRun: number;
  readonly end: number;
  /** Maximum values of the runner and of the host. */
  readonly most: Figures;
  readonly host: Figures;
}

const PAGES = `http://${RUNNERS.address}:8080/progress`;
/** Interval between measurements, in milliseconds. */
const PERIOD = 50;
/** Time limit in seconds. */
const RUN_TIMEOUT = 900;

/** Runs a runner. Throws if it fails. */
export async function runOn(what: RunnerToStart): Promise<Simulated> {
  const { assignment, token, memory, folder, log } = what;
  const file = join(folder, 'assignment.json');
  writeFileSync(file, JSON.stringify(assignment));
  const env = {
    ...process.env,
    KUBECONFIG: kubeconfig(what),
    GOSSIP_TOKEN: token,
    GOSSIP_TERMINATION_LOG: join(folder, 'termination-log'),
    NODE_OPTIONS: nodeOptions(memory),
  };
  const program = [
    process.execPath,
    'dist/bin/gossip.js',
    'runner',
    '--insecure',
    '--assignment',
    file,
  ];
  const [command, ...args] = [...onMachine(RUNNERS.name), ...program];
  const begin = performance.now();
  const seconds = () => (performance.now() - begin) / 1000;
  const runner = spawn(command, args, { env, stdio: ['ignore', log, log] });
  let left: number | null = null;
  const ended = once(runner, 'exit').then(([code]) => {
    left = code ?? -1;
  });
  let ready = Number.NaN;
  let firstRun = Number.NaN;
  let most: Figures = { memory: 0, own: 0, descriptors: 0, sockets: 0 };
  let host = most;
  while (left === null) {
    if (seconds() > RUN_TIMEOUT)
      throw new Error(`the runner has not ended within ${RUN_TIMEOUT} s`);
    await Promise.race([sleep(PERIOD), ended]);
    const said = await progress();
    if (said === null) continue;
    if (said.hosts > 0 && said.hostsReady === said.hosts && Number.isNaN(ready)) ready = seconds();
    if (said.runsDone > 0 && Number.isNaN(firstRun)) firstRun = seconds();
    most = larger(most, readFigures(runner.pid!) ?? most);
    host = larger(host, readFigures(what.host) ?? host);
  }
  if (left !== 0) throw new Error(`the runner left with ${left}`);
  return { ready, firstRun, end: seconds(), most, host };
}

async function progress(): Promise<RunnerProgress | null> {
  try {
    return (await (await fetch(PAGES)).json()) as RunnerProgress;
  } catch {
    // The process starts or exits.
    return null;
  }
}

/** Null: the process is exiting. */
function readFigures(pid: number): Figures | null {
  try {
    return figuresOf(pid);
  } catch {
    return null;
  }
}

function larger(one: Figures, other: Figures): Figures {
  return {
    memory: Math.max(one.memory, other.memory),
    own: Math.max(one.own, other.own),
    descriptors: Math.max(one.descriptors, other.descriptors),
    sockets: Math.max(one.sockets, other.sockets),
  };
}

/** Writes a file with the address of the API server. */
function kubeconfig({ api, folder }: RunnerToStart): string {
  const file = join(folder, 'kubeconfig');
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'it',
    clusters: [{ name: 'it', cluster: { server: `http://${api}` } }],
    users: [{ name: 'it', user: { token: 'of the account' } }],
    contexts: [{ name: 'it', context: { cluster: 'it', user: 'it' } }],
  };
  writeFileSync(file, JSON.stringify(config));
  return file;
}
