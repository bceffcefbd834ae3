import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import {
  errorText,
  inputError,
  type Message,
  msg,
  render,
  withoutRepeats,
} from '../../../base/errors/index.ts';
import type { Log } from '../../../base/log.ts';
import { readSecret } from '../../../base/schema/secret.ts';
import {
  HOST_PORT,
  PROGRESS_PORT,
  VARIABLES_PATH,
  VARIABLES_TLS_PORT,
} from '../../../kubernetes/operator/names.ts';
import { createLookup, readClusterDomain } from '../../../kubernetes/runner-pod/dns.ts';
import {
  type AssignmentResult,
  executeAssignment,
} from '../../../kubernetes/runner-pod/execute-assignment.ts';
import {
  createProgressTracker,
  type ProgressTracker,
  runnerMetrics,
} from '../../../kubernetes/runner-pod/progress.ts';
import { type PodVariables, variablesPage } from '../../../kubernetes/runner-pod/variables-page.ts';
import type { Identity } from '../../../server/caller.ts';
import { metricsPage, type ServedPages, servePages, textPage } from '../../../server/http/index.ts';
import { metricsText } from '../../../server/telemetry/metrics.ts';
import { openTracing } from '../../../server/telemetry/tracing.ts';
import type { Credentials } from '../../../server/tls/credentials.ts';
import { type Assignment, parseAssignment } from '../../../simulator/manifests/index.ts';
import type { Strategies } from '../../../simulator/model/strategies.ts';
import { MODULE_FOLDER } from '../../../simulator/requests/deployment.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { openCustomCode } from '../flags/named-code.ts';
import { spellInPod } from '../flags/pod-spelling.ts';
import { guardToken, loadCredentials, type TlsFlags } from '../flags/tls-flags.ts';
import { openWithRetries } from '../retrying-storage.ts';
import { onSignals } from '../terminal/interruption.ts';
import { createPodReport } from './pod-report.ts';
import { traceRunner } from './trace.ts';

/** The flags that can be combined with --assignment. */
export interface AssignmentFlags extends TlsFlags, CodeFlags {
  readonly jobs: number;
  /** The port of /progress, /metrics and /healthz. Default: 8080. */
  readonly port?: number;
}

/** The folder in which custom strategies are mounted, unless --strategies overrides it. */
const STRATEGIES = '/etc/gossip-strategies';

/** Cleanup functions, called in reverse order. If the pod failed, they receive the error message. */
type Cleanups = ((failure?: string) => unknown)[];

/**
 * Runs the work that the operator assigned to this pod, and returns the exit code. Progress is served over HTTP in the
 * meantime. The result is logged, and is also written as the pod's termination message.
 */
export async function runAssignmentInPod(file: string, flags: AssignmentFlags): Promise<number> {
  const progress = createProgressTracker();
  const report = createPodReport(progress);
  const interruption = onSignals({ onDeadline: () => void report.interrupted(signal) });
  const { signal } = interruption;
  const open: Cleanups = [() => interruption.stop()];
  let assignment: Assignment | undefined;
  let failure: string | undefined;
  try {
    assignment = parseAssignment(await readAssignmentFile(file), file);
    const { log } = report;
    return report.finished(await openAndRun(assignment, flags, { progress, log, signal, open }));
  } catch (error) {
    failure = render(errorText(error), spellInPod);
    const code = signal.aborted ? report.interrupted(signal) : report.failed(error as Error);
    if (assignment !== undefined) await report.storeLog(assignment.results);
    return code;
  } finally {
    for (const close of open.reverse()) await close(failure);
  }
}

interface PodContext {
  readonly progress: ProgressTracker;
  readonly log: Log;
  readonly signal: AbortSignal;
  readonly open: Cleanups;
}

