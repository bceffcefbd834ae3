import type { Command } from 'commander';
import {
  drawSample,
  findSimulations,
  finishedRuns,
  formatDifference,
  type ResultsLocation,
  repeatRuns,
  type StoredRun,
} from '../../../analysis/results/index.ts';
import { errorText, inputError, render, withoutRepeats } from '../../../base/errors/index.ts';
import { deriveKey, seedWords, sequence } from '../../../base/random/index.ts';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import { pickReading, type Reading } from '../../../graph/formats/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { formatContinueCommand } from '../../../simulator/manifests/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { summarizeReadGraphs } from '../../../simulator/plan/index.ts';
import {
  type CodeFlags,
  PROGRAMS_FLAG,
  PROTOCOLS_FLAG,
  STRATEGIES_FLAG,
} from '../flags/code-folders.ts';
import { integerFlag, seedFlag } from '../flags/flags.ts';
import { createJobsOption } from '../flags/jobs-flag.ts';
import { openCustomCode } from '../flags/named-code.ts';
import { readingOptions } from '../flags/reading-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import {
  type ChoiceFlags,
  choiceOptions,
  createNotFoundError,
  createProblemCounter,
  LOCATION_ARGUMENT,
  openLocation,
  runStoppable,
  toSimulationFilter,
} from '../results/location.ts';
import { notice, printRead } from '../terminal/print.ts';

interface VerifyFlags extends ChoiceFlags, CodeFlags, Reading {
  readonly sample: number;
  readonly seed?: number;
  readonly jobs: number;
}

/** Creates `gossip verify WHERE [PATH…]`, which repeats stored runs and reports differences. */
export function verifyCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('verify')
    .summary('check stored results by repeating a sample of their runs')
    .description(
      'repeat a random sample of stored runs and compare the results; for live runs, recompute the outcomes from their traces',
    )
    .examples('gossip verify results --sample 100')
    .argument('<where>', LOCATION_ARGUMENT)
    .argument('[path...]', 'files and folders with the graphs, if the results do not contain them');
  choiceOptions(command)
    .option('--sample <n>', 'number of runs to check', integerFlag(1, 1e6), 20)
    .option(
      '--seed <n>',
      'random seed for choosing which runs to check (default: random)',
      seedFlag,
    )
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option(...PROGRAMS_FLAG)
    .addOption(createJobsOption());
  return readingOptions(command).action((where: string, paths: string[], flags: VerifyFlags) =>
    runStoppable(done, async (signal) =>
      verify(await openLocation(where, signal), paths, flags, signal),
    ),
  );
}

async function verify(
  place: ResultsLocation,
  paths: readonly string[],
  flags: VerifyFlags,
  signal: AbortSignal,
): Promise<number> {
  const seed = flags.seed ?? crypto.getRandomValues(new Uint32Array(1))[0];
  const failed = createProblemCounter();
  const live = new Set<string>();
  const runs = findRepeatableRuns(place, flags, failed, live, signal);
  const sample = await drawSample(runs, flags.sample, sequence(deriveKey(seedWords(seed))));
  const { length } = sample.items;
  if (length === 0) {
    throw inputError(
      `there is no finished run to ${live.size > 0 ? 'check' : 'repeat'} in ${place.storage.describe()}`,
    );
  }
  const isLive = sample.items.map(({ folder }) => live.has(folder));
  const recomputed = isLive.filter(Boolean).length;
  if (flags.seed === undefined && length < sample.of) {
    const verb = recomputed > 0 ? 'checking' : 'repeating';
    notice(`${verb} ${length} of ${sample.of} runs, selected with --seed ${seed}`);
  }
  if (recomputed > 0) {
    notice(
      `live runs are not repeated: the outcomes of ${recomputed === 1 ? '1 live run are recomputed from its trace' : `${recomputed} live runs are recomputed from their traces`}`,
    );
  }
  let equal = 0;
  let index = 0;
  // Print each message only once, since many simulations may share a graph.
  const printLine = withoutRepeats((line) => printRead([line]));
  const options = {
    reading: pickReading(flags),
    onRead: (graphs: readonly GraphSource[]) => summarizeReadGraphs(graphs).forEach(printLine),
    paths,
    signal,
    jobs: flags.jobs,
    notice: withoutRepeats(notice),
    strategies: openCustomCode(flags),
  };
  for await (const difference of repeatRuns(place.storage, sample.items, options)) {
    const verb = isLive[index++] ? 'recomputed' : 'repeated';
    if (difference === null) equal++;
    else
      console.log(
        difference instanceof Error
          ? visibleLine(render(errorText(difference), spellFlag))
          : formatDifference(difference, verb),
      );
  }
  console.log(`${equal} of ${length} equal`);
  return equal === length && failed.count === 0 ? 0 : 1;
}

/** Yields the finished runs of simulations that have a manifest, and adds the folders of live simulations to `live`. */
async function* findRepeatableRuns(
  place: ResultsLocation,
  flags: ChoiceFlags,
  failed: ReturnType<typeof createProblemCounter>,
  live: Set<string>,
  signal: AbortSignal,
): AsyncGenerator<StoredRun> {
  const { storage } = place;
  let hasSimulation = false;
  let withoutManifest = 0;
  for await (const simulation of findSimulations(
    storage,
    await toSimulationFilter(place, flags),
    failed.add,
  )) {
    hasSimulation = true;
    if (simulation.manifest === null) {
      withoutManifest++;
      continue;
    }
    if (simulation.manifest.spec.live) live.add(simulation.folder);
    let found = 0;
    for await (const run of finishedRuns(storage, simulation)) {
      signal.throwIfAborted();
      found++;
      yield run;
    }
    if (found < simulation.finished) {
      const { folder, finished } = simulation;
      const advice = live.has(folder)
        ? 'restore these runs from their traces, or measure them again if they have no trace'
        : 'repeat these runs';
      failed.add(
        inputError(
          `${folder}: the simulation is complete, but the stored records of ${finished - found} of its ${finished} runs are missing; to ${advice}, run ${formatContinueCommand(storage, folder)}`,
        ),
      );
    }
  }
  if (!hasSimulation && failed.count === 0) throw createNotFoundError(place, flags);
  if (withoutManifest > 0) {
    notice(
      `${formatCount(withoutManifest, 'simulation')} cannot be repeated: without a manifest, the seed is unknown`,
    );
  }
}
