import { join } from 'node:path';
import { inputError, shellWord } from '../../../base/errors/index.ts';
import type { ProcessSettings } from '../../../cluster/index.ts';
import { onProcesses, refuseOnProcesses } from '../../../cluster/processes/on-processes.ts';
import { refuseTooLarge } from '../../../simulation/estimate/views.ts';
import { countRuns, createMeasurer, runSimulations } from '../../../simulation/index.ts';
import { gexfBytes } from '../../../simulation/pictures/limits.ts';
import {
  describeOutdated,
  historyOf,
  type Manifest,
  type SimulationPlan,
  sampleOf,
  timestamp,
} from '../../../simulation/plan/index.ts';
import { manifestKey, openStorageToWrite } from '../../../simulation/storage/index.ts';
import { DEFAULT_RESULTS } from '../flags/flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { type WatchedRuns, watchRuns } from '../terminal/progress.ts';
import { answerSettings, printAnswer, printResults } from './answer.ts';
import { askedFor } from './asked.ts';
import { openCountdown } from './live.ts';
import { type Asked, isNewMeasurement, resumePlans } from './resume.ts';

/** Returns the settings for the host processes that run these plans, or null to run them in memory. */
export type ProcessesOf = (
  plans: readonly SimulationPlan[],
  notice: (text: string) => void,
) => ProcessSettings | null;

/** The simulations to run, and how. */
export interface PlayRequest {
  readonly asked: readonly Asked[];
  /** The manifests of the simulations that are being repeated. Empty for new simulations. */
  readonly manifests: readonly Manifest[];
  readonly processesOf: ProcessesOf;
  readonly print: typeof printAnswer;
  /** The timestamp for the manifests of new simulations, as YYYY-MM-DD-HH-MM-SS. Default: now. */
  readonly timestamp?: string;
  /** A sentence that tells the user how to continue after an interruption. The default suggests --seed or --resume. */
  readonly goingOn?: string;
}

/**
 * Runs the simulations that the flags of `gossip run` or `gossip runner` define, prints the results, and returns the
 * exit code.
 *
 * @param print prints the results; defaults to the output of `gossip run`
 * @param check validates the plans of new simulations before any run starts, and throws if `print` could not handle
 * their results
 */
export async function play(
  paths: readonly string[],
  flags: RunFlags,
  processesOf: ProcessesOf,
  print: typeof printAnswer = printAnswer,
  check: (plans: readonly SimulationPlan[]) => void = () => {},
): Promise<number> {
  if (flags.from !== undefined && flags.resume)
    throw inputError('--resume cannot be combined with --from, which already resumes');
  if (flags.from === undefined) {
    const asked = await askedFor(paths, flags);
    check(asked.map(({ plan }) => plan));
    return playAsked({ asked, manifests: [], processesOf, print }, flags);
  }
  const { measurementFrom, repetitionOf } = await import('./from-manifest.ts');
  const repeated = await repetitionOf(flags.from, paths, flags);
  const { plan, results, isNew } = repeated.plan.spec.live
    ? await measurementFrom(flags.from, repeated.plan, flags.results)
    : { ...repeated, results: flags.results, isNew: false };
  const request = { asked: [{ plan, drawn: false }], manifests: [repeated.manifest] };
  const goingOn = isNew ? undefined : SAME_COMMAND;
  return playAsked({ ...request, processesOf, print, goingOn }, { ...flags, results });
}

