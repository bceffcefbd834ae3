import { createInterface } from 'node:readline';
import { type ErrorCode, GossipError } from '../../base/errors/index.ts';
import { locateProgramFile } from '../../base/runtime/index.ts';
import { countRuns } from '../../simulator/index.ts';
import { podNoun } from '../../simulator/requests/deployment.ts';
import { type KubeClient, type RawSimulation, SIMULATION, watchAll } from '../api/index.ts';
import { parseRawSimulation, type SimulationStatus } from '../operator/index.ts';
import { isFinal, NEXT_GRAPH, withAcceptedKind } from '../operator/status.ts';
import { deleteCommand } from './kubectl.ts';
import type { Submitted } from './submit.ts';

/**
 * How long to wait for an operator to process a Simulation, in milliseconds. The user is warned after `warning`, and the
 * command fails after `longest`. A running operator reacts within a second, and a replacement operator takes 15 seconds
 * to start.
 */
const OPERATOR_TIMEOUTS = { warning: 5000, longest: 30_000 };

/** Shows the progress of simulations. */
interface FollowProgress {
  /** Counts one more finished run. */
  step(): void;
  /** Shows another activity in place of the remaining time, until it is called with null. */
  pause(activity: string | null): void;
  say(line: string): void;
}

/** A finished simulation. */
export interface EndedSimulation extends Submitted, SimulationEnd {
  readonly status: SimulationStatus;
}

/**
 * Watches simulations and reports their progress until all have finished. Appends each simulation to `ended` as soon as
 * it finishes.
 */
export async function follow(
  simulations: readonly Submitted[],
  cluster: KubeClient,
  namespace: string,
  {
    progress,
    signal,
    ended,
    silence = OPERATOR_TIMEOUTS,
  }: {
    progress: FollowProgress;
    signal: AbortSignal;
    ended: EndedSimulation[];
    silence?: typeof OPERATOR_TIMEOUTS;
  },
): Promise<void> {
  const { promise: over, resolve, reject } = Promise.withResolvers<void>();
  const stop = new AbortController();
  const states = new Map(
    simulations.map((submitted) => [
      submitted.name,
      { one: submitted, status: {} as SimulationStatus, runs: 0 },
    ]),
  );
  const report = (name: string, line: string) =>
    progress.say(`gossip: ${simulations.length === 1 ? '' : `${name}: `}${line}`);

  function end(submitted: Submitted, status: SimulationStatus, { problem }: SimulationEnd): void {
    const deployment = withAcceptedKind(submitted.deployment, status);
    ended.push({ ...submitted, deployment, status, problem });
    states.delete(submitted.name);
    if (problem !== null) {
      progress.say(
        `gossip: ${submitted.name}: ${problem.message} (to run it again, first delete it: ${deleteCommand(cluster, namespace, 'simulation', submitted.name)})`,
      );
    }
    if (states.size === 0) resolve();
  }

  function change(name: string, object: RawSimulation | null): void {
    const followed = states.get(name);
    if (followed === undefined) return;
    const { one, status: before } = followed;
    const parsed = object === null ? null : parseRawSimulation(object);
    if (parsed === null || parsed.uid !== one.uid || parsed.deleting) {
      const message = `the Simulation was deleted from the namespace ${namespace}`;
      end(one, before, { problem: { code: 'failed', message } });
      return;
    }
    const { status } = parsed;
    const { plan } = one.asked;
    const done = runsDone(status, countRuns([plan]));
    for (; followed.runs < done; followed.runs++) progress.step();
    const pods = `${podNoun(withAcceptedKind(one.deployment, status))}s`;
    for (const line of describeChange(before, status, pods)) report(name, line);
    followed.status = status;
    const how = readSimulationEnd(status);
    if (how !== null) end(one, status, how);
    const isRunning = states.values().some(({ status }) => status.state === 'Running');
    progress.pause(isRunning ? null : 'waiting for pods');
  }

  const watch = watchAll(cluster, SIMULATION, {
    namespaces: [namespace],
    onChange: (key, object) => change(key.slice(namespace.length + 1), object),
    notice: (text) => progress.say(`gossip: ${text}`),
    signal: AbortSignal.any([signal, stop.signal]),
  });
  const ifSilent = (after: number, onSilent: (name: string) => void) =>
    setTimeout(() => {
      const silent = [...states.values()].find(({ status }) => status.state === undefined);
      if (silent !== undefined) onSilent(silent.one.name);
    }, after);
  const timers = [
    ifSilent(silence.warning, (name) =>
      report(name, `no operator has processed the Simulation yet; ${remedy(namespace)}`),
    ),
    ifSilent(silence.longest, (name) => reject(noOperatorError(name, cluster, namespace))),
  ];
  const aborted = () => reject(signal.reason);
  signal.addEventListener('abort', aborted);
  try {
    signal.throwIfAborted();
    // The watch reports no change for Simulations that were deleted before the watch started. Check for such
    // Simulations once the watch has synced.
    const gone = () => {
      for (const name of [...states.keys()])
        if (!watch.objects.has(`${namespace}/${name}`)) change(name, null);
    };
    watch.synced.then(gone, () => {});
    await over;
  } finally {
    signal.removeEventListener('abort', aborted);
    timers.forEach(clearTimeout);
    stop.abort();
    await watch.ended;
  }
}

