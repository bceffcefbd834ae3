import { findSimulations, readRows } from '../../../analysis/results/index.ts';
import { distinctMessages, GossipError, type Message, render } from '../../../base/errors/index.ts';
import { shellPath } from '../../../base/text/index.ts';
import {
  connectKubernetes,
  type KubeClient,
  openCluster,
  SIMULATION,
} from '../../../kubernetes/api/index.ts';
import { describeSkippedGraphs, LATE_FIX } from '../../../kubernetes/operator/runner-messages.ts';
import {
  confirmLeaveRunning,
  deleteCommand,
  type EndedSimulation,
  fetchResults,
  follow,
  type StoredInCluster,
  type Submitted,
  submit,
} from '../../../kubernetes/submit/index.ts';
import { listPodAccessCommands } from '../../../kubernetes/submit/kubectl.ts';
import { liveTimeText } from '../../../simulator/estimate/index.ts';
import { type CompletedSimulation, countRuns } from '../../../simulator/index.ts';
import type { Manifest } from '../../../simulator/manifests/index.ts';
import {
  type PlannedSimulation,
  withMeasurement,
  withSeed,
} from '../../../simulator/plan/index.ts';
import { describeNodeServices } from '../../../simulator/plan/node-services.ts';
import { hasNodeServices } from '../../../simulator/requests/deployment.ts';
import type { RunRow } from '../../../simulator/results/index.ts';
import { openStorageToWrite, type Storage } from '../../../storage/index.ts';
import { codeFolders } from '../flags/code-folders.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import {
  deploymentFlags,
  type KubernetesFlags,
  resolveDeployment,
} from '../flags/on-kubernetes-flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { spellForCommand } from '../program/running-command.ts';
import { listServeArguments } from '../serve/arguments.ts';
import { exitCodeOf, onSignals } from '../terminal/interruption.ts';
import { createProgress } from '../terminal/progress.ts';
import { answerSettings, type Printer, printAnswer, printResults } from './answer.ts';

/** The name under which Kubernetes records this command's changes to objects (the field manager). */
const FIELD_MANAGER = 'gossip-run';

/**
 * Implements `gossip run --on kubernetes`: submits simulations to the operator of a cluster, follows them, and
 * downloads their results. Returns the exit code.
 *
 * @param print prints the results; defaults to the output of `gossip run`
 */
export async function runOnKubernetes(
  requested: readonly PlannedSimulation[],
  flags: RunFlags & KubernetesFlags,
  print: Printer = printAnswer,
  spell = spellForCommand,
): Promise<number> {
  const deployment = deploymentFlags(flags);
  for (const simulation of requested) resolveDeployment(simulation, flags);
  const answer = answerSettings(
    requested.map(({ plan }) => plan),
    flags,
  );
  const connection = await connectKubernetes(process.env, flags.context);
  const cluster = {
    ...openCluster(connection, { fieldManager: FIELD_MANAGER }),
    context: flags.context,
  };
  const namespace = flags.namespace ?? cluster.namespace;
  const folders = codeFolders(flags);
  // Log in first, because the progress bar would overwrite any login prompts.
  await connection.withAccess(async () => {});
  const progress = await createProgress(countRuns(requested.map(({ plan }) => plan)));
  const notice = (text: Message) => progress.say(`gossip: ${render(text, spell)}`);
  for (const warning of distinctMessages(requested.flatMap(({ plan }) => plan.warnings)))
    notice(warning);
  const time = liveTimeText(requested.map(({ plan }) => plan));
  if (time !== null) notice(time);
  const interruption = onSignals();
  const { signal } = interruption;
  const submitted: Submitted[] = [];
  const ended: EndedSimulation[] = [];
  try {
    // Open the storage now, so that problems with it are reported before anything runs.
    const storage = await openStorageToWrite(flags.results ?? DEFAULT_RESULTS, process.env, {
      notice,
      signal,
    });
    const beginning = { cluster, namespace, deployment, ...folders, signal, notice };
    await submit(requested, beginning, submitted);
    await follow(submitted, cluster, namespace, { progress, signal, ended });
    // Keep the order of the command line, not the order of completion.
    const complete = submitted.flatMap(({ name }) =>
      ended.filter((result) => result.name === name && result.problem === null),
    );
    let verdictCode = 0;
    if (complete.length > 0) {
      const fetching = { connection, cluster, namespace, signal, notice };
      await fetchResults(complete.map(toStoredInCluster), storage, fetching);
      const finished: CompletedSimulation[] = [];
      for (const result of complete) finished.push(await readFinished(result, storage));
      progress.stop();
      interruption.stop();
      verdictCode = (await print(finished, answer, storage)) ?? 0;
      if (complete.some(({ status }) => status.lateRuns))
        console.error(`gossip: to avoid late runs in a cluster, ${LATE_FIX}`);
      printPods(complete);
      printResults(storage, finished);
      for (const result of complete) printKept(result, namespace, flags);
    }
    progress.stop();
    return exitCode(ended) || verdictCode;
  } catch (error) {
    progress.stop();
    if (!signal.aborted) throw error;
    // The signal started a timer that forces the process to exit. Cancel that timer, because the user may be prompted
    // next.
    interruption.stop();
    await handleInterruption(submitted, ended, cluster, namespace, signal.reason === 'SIGINT');
    return exitCodeOf(signal);
  } finally {
    interruption.stop();
    cluster.close();
  }
}