async function openAndRun(
  assignment: Assignment,
  flags: AssignmentFlags,
  { progress, log, signal, open }: PodContext,
): Promise<AssignmentResult> {
  const strategies = await openAssignedCode(assignment, flags);
  let variables: PodVariables | null = null;
  const pages = await serveRunnerPages(progress, flags.port ?? PROGRESS_PORT, () => variables);
  open.push(() => pages.close());
  const tracing = await openTracing('gossip-runner', log);
  const trace = tracing && traceRunner(tracing, assignment.simulation.uid, progress);
  open.push((failure) => trace?.end(failure));
  // Imported lazily, because the module is large.
  const { openGraphs } = await import('../../../kubernetes/api/graphs.ts');
  const graphs = await openGraphs();
  open.push(() => graphs.close());
  const notice = withoutRepeats((text) => log(render(text, spellInPod)));
  const storage = await openWithRetries(assignment.results, {
    notice,
    onProblem: (problem) => progress.update({ trouble: problem }),
    signal,
  });
  const identity = await loadIdentity(assignment, flags, notice);
  const { play } = assignment;
  if (play.on === 'hosts' && play.nodeServices && identity.credentials) {
    const secure = await servePages(
      { [VARIABLES_PATH]: (request) => variablesPage(request, identity.token, variables) },
      { port: VARIABLES_TLS_PORT },
      identity.credentials,
    );
    open.push(() => secure.close());
  }
  return executeAssignment(assignment, {
    readGraph: (namespace, name) => graphs.read(namespace, name, signal),
    storage: trace?.storage(storage) ?? storage,
    strategies,
    worker: parseWorkerIndex(process.env.JOB_COMPLETION_INDEX),
    jobs: flags.jobs,
    identity,
    domain: await readClusterDomain(),
    hostPort: HOST_PORT,
    lookup: createLookup(),
    serveVariables(computed) {
      variables = computed;
    },
    progress: trace?.progress ?? progress,
    signal,
    notice,
  });
}

/**
 * Opens the custom code of an assignment. A module runs only if it has the hash that the Simulation states, so that
 * pods with different images never mix the results of different builds.
 *
 * @throws GossipError `input` if the module is missing, has another hash or is invalid
 */
async function openAssignedCode(
  { strategies, moduleSha256, spec }: Assignment,
  flags: AssignmentFlags,
): Promise<Strategies> {
  const folders = {
    strategies: flags.strategies ?? (strategies ? STRATEGIES : undefined),
    protocols: flags.protocols,
  };
  if (moduleSha256 === undefined) return openCustomCode(folders);
  try {
    const code = openCustomCode(folders);
    await code.protocols.load(spec.protocol!, moduleSha256);
    return code;
  } catch (cause) {
    throw inputError(
      msg`spec.moduleSha256: ${errorText(cause)}. Copy the module with this hash into the folder ${MODULE_FOLDER} of the pods' image, and install that image under a new tag`,
      { cause },
    );
  }
}

/** Returns the token and TLS credentials with which this runner authenticates to its hosts, which run in other pods. */
async function loadIdentity(
  { play }: Assignment,
  flags: AssignmentFlags,
  notice: (text: Message) => void,
): Promise<Identity & { readonly credentials?: Credentials }> {
  const identity = {
    token: readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN),
    credentials: await loadCredentials(flags),
  };
  const addresses =
    play.on === 'hosts' ? [{ host: play.nodeServices ? 'its node services' : 'its hosts' }] : [];
  guardToken({ ...identity, addresses }, flags, notice);
  return identity;
}

async function readAssignmentFile(file: string): Promise<string> {
  try {
    return await readFile(file, 'utf8');
  } catch (error) {
    throw inputError(`--assignment ${file}: ${(error as Error).message}`, { cause: error });
  }
}

function parseWorkerIndex(text = '0'): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw inputError(
    `JOB_COMPLETION_INDEX is ${JSON.stringify(text)}: it must be a non-negative integer`,
  );
}

/**
 * Serves /progress (as JSON), /metrics, /healthz and /variables of a runner on all addresses of this machine.
 *
 * @param port the port to listen on; 0 selects a free port
 * @param readVariables returns the variables of its node services, or null if there are none yet
 * @throws GossipError `input` if the port is not available
 */
function serveRunnerPages(
  progress: ProgressTracker,
  port: number,
  readVariables: () => PodVariables | null = () => null,
): Promise<ServedPages> {
  const metrics = metricsText(runnerMetrics(progress));
  const token = readSecret('GOSSIP_TOKEN', process.env.GOSSIP_TOKEN);
  const pages = {
    '/progress': () => ({
      status: 200,
      type: 'application/json',
      body: `${JSON.stringify(progress.now())}\n`,
    }),
    '/metrics': async () => metricsPage(await metrics()),
    '/healthz': () => textPage('serving\n'),
    [VARIABLES_PATH]: (request: IncomingMessage) => variablesPage(request, token, readVariables()),
  };
  return servePages(pages, { port });
}
