/** What the pods of a cluster know of each other, and the ways to kill one. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { RESTRICTED } from '../../../src/kubernetes/operator/objects/pod.ts';
import { kubectl, PATIENCE, until } from '../../../testing/kubernetes/kubectl.ts';
import { IMAGE, inNamespace, toClientArguments } from './namespace.ts';

/** A message of MemberService.Watch. */
interface Message {
  /** The pod that sent it. */
  readonly watcher: string;
  /** When the client got it, in milliseconds since 1970. */
  readonly at: number;
  readonly name?: string;
  readonly status?: string;
  readonly synced?: true;
}

/** Kills the process of the container whose id is its argument, and prints the time. */
const KILL = `
  const isTarget = (pid) => {
    try { return fs.readFileSync('/proc/' + pid + '/cgroup', 'utf8').includes(process.argv[1]); } catch {}
  };
  const pid = fs.readdirSync('/proc').filter(Number).find(isTarget);
  const at = Date.now();
  process.kill(Number(pid), 'SIGKILL');
  console.log(String(at));`;

/** Runs an action while some pods are watched. Their messages collect in the list that it gets. */
export async function withWatches<T>(
  cluster: string,
  hosts: readonly string[],
  action: (messages: Message[]) => Promise<T>,
): Promise<T> {
  const args = toClientArguments(cluster, ['watch', ...hosts]);
  const child = spawn('kubectl', args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const messages: Message[] = [];
  createInterface(child.stdout).on('line', (line) => messages.push(JSON.parse(line)));
  try {
    await until('all pods are watched', PATIENCE, () => countSynced(messages) >= hosts.length);
    messages.length = 0;
    return await action(messages);
  } finally {
    child.stdin.end();
  }
}

/** Returns the number of pods whose watches have begun. */
export function countSynced(messages: readonly Message[]): number {
  return new Set(messages.filter(({ synced }) => synced).map(({ watcher }) => watcher)).size;
}

/** Waits until so many pods have reported that another has failed or left. Returns the first such message of each. */
export async function waitForLoss(
  messages: readonly Message[],
  pod: string,
  watchers: number,
): Promise<Message[]> {
  const isLoss = ({ watcher, name, status }: Message) =>
    name === pod && watcher !== pod && (status === 'failed' || status === 'left');
  const listFirst = () =>
    [...Map.groupBy(messages.filter(isLoss), ({ watcher }) => watcher).values()].map(
      ([first]) => first,
    );
  await until(`all know that ${pod} is gone`, PATIENCE, () => listFirst().length === watchers);
  return listFirst();
}

/**
 * Sends SIGKILL to the node in a pod, and returns the time. The first process of a container ignores that signal from
 * inside, so it comes from a pod that sees the machine's processes, which the restricted namespace would refuse.
 */
export function killProcess(pod: string): number {
  const { spec, status } = JSON.parse(inNamespace('get', 'pod', pod, '-o', 'json'));
  const [, id] = status.containerStatuses[0].containerID.split('://');
  const overrides = {
    spec: { hostPID: true, nodeName: spec.nodeName, securityContext: RESTRICTED.pod },
  };
  const inDefault = (...args: string[]) => kubectl(['-n', 'default', ...args]);
  const flags = [`--image=${IMAGE}`, '--restart=Never', `--overrides=${JSON.stringify(overrides)}`];
  inDefault('run', 'gossip-kill', ...flags, '--command', '--', 'node', '-e', KILL, id);
  try {
    inDefault(
      'wait',
      'pod/gossip-kill',
      '--for=jsonpath={.status.containerStatuses[0].state.terminated}',
      `--timeout=${PATIENCE}s`,
    );
    const said = inDefault('logs', 'gossip-kill');
    if (!Number(said)) throw new Error(said);
    return Number(said);
  } finally {
    inDefault('delete', 'pod', 'gossip-kill', '--wait=false');
  }
}

/** Deletes a pod without a grace period, and returns the time before kubectl started. */
export function deleteByForce(pod: string): number {
  const at = Date.now();
  inNamespace('delete', 'pod', pod, '--force', '--grace-period=0');
  return at;
}
