import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { GossipError, inputError, withoutRepeats } from '../../../base/errors/index.ts';
import {
  connectKubernetes,
  type KubeClient,
  KubernetesError,
  openCluster,
  POD,
  type Pod,
  SIMULATION,
} from '../../../kubernetes/api/index.ts';
import {
  createObjectNames,
  graphIndexOf,
  JOB_INDEX,
  JOB_NAME,
  LABELS,
  MANAGER,
  type ParsedSimulation,
  parseRawSimulation,
} from '../../../kubernetes/operator/index.ts';
import { simulationLabel } from '../../../kubernetes/operator/names.ts';
import { hasHosts } from '../../../kubernetes/operator/simulation.ts';
import { isFinal } from '../../../kubernetes/operator/status.ts';
import { logsFolder } from '../../../simulator/results/index.ts';
import { CONTEXT_FLAG } from '../flags/on-kubernetes-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { createPrinter, notice, type Printer } from '../terminal/print.ts';

interface LogsFlags {
  readonly namespace?: string;
  readonly context?: string;
  readonly follow?: boolean;
  readonly hosts?: boolean;
}

/** Creates `gossip logs NAME`, which prints the logs of a Simulation's pods in a cluster. */
export function logsCommand(done: (code: number) => void): Command {
  return new DocumentedCommand('logs')
    .summary('print the logs of a Simulation in a cluster')
    .description(
      'print the logs of a Simulation in a cluster\n\nPrints the logs of the runner or worker pods, including failed pods, sorted by the graph that each pod works on.',
    )
    .argument('<name>', 'name of the Simulation')
    .option('--follow', 'keep printing new lines until the Simulation finishes')
    .option(
      '--hosts',
      'print the logs of the host pods instead; these pods exist only while the Simulation runs',
    )
    .option('--namespace <name>', "namespace of the Simulation (default: the context's namespace)")
    .option(...CONTEXT_FLAG)
    .examples('gossip logs karate --namespace gossip --follow')
    .action(async (name: string, flags: LogsFlags) => done(await printLogs(name, flags)));
}

/** Prints the logs and returns the exit code, which is 1 if a log could not be read. */
async function printLogs(name: string, flags: LogsFlags): Promise<number> {
  const { hosts = false, follow = false } = flags;
  const connection = await connectKubernetes(process.env, flags.context);
  const cluster = openCluster(connection, { fieldManager: 'gossip-logs' });
  const namespace = flags.namespace ?? cluster.namespace;
  const poll = async (): Promise<Snapshot> => {
    const found = await cluster.get(SIMULATION, { name, namespace });
    if (found === null)
      throw inputError(`there is no Simulation ${name} in the namespace ${namespace}`);
    const simulation = parseRawSimulation(found);
    return { simulation, pods: await findPods(cluster, simulation, hosts) };
  };
  const printer = createPrinter();
  const reader = createLogReader(cluster, printer);
  try {
    const last = follow ? await followLogs(poll, reader, printer.gone) : await poll();
    const { simulation, pods } = last;
    if (!follow) for (const pod of pods) await reader.read(pod, { isAlone: pods.length === 1 });
    const missing = explainMissingLogs(simulation, pods, hosts);
    if (missing !== null && !reader.hasPrinted()) throw new GossipError('failed', missing);
    if (missing !== null) notice(missing);
    return reader.hasFailed() ? 1 : 0;
  } finally {
    printer.close();
    cluster.close();
  }
}

/** A pod of a Simulation, with the information needed to read its log. */
interface LoggedPod {
  readonly name: string;
  readonly namespace: string;
  readonly container: string;
  /** The index, within the Simulation, of the graph that the pod works on. */
  readonly graph: number;
  readonly phase: string;
}

/** Number of pods per list request. Pod objects are large, so they are fetched in pages. */
const PAGE_SIZE = 200;

/**
 * Finds the runner and worker pods of a Simulation, or its host pods if `hosts` is true. Includes pods that have been
 * replaced. Sorts by graph, Job index and creation time.
 */
async function findPods(
  cluster: KubeClient,
  simulation: ParsedSimulation,
  hosts: boolean,
): Promise<LoggedPod[]> {
  const { name, namespace } = simulation;
  const component = hosts ? 'host' : 'runner,worker';
  const labels = [
    `${LABELS.managedBy}=${MANAGER}`,
    `${LABELS.simulation}=${simulationLabel(name)}`,
    `${LABELS.component} in (${component})`,
  ].join(',');
  const { items } = await cluster.list(POD, namespace, { labels, limit: PAGE_SIZE });
  return items
    .filter((pod) => belongsTo(simulation, pod))
    .map((pod) => ({ pod, order: computeSortKey(pod) }))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .map(({ pod }) => ({
      name: pod.metadata?.name ?? '',
      namespace,
      container: pod.metadata?.labels?.[LABELS.component] ?? '',
      graph: graphIndexOf(pod),
      phase: pod.status?.phase ?? 'Pending',
    }));
}

/** Returns whether a pod belongs to this Simulation, and not to an earlier one with the same name. */
function belongsTo(simulation: ParsedSimulation, pod: Pod): boolean {
  const { hosts, runner } = createObjectNames(simulation, graphIndexOf(pod));
  return [hosts, runner].includes(pod.metadata?.labels?.[JOB_NAME] ?? '');
}

function computeSortKey(pod: Pod): string {
  const { annotations, creationTimestamp = '', name = '' } = pod.metadata ?? {};
  const numbers = [graphIndexOf(pod), annotations?.[JOB_INDEX] ?? 0];
  return [...numbers.map((n) => String(n).padStart(6, '0')), creationTimestamp, name].join(' ');
}