/** Runs planned simulations, prints the results, and returns the exit code. */
export async function playAsked(
  { asked, manifests, processesOf, print, ...playing }: PlayRequest,
  flags: RunFlags,
): Promise<number> {
  const isRepeated = manifests.length > 0;
  const answer = answerSettings(
    asked.map(({ plan }) => plan),
    flags,
  );
  const results = flags.results ?? DEFAULT_RESULTS;
  const sample = isRepeated
    ? (manifests.map(sampleOf).find((one) => one !== null) ?? null)
    : (flags.sample ?? null);
  let plans = asked.map(({ plan }) => plan);
  refuseTooLarge(plans);

  async function playAll({ signal, step, move, end, ...runs }: WatchedRuns): Promise<void> {
    let found = 0;
    const said = new Set<string>();
    const notice = (text: string) => {
      if (!said.has(text)) runs.notice(text);
      said.add(text);
    };
    for (const { warnings } of plans) warnings.forEach(notice);
    warnOfSize(plans, flags, notice);
    const processes = processesOf(plans, notice);
    if (processes !== null) refuseOnProcesses(plans, processes);
    const storage = await openStorageToWrite(results, process.env, { notice, signal });
    if (flags.resume) plans = await resumePlans(asked, storage, notice);
    const countdown = await openCountdown(plans, storage);
    if (countdown.sentence !== null) notice(countdown.sentence);
    const onProgress = (share: number) => move(share, countdown.left(share));
    onProgress(0);
    const exact = flags.exact === true || isRepeated;
    const measurer = createMeasurer({ jobs: flags.jobs, exact, sample, signal, notice });
    if (flags.overlay !== undefined) {
      const { writeOverlay } = await import('./overlay.ts');
      await writeOverlay(flags.overlay, plans, { measurer, notice, signal });
    }
    if (flags.trace !== undefined) {
      const { traceFirstRun } = await import('./trace.ts');
      await traceFirstRun(flags.trace, plans, { measurer, notice, signal });
    }
    const simulations = await runSimulations(plans, {
      storage,
      measurer,
      onProgress,
      jobs: flags.jobs,
      processes: processes && onProcesses(processes),
      history: manifests[0]?.history ?? flags.history ?? null,
      sample,
      timestamp: playing.timestamp ?? timestamp(new Date()),
      manifests,
      signal,
      notice,
      onRun(_, played) {
        step();
        if (played) countdown.step();
        else found++;
        if (countdown.sentence !== null) onProgress(0);
      },
    });
    end();
    for (const text of simulations.flatMap(({ manifest }) => describeOutdated(manifest) ?? []))
      notice(text);
    if (found > 0)
      console.error(
        `gossip: skipped ${found} of ${countRuns(plans)} runs, which were already finished`,
      );
    await print(simulations, answer, storage, signal);
    printResults(storage, plans);
  }

  return watchRuns(
    countRuns(plans),
    results,
    playAll,
    (finished) =>
      `. ${playing.goingOn ?? (asked.some(isNewMeasurement) ? goingOnLive(plans, finished, flags) : goingOn(plans, flags))}`,
  );
}

const SAME_COMMAND = 'To continue, run the same command again.';

/**
 * Returns a sentence that explains how to complete an interrupted measurement. If no run has finished yet, it does not
 * suggest --resume, which would find an earlier measurement.
 */
function goingOnLive(
  [{ folder }]: readonly SimulationPlan[],
  finished: number,
  { resume, from, results = DEFAULT_RESULTS }: RunFlags,
): string {
  if (resume) return SAME_COMMAND;
  if (finished === 0) return 'To start the measurement, run the same command again.';
  if (from === undefined)
    return 'To continue, run the same command with --resume; without it, a new measurement begins.';
  if (results.startsWith('s3://'))
    return 'To continue, run the command that created the manifest, with this --results and --resume.';
  return `To continue, run the same command with --from ${shellWord(join(results, manifestKey(folder)))}`;
}

/** Returns a sentence that explains how to execute the missing runs. */
function goingOn(plans: readonly SimulationPlan[], { seed }: RunFlags): string {
  if (Array.isArray(seed)) return SAME_COMMAND;
  const seeds = new Set(plans.map(({ seed }) => seed));
  if (seeds.size === 1) return `To continue, run the same command with --seed ${plans[0].seed}.`;
  return 'To continue, use gossip run --from MANIFEST.json with the same --results for each simulation.';
}

const LARGE_OUTPUT = 1e9;
/** Assumptions for estimating the size of histories: bytes per value, and rounds per run. */
const BYTES_A_VALUE = 17;
const ROUNDS_A_RUN = 30;

/** Prints the estimated size of histories and GEXF files if it is large. */
function warnOfSize(
  plans: readonly SimulationPlan[],
  flags: RunFlags,
  notice: (text: string) => void,
): void {
  let histories = 0;
  let gexf = 0;
  for (const plan of plans) {
    for (const { source } of plan.graphs) {
      const rounds = ROUNDS_A_RUN * plan.executions.length * plan.spec.repetitions;
      if (historyOf(plan, flags.history ?? null) === 'rounds')
        histories += source.graph.nodeCount * BYTES_A_VALUE * rounds;
      if (plan.spec.visualize) gexf += gexfBytes(source.graph) * rounds;
    }
  }
  const say = (what: string, bytes: number, less: string) => {
    if (bytes < LARGE_OUTPUT) return;
    notice(
      `the ${what} will take about ${(bytes / 1e9).toFixed(1)} GB, assuming ${ROUNDS_A_RUN} rounds per run; ${less}`,
    );
  };
  say('histories', histories, 'use --history changes or none to store less');
  say('GEXF files', gexf, 'use --visualize false to write none');
}
