import { histogramQuantile } from '../../base/statistics/index.ts';
import { type RetrySettings, retryRun } from '../../runner/processes/retry.ts';
import { isTimed } from '../../simulator/model/index.ts';
import {
  concurrentRunsFor,
  MAX_CONCURRENT_RUNS,
  processesFor,
  type Sharing,
} from '../../simulator/plan/index.ts';
import { executeRun } from '../../simulator/run/executors/execute-run.ts';
import type { Executor, RunSetup } from '../../simulator/run/executors/executor.ts';
import type { RunResult, RunTiming } from '../../simulator/run/executors/tally.ts';
import type { OnStarting } from '../../simulator/run/run-options.ts';
import type { LiveRun } from './live-run.ts';
import { type Processes, startProcesses } from './processes.ts';
import { createRemoteHosts, type HostsInProcesses } from './remote-host.ts';
import type { RemoteRun } from './remote-run.ts';

export interface ProcessSettings extends Sharing, RetrySettings {
  /** Extra arguments for the hosts that this program starts, such as directories with custom code. */
  readonly hostArguments?: readonly string[];
  /** Starts the processes. By default, spawns copies of this program. */
  readonly start?: (count: number, signal: AbortSignal) => Promise<Processes>;
  /** How long a host may take to respond to a liveness check, in milliseconds. */
  readonly livenessTimeoutMs?: number;
  /**
   * Whether hosts may execute several rounds per call, which saves calls but may execute extra rounds after a run has
   * ended (default: true). Disable this if users inspect the hosts afterward, because the hosts would show the extra
   * rounds.
   */
  readonly runsAhead?: boolean;
}

/**
 * A run slot, which is the state that the hosts keep for one run. A slot is reused for one run after another.
 * Concurrent runs use separate slots.
 */
type Run = RemoteRun | LiveRun;

/** A set of host processes. If any process fails, the whole set is replaced. */
interface Deployment {
  readonly processes: Processes;
  readonly hosts: HostsInProcesses;
  /** The setup for which the hosts are configured. */
  setup: RunSetup | null;
  /** Run slots that are free for another repetition. */
  free: Run[];
  inProgress: number;
  /**
   * The first error that any run on these processes threw, or null. Such an error also aborts all other runs on the
   * processes.
   */
  failure: unknown;
}

/**
 * Creates an executor whose nodes run on hosts in local processes, which communicate over TCP. It can execute several
 * runs concurrently. If a host dies or stops responding, the runs in progress are restarted from their seeds on new
 * processes. When the retries are exhausted, the last error is thrown.
 */