interface ReadOptions {
  /** Whether this is the only pod. Otherwise each line begins with the name of its pod. */
  readonly isAlone: boolean;
  /** Whether to wait for new lines until the pod terminates. */
  readonly follow?: boolean;
}

interface LogReader {
  /** Prints the new lines of a pod's log, or a notice if the log cannot be read. */
  read(pod: LoggedPod, options: ReadOptions): Promise<void>;
  hasPrinted(): boolean;
  /** Whether the most recent read failed for any pod. */
  hasFailed(): boolean;
}

/**
 * HTTP statuses on which to stop reading logs, because every other pod would fail in the same way: no connection (0),
 * invalid credentials (401) and missing permission (403).
 */
const FATAL_STATUSES = [0, 401, 403];
/** Matches a log line with a timestamp. Messages from the kubelet itself have no timestamp. */
const TIMESTAMPED_LINE = /^(\d{4}-\d\d-\d\dT\S+) (.*)$/s;

/** Creates a reader that writes to the given printer, and stops when the output is closed. */
function createLogReader(cluster: KubeClient, { print, gone }: Printer): LogReader {
  /**
   * The timestamp of each pod's last printed line, used to skip duplicates. A log request can specify its start time
   * only to the second, so it may return lines that were already printed.
   */
  const printed = new Map<string, string>();
  const report = withoutRepeats(notice);
  const failed = new Set<string>();

  return {
    hasPrinted: () => printed.size > 0,
    hasFailed: () => failed.size > 0,
    async read({ name, namespace, container, phase }, { isAlone, follow }) {
      if (phase === 'Pending') return notice(`${name} has not started yet`);
      const since = printed.get(name);
      const begin = isAlone ? '' : `[${name}] `;
      try {
        const options = { follow, since, signal: gone };
        for await (const line of cluster.logs({ name, namespace }, container, options)) {
          const [, time = '', text = line] = TIMESTAMPED_LINE.exec(line) ?? [];
          if (time !== '' && time <= (printed.get(name) ?? '')) continue;
          if (time !== '') printed.set(name, time);
          await print(`${begin}${text}\n`);
        }
        failed.delete(name);
      } catch (error) {
        if (gone.aborted) return;
        if (!(error instanceof KubernetesError) || FATAL_STATUSES.includes(error.status))
          throw error;
        report(error.message);
        failed.add(name);
      }
    },
  };
}

/** A Simulation and the pods whose logs to print. */
interface Snapshot {
  readonly simulation: ParsedSimulation;
  readonly pods: readonly LoggedPod[];
}

const POLL_INTERVAL_MS = 1000;
/** Maximum number of pod logs to follow at once. Each log needs its own connection. */
const MAX_FOLLOWED_PODS = 100;

/**
 * Prints the logs of all pods, including pods that start later, until the Simulation finishes. Returns the last known
 * state of the Simulation and its pods.
 */
async function followLogs(
  poll: () => Promise<Snapshot>,
  reader: LogReader,
  gone: AbortSignal,
): Promise<Snapshot> {
  const reading = new Set<string>();
  const read = new Set<string>();
  const failed = Promise.withResolvers<never>();
  failed.promise.catch(() => {});

  async function begin(pod: LoggedPod, isAlone: boolean): Promise<void> {
    reading.add(pod.name);
    try {
      await reader.read(pod, { isAlone, follow: true });
      // Mark the log as fully read only if the pod had already terminated. Otherwise the connection may have closed
      // early, and the next poll resumes the log.
      if (['Succeeded', 'Failed'].includes(pod.phase)) read.add(pod.name);
    } catch (error) {
      failed.reject(error);
    } finally {
      reading.delete(pod.name);
    }
  }

  for (;;) {
    const snapshot = await Promise.race([poll(), failed.promise]);
    const { simulation, pods } = snapshot;
    const open = pods.filter(({ name }) => !read.has(name));
    if (open.length > MAX_FOLLOWED_PODS) {
      throw inputError(
        `--follow supports at most ${MAX_FOLLOWED_PODS} pods, but there are ${open.length}: run the command without --follow`,
      );
    }
    const isOver = open.length === 0 && isFinal(simulation.status);
    if (isOver || gone.aborted) return snapshot;
    for (const pod of open)
      if (pod.phase !== 'Pending' && !reading.has(pod.name)) void begin(pod, pods.length === 1);
    const pause = sleep(POLL_INTERVAL_MS, undefined, { signal: gone }).catch(() => {});
    await Promise.race([pause, failed.promise]);
  }
}

/** Returns a sentence that explains why logs are missing, or null if no logs are missing. */
function explainMissingLogs(
  { name, requested, status }: ParsedSimulation,
  pods: readonly LoggedPod[],
  hosts: boolean,
): string | null {
  const { state = '', progress = '', results, graphs } = status;
  const hosted = hasHosts({ requested });
  if (hosts && !hosted) return `${name} runs on workers, not on hosts: remove --hosts`;
  if (hosts && pods.length === 0)
    return `${name} has no hosts at the moment; the logs of hosts are deleted along with the host pods`;
  const last = hosted ? (graphs?.done ?? 0) : 0;
  if (state === 'Failed' && !hosts && !pods.some(({ graph }) => graph === last)) {
    const place = results === undefined ? '' : `; look for copies in ${logsFolder(results)}`;
    return `${name} failed, and its most recent pods were deleted along with their logs${place}`;
  }
  if (pods.length > 0) return null;
  if (state === 'Complete')
    return `${name} is complete; its pods were deleted along with their logs`;
  return `${name} has no pods yet: it is ${state || 'not processed yet'} (${progress}); use --follow to wait for its pods`;
}
