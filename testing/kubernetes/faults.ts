/** Faults in clusters. Each affects a Simulation while it runs. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { MANAGER } from '../../src/kubernetes/operator/names.ts';
import { kubectl, NAMESPACE, PATIENCE, read, until } from './kubectl.ts';

const OPERATOR = 'app.kubernetes.io/component=operator';
const RESTART = fileURLToPath(new URL('../../../shared/kube/restart', import.meta.url));
/** Duration of outages, in seconds. */
const AWAY = 5;

/** A fault; `strike` resolves when it has happened. */
export interface Fault {
  readonly what: string;
  strike(simulation: string): Promise<void> | void;
}

/** Faults that affect only one Simulation. */
export const OF_ONE: readonly Fault[] = [
  { what: "a host's pod is deleted", strike: (name) => killed(podsOf(name, 'host')) },
  { what: 'a host runs out of memory', strike: (name) => outOfMemory(podsOf(name, 'host')) },
  { what: 'a host is evicted', strike: (name) => evicted(podsOf(name, 'host')) },
  { what: 'the runner is killed', strike: (name) => killed(podsOf(name, 'runner')) },
  { what: 'the runner is evicted', strike: (name) => evicted(podsOf(name, 'runner')) },
];

/** Faults that affect the whole cluster. */
export const OF_ALL: readonly Fault[] = [
  { what: 'the operator is killed', strike: () => killed(OPERATOR) },
  { what: 'the leader of two operators is killed', strike: leaderOfTwoKilled },
  { what: `the API server is unavailable for ${AWAY} s`, strike: apiServerAway },
  { what: `MinIO is unavailable for ${AWAY} s`, strike: minioAway },
];

/** Returns the label selector of a Simulation's pods. */
export function podsOf(simulation: string, component: string): string {
  return `gossip.io/simulation=${simulation},app.kubernetes.io/component=${component}`;
}

/** Returns the first running pod of a selector. */
function podOf(selector: string): string {
  const running = 'status.phase=Running';
  const { items } = read<{ items: { metadata: { name: string } }[] }>(
    'get',
    'pods',
    '-l',
    selector,
    '--field-selector',
    running,
  );
  if (items.length === 0) throw new Error(`no pod of ${selector} is running`);
  return items[0].metadata.name;
}

/** Kills the first running pod of a selector. */
export function killed(selector: string): void {
  kubectl(['-n', NAMESPACE, 'delete', 'pod', podOf(selector), '--grace-period=0', '--force']);
}

/** Pauses the processes of the first running pod of a selector, so that it hangs. They must run on this machine. */
export function stopped(selector: string): void {
  const pod = podOf(selector);
  const { spec } = read<{ spec: { hostname?: string } }>('get', 'pod', pod);
  const hostname = `HOSTNAME=${spec.hostname ?? pod}`;
  const processes = readdirSync('/proc').filter((name) => {
    try {
      return readFileSync(`/proc/${name}/environ`, 'utf8').split('\0').includes(hostname);
    } catch {
      // There is no such process, or it has exited.
      return false;
    }
  });
  if (processes.length === 0) throw new Error(`no process here has ${hostname}`);
  for (const id of processes) process.kill(Number(id), 'SIGSTOP');
}

function evicted(selector: string): void {
  const name = podOf(selector);
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  const path = `/api/v1/namespaces/${NAMESPACE}/pods/${name}/eviction`;
  kubectl(['create', '--raw', path, '-f', '-'], JSON.stringify(eviction));
}

/**
 * Fills shared memory, which counts as memory of the container. The system then kills the largest process of the
 * container.
 */
async function outOfMemory(selector: string): Promise<void> {
  const name = podOf(selector);
  const fill =
    'const { appendFileSync } = require("fs"); const b = Buffer.alloc(2 ** 20, 1); for (;;) appendFileSync("/dev/shm/fill", b)';
  try {
    kubectl(['-n', NAMESPACE, 'exec', name, '--', 'node', '-e', fill]);
  } catch {
    // The process exits with its container, or when shared memory is full.
  }
  await until(`${name} is OOMKilled`, PATIENCE, () => {
    const { status } = read<{
      status: { containerStatuses: { state: { terminated?: { reason: string } } }[] };
    }>('get', 'pod', name);
    return status.containerStatuses[0].state.terminated?.reason === 'OOMKilled';
  });
}

/** Kills the leader of two operators. The other one takes over, and then the number is reduced to one again. */
async function leaderOfTwoKilled(): Promise<void> {
  const scale = (replicas: number) => {
    const deployment = ['deployment', 'gossip-operator'];
    kubectl(['-n', NAMESPACE, 'scale', ...deployment, `--replicas=${replicas}`]);
    kubectl(['-n', NAMESPACE, 'rollout', 'status', ...deployment, `--timeout=${PATIENCE}s`]);
  };
  scale(2);
  const { spec } = read<{ spec: { holderIdentity: string } }>('get', 'lease', MANAGER);
  // The identity is the name of the pod and eight digits.
  const leader = spec.holderIdentity.slice(0, -9);
  kubectl(['-n', NAMESPACE, 'delete', 'pod', leader, '--grace-period=0', '--force']);
  scale(1);
}

function apiServerAway(): void {
  execFileSync(RESTART, ['kube-apiserver', String(AWAY)]);
}

/** Makes MinIO unreachable for a while, as if its pod moved to another node. Its data is kept. */
async function minioAway(): Promise<void> {
  const select = (app: string) =>
    kubectl([
      '-n',
      NAMESPACE,
      'set',
      'selector',
      'service',
      'minio',
      `app.kubernetes.io/name=${app}`,
    ]);
  select('nobody');
  await sleep(AWAY * 1000);
  select('minio');
}