export function createProcessExecutor(
  settings: ProcessSettings,
  onStarting?: OnStarting,
): Executor {
  const { hostArguments } = settings;
  const { start = (count, signal) => startProcesses(count, { signal, hostArguments }) } = settings;
  const abort = new AbortController();
  let deployment: Deployment | null = null;
  let acquisitions: Promise<unknown> = Promise.resolve();
  let wake = () => {};

  async function release(): Promise<void> {
    const old = deployment;
    deployment = null;
    await old?.processes.kill();
  }

  async function deploy(count: number): Promise<Deployment> {
    onStarting?.('waiting for the hosts');
    const processes = await start(count, abort.signal);
    onStarting?.(null);
    if (abort.signal.aborted) await processes.kill();
    abort.signal.throwIfAborted();
    const { nodesPerHost, livenessTimeoutMs, runsAhead } = settings;
    const hosts = createRemoteHosts(processes.remotes, nodesPerHost, livenessTimeoutMs, runsAhead);
    return { processes, hosts, setup: null, free: [], inProgress: 0, failure: null };
  }

  /**
   * Waits for a free run slot on hosts that are configured for `setup`. If the hosts have a different configuration,
   * they are reconfigured after their current runs have finished.
   */
  async function acquire(setup: RunSetup, repetition: number): Promise<[Deployment, Run]> {
    const { nodeCount } = setup.host.graph;
    const count = processesFor(nodeCount, settings);
    for (;;) {
      abort.signal.throwIfAborted();
      deployment ??= await deploy(count);
      const { failure, processes, inProgress, free } = deployment;
      const isReady = deployment.setup === setup && failure === null;
      const run = isReady ? free.find((run) => run.repetition < repetition) : undefined;
      if (run !== undefined) {
        free.splice(free.indexOf(run), 1);
        deployment.inProgress++;
        return [deployment, run];
      }
      if (inProgress > 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      } else if (failure !== null || processes.remotes.length !== count) await release();
      else {
        deployment.setup = setup;
        const { hosts } = deployment;
        const runs: Promise<readonly Run[]> = isTimed(setup.host)
          ? Promise.all([hosts.configureLive(setup.host)])
          : hosts.configure(setup.host, concurrentRunsFor(nodeCount, settings));
        deployment.free = await runs.then(
          (runs) => [...runs],
          async (error) => {
            await release();
            throw error;
          },
        );
      }
    }
  }

  /**
   * Serializes calls to `acquire`, so that each call sees the processes and configuration that the previous call
   * prepared.
   */
  function acquireInOrder(setup: RunSetup, repetition: number): Promise<[Deployment, Run]> {
    const acquired = acquisitions.then(() => acquire(setup, repetition));
    acquisitions = acquired.catch(() => {});
    return acquired;
  }

  /** Makes one attempt at a run. Returns null if the attempt failed only because another run had failed. */
  async function executeOnce<Result>(
    setup: RunSetup,
    repetition: number,
    execute: (run: Run) => Promise<Result>,
  ): Promise<Result | null> {
    const [on, run] = await acquireInOrder(setup, repetition);
    try {
      return await execute(run);
    } catch (error) {
      if (on.failure !== null && !abort.signal.aborted) return null;
      on.failure = error;
      // Kill the processes to abort the other runs too, so that they do not wait for missing hosts.
      void on.processes.kill();
      throw error;
    } finally {
      on.inProgress--;
      on.free.push(run);
      wake();
    }
  }

  function executeWithRetries<Result>(
    setup: RunSetup,
    repetition: number,
    execute: (run: Run, replays: number) => Promise<Result>,
  ): Promise<Result> {
    let attempts = 0;
    return retryRun(repetition, settings, abort.signal, async () => {
      for (;;) {
        const replays = attempts++;
        const outcome = await executeOnce(setup, repetition, (run) => execute(run, replays));
        if (outcome !== null) return outcome;
      }
    });
  }

  return {
    atOnce: settings.runsAtOnce ?? MAX_CONCURRENT_RUNS,
    execute: (setup, repetition, onRound) =>
      executeWithRetries(setup, repetition, async (given, replays) => {
        const run = given as RemoteRun;
        const begin = performance.now();
        const outcome = await executeRun(run, setup.run, repetition, abort.signal, onRound);
        const seconds = (performance.now() - begin) / 1000;
        return {
          ...outcome,
          timing: computeRunTiming(settings, setup, outcome, run, seconds, replays),
        };
      }),
    executeLive: (setup, repetition, onProgress) =>
      executeWithRetries(setup, repetition, (run) => (run as LiveRun).run(repetition, onProgress)),
    async close() {
      abort.abort(new Error('the executor is closed'));
      wake();
      await release();
      await acquisitions;
    },
  };
}

function computeRunTiming(
  settings: Sharing,
  setup: RunSetup,
  { counts: { exchanges } }: RunResult,
  run: RemoteRun,
  wallSeconds: number,
  replays: number,
): RunTiming {
  const { nodeCount } = setup.host.graph;
  const { bytes, retries, latencies } = run.traffic();
  const milliseconds = (share: number) => {
    const microseconds = histogramQuantile(latencies, share);
    return microseconds === null ? null : microseconds / 1000;
  };
  return {
    processes: processesFor(nodeCount, settings),
    nodesPerHost: settings.nodesPerHost,
    runsAtOnce: concurrentRunsFor(nodeCount, settings),
    wallSeconds,
    exchangesPerSecond: exchanges / wallSeconds,
    latencyP50: milliseconds(0.5),
    latencyP99: milliseconds(0.99),
    bytes,
    retries,
    replays,
  };
}