/** Says which node services the Simulations ran on, and if nothing ran on the pods that one asked for. */
function printPods(complete: readonly EndedSimulation[]): void {
  const lines = new Set<string>();
  for (const { name, deployment, status } of complete) {
    const { accepted = [], skippedGraphs = 0 } = status;
    if (skippedGraphs > 0)
      console.error(
        `gossip: ${name}: ${describeSkippedGraphs(skippedGraphs, accepted.length, deployment)}`,
      );
    if (!hasNodeServices(deployment) || skippedGraphs === accepted.length) continue;
    const sizes = accepted.map(({ nodes }) => nodes);
    lines.add(`Ran on ${describeNodeServices(sizes, deployment.nodesPerHost ?? 1, 'pod')}.`);
  }
  for (const line of lines) console.error(line);
}

/** Says how to reach a Simulation's node services, if they are kept. */
function printKept(
  { name, uid, deployment, status: { kept, accepted } }: EndedSimulation,
  namespace: string,
  flags: RunFlags & KubernetesFlags,
): void {
  if (kept === undefined || accepted === undefined) return;
  console.error(
    `gossip: the node services of ${name} stay up until ${kept.until}, or until you delete the Simulation. To look at them, run:`,
  );
  // The operator's commands lack the context, but show whether the pods have TLS.
  const isEncrypted = kept.commands.includes('--tls-ca');
  for (const command of listPodAccessCommands({ name, namespace, uid }, accepted, {
    ...deployment,
    isEncrypted,
    context: flags.context,
    serveArguments: listServeArguments(flags.results ?? DEFAULT_RESULTS, codeFolders(flags)),
  }))
    console.error(`  ${command}`);
}

/** Returns 0 if all simulations completed, 1 if any failed, and 2 if the only problems are invalid input. */
function exitCode(ended: readonly EndedSimulation[]): number {
  const codes = ended.flatMap(({ problem }) => (problem === null ? [] : [problem.code]));
  if (codes.length === 0) return 0;
  return codes.includes('failed') ? 1 : 2;
}

function toStoredInCluster({ name, uid, deployment, status }: EndedSimulation): StoredInCluster {
  const { results, runner } = status;
  if (results !== undefined && runner !== undefined)
    return { name, uid, results, runner, pod: deployment.pod };
  throw new GossipError(
    'failed',
    `${name} is complete, but its status does not say where its results are stored`,
  );
}

/**
 * Reads the downloaded results of a simulation that ran in the cluster. Returns them in the same form as the results of
 * a local simulation.
 */
async function readFinished(
  { asked, name, status }: EndedSimulation,
  storage: Storage,
): Promise<CompletedSimulation> {
  const seeded = withSeed(asked.plan, status.seed ?? asked.plan.seed);
  const plan = status.measurement ? withMeasurement(seeded, status.measurement) : seeded;
  const folder = (status.results ?? '').replace(/^.*\//, '');
  if (folder !== plan.folder) {
    const place = `${storage.describe()}/${folder}`;
    throw new GossipError(
      'failed',
      `the results of ${name} are in ${place}, not in ${plan.folder} as expected: the cluster runs a different version of gossip; to see the results, run gossip results ${shellPath(place)} --format table`,
    );
  }
  const rows: RunRow[] = [];
  let manifest: Manifest | null = null;
  const fail = (problem: Error) => {
    throw problem;
  };
  const wanted = { folder, simulations: null, algorithms: null };
  for await (const simulation of findSimulations(storage, wanted, fail)) {
    manifest = simulation.manifest;
    for await (const row of readRows(storage, simulation, null)) rows.push(row as RunRow);
  }
  return { plan, manifest: manifest!, rows };
}

/**
 * Handles an interruption: leaves unfinished simulations running, or deletes them if the user chooses to.
 *
 * @param isCtrlC whether Ctrl-C was pressed, which means that there is a user to prompt
 */
async function handleInterruption(
  submitted: readonly Submitted[],
  ended: readonly EndedSimulation[],
  cluster: KubeClient,
  namespace: string,
  isCtrlC: boolean,
): Promise<void> {
  const names = submitted
    .map(({ name }) => name)
    .filter((name) => !ended.some((e) => e.name === name));
  if (names.length === 0) {
    console.error(
      submitted.length === 0
        ? 'gossip: interrupted'
        : 'gossip: interrupted; run the same command again to download the results',
    );
    return;
  }
  const [verb, object] = names.length > 1 ? ['continue', 'them'] : ['continues', 'it'];
  const question = `gossip: leave ${names.join(', ')} running in the cluster?`;
  if (!isCtrlC || (await confirmLeaveRunning(question))) {
    console.error(
      `gossip: ${names.join(', ')} ${verb} in the namespace ${namespace}: run the same command again to follow ${object} and download the results, or delete ${object} with ${deleteCommand(cluster, namespace, 'simulation', ...names)}`,
    );
    return;
  }
  for (const name of names) {
    const { uid } = submitted.find((simulation) => simulation.name === name)!;
    await cluster.delete(SIMULATION, { name, namespace, uid });
  }
  console.error(
    `gossip: deleted ${names.join(', ')}; graphs and stored results remain in the cluster`,
  );
}