function noOperatorError(name: string, cluster: KubeClient, namespace: string): Error {
  return new GossipError(
    'failed',
    `no operator has processed ${name}; ${remedy(namespace)}. Run the same command to keep waiting for the Simulation, or delete it by running ${deleteCommand(cluster, namespace, 'simulation', name)}`,
  );
}

function remedy(namespace: string): string {
  return `check that an operator is installed and watches the namespace ${namespace} (see "Several namespaces" in ${locateProgramFile('docs/operate/kubernetes/install.md')})`;
}

/** Number of progress lines to print while the hosts become ready. */
const READINESS_STEPS = 4;

/** The result of a Simulation. `problem` is null if the Simulation completed. */
export interface SimulationEnd {
  readonly problem: { readonly code: ErrorCode; readonly message: string } | null;
}

/** Returns the result of a Simulation, or null if it is not finished. */
export function readSimulationEnd(status: SimulationStatus): SimulationEnd | null {
  const { state } = status;
  if (!isFinal(status)) return null;
  if (state === 'Complete') return { problem: null };
  const refused = state === 'Refused';
  const { reason, message } = findCondition(status, refused ? 'Accepted' : 'Failed');
  return {
    problem: {
      code: refused || reason === 'InvalidInput' ? 'input' : 'failed',
      message: `${refused ? 'it was rejected' : 'it failed'}: ${message || 'its status has no details'}`,
    },
  };
}

/**
 * Returns the lines to print after a status change. The final result and the number of finished runs are reported
 * elsewhere.
 *
 * @param pods what to call the pods, such as "hosts"
 */
export function describeChange(
  before: SimulationStatus,
  now: SimulationStatus,
  pods: string,
): string[] {
  const { state = '' } = now;
  if (state === '' || isFinal(now)) return [];
  const lines: string[] = [];
  const { reason, message } = findCondition(now, 'Running');
  const known = findCondition(before, 'Running');
  const changed =
    state !== before.state ||
    reason !== known.reason ||
    (state === 'Queued' && message !== known.message);
  // Keep the lines in chronological order: "hosts are ready" comes after the line about starting, and before the line
  // about running.
  const ready = describeReadiness(before, now, pods);
  if (state === 'Running') lines.push(...ready);
  if (changed && reason !== NEXT_GRAPH) lines.push(formatStatusLine(now, message));
  if (state === 'Starting') lines.push(...ready);
  return lines;
}

/** Returns the number of finished runs on all graphs. */
export function runsDone({ runs, state }: SimulationStatus, total: number): number {
  return state === 'Complete' ? total : Math.min(total, runs?.done ?? 0);
}

function formatStatusLine({ state, graphs }: SimulationStatus, message: string): string {
  const words = message || state || '';
  if (graphs === undefined || graphs.total < 2 || (state !== 'Running' && state !== 'Starting'))
    return words;
  return `graph ${Math.min(graphs.done + 1, graphs.total)} of ${graphs.total}: ${words}`;
}

/** Returns a progress line each time another quarter of the hosts has become ready, and an empty list otherwise. */
function describeReadiness(
  before: SimulationStatus,
  now: SimulationStatus,
  pods: string,
): string[] {
  if (now.hosts === undefined) return [];
  const { ready, total } = now.hosts;
  const same = before.state === 'Starting' && before.graphs?.done === now.graphs?.done;
  const last = same ? (before.hosts?.ready ?? 0) : 0;
  const step = (count: number) => Math.floor((READINESS_STEPS * count) / Math.max(1, total));
  if (before.state === 'Running' || step(ready) <= step(last)) return [];
  return [`${ready} of ${total} ${pods} are ready`];
}

function findCondition({ conditions = [] }: SimulationStatus, type: string) {
  return conditions.find((condition) => condition.type === type) ?? { reason: '', message: '' };
}

/**
 * Asks on the terminal whether to leave the simulations running in the cluster. Returns false only if the user answers
 * no. If there is no terminal, returns true without asking.
 *
 * @param question the prompt, to which "[Y/n]" is appended
 */
export function confirmLeaveRunning(question: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return Promise.resolve(true);
  // Leave the terminal in its normal mode, so that Ctrl-C still sends a signal that terminates the process.
  const lines = createInterface({ input: process.stdin, terminal: false });
  process.stderr.write(`${question} [Y/n] `);
  return new Promise((resolve) => {
    lines.once('line', (line) => {
      resolve(!/^\s*n/i.test(line));
      lines.close();
    });
    lines.once('close', () => resolve(true));
  });
}
