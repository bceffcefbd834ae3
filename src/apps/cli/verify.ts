import { availableParallelism } from 'node:os';
import { Command } from 'commander';
import {
  type Difference,
  drawSample,
  findSimulations,
  finishedRuns,
  playAgain,
  type ResultsLocation,
  type StoredRun,
} from '../../analysis/results/index.ts';
import { inputError } from '../../base/errors/index.ts';
import { deriveKey, seedWords, sequence } from '../../base/random/index.ts';
import { pickReading, type Reading } from '../../graph/formats/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { readLines } from '../../simulation/plan/index.ts';
import { type CodeFlags, PROTOCOLS_FLAG, STRATEGIES_FLAG } from './flags/code-folders.ts';
import { formatExamples, integerFlag } from './flags/flags.ts';
import { openNamedCode } from './flags/named-code.ts';
import { readingOptions } from './flags/reading-flags.ts';
import {
  type ChoiceFlags,
  choiceOptions,
  createNotFoundError,
  createProblemCounter,
  filterOf,
  LOCATION_ARGUMENT,
  openLocation,
  runStoppable,
} from './results/location.ts';
import { notice, printRead } from './terminal/print.ts';

interface VerifyFlags extends ChoiceFlags, CodeFlags, Reading {
  readonly sample: number;
  readonly seed?: number;
  readonly jobs: number;
}

/** Creates `gossip verify WHERE [PATH…]`, which repeats stored runs and reports differences. */
export function verifyCommand(done: (code: number) => void): Command {
  const command = new Command('verify')
    .description('repeat a random sample of stored runs and compare the results')
    .argument('<where>', LOCATION_ARGUMENT)
    .argument('[path...]', 'files and folders with the graphs, if the results do not contain them');
  choiceOptions(command)
    .option('--sample <n>', 'number of runs to repeat', integerFlag(1, 1e6), 20)
    .option(
      '--seed <n>',
      'random seed that selects the runs (default: drawn)',
      integerFlag(0, Number.MAX_SAFE_INTEGER),
    )
    .option(...STRATEGIES_FLAG)
    .option(...PROTOCOLS_FLAG)
    .option('--jobs <n>', 'number of worker threads', integerFlag(1, 1024), availableParallelism());
  return readingOptions(command)
    .addHelpText('after', formatExamples('gossip verify results --sample 100'))
    .action((where: string, paths: string[], flags: VerifyFlags) =>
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
  const runs = repeatable(place, flags, failed, signal);
  const sample = await drawSample(runs, flags.sample, sequence(deriveKey(seedWords(seed))));
  const { length } = sample.items;
  if (length === 0) {
    throw inputError(`there is no finished run to repeat in ${place.storage.describe()}`);
  }
  if (flags.seed === undefined && length < sample.of) {
    notice(`repeating ${length} of ${sample.of} runs, selected with --seed ${seed}`);
  }
  let equal = 0;
  // Many simulations may have the same graph.
  const said = new Set<string>();
  const isNew = (line: string) => said.size < said.add(line).size;
  const options = {
    reading: pickReading(flags),
    onRead: (graphs: readonly GraphSource[]) => printRead(readLines(graphs).filter(isNew)),
    ...{ paths, signal, jobs: flags.jobs },
    notice: (text: string) => void (isNew(text) && notice(text)),
    strategies: openNamedCode(flags),
  };
  for await (const difference of playAgain(place.storage, sample.items, options)) {
    if (difference === null) equal++;
    else console.log(shown(difference));
  }
  console.log(`${equal} of ${length} equal`);
  return equal === length && failed.count === 0 ? 0 : 1;
}

/** Finds the finished runs of simulations with a manifest. */
async function* repeatable(
  place: ResultsLocation,
  flags: ChoiceFlags,
  failed: ReturnType<typeof createProblemCounter>,
  signal: AbortSignal,
): AsyncGenerator<StoredRun> {
  const { storage } = place;
  let there = false;
  let without = 0;
  for await (const simulation of findSimulations(storage, filterOf(place, flags), failed.add)) {
    there = true;
    if (simulation.manifest === null) {
      without++;
      continue;
    }
    let found = 0;
    for await (const run of finishedRuns(storage, simulation)) {
      signal.throwIfAborted();
      found++;
      yield run;
    }
    if (found < simulation.finished) {
      const { folder, finished } = simulation;
      const advice = 'gossip run --resume repeats them';
      failed.add(
        inputError(
          `${folder}: ${finished - found} of ${finished} runs exist only in runs.csv; ${advice}`,
        ),
      );
    }
  }
  if (!there && failed.count === 0) throw createNotFoundError(place, flags);
  if (without > 0) {
    notice(
      `${without} ${without === 1 ? 'simulation' : 'simulations'} cannot be repeated: without a manifest, the seed is unknown`,
    );
  }
}

function shown({ key, where, stored, played }: Difference): string {
  return `${[key, where].filter((part) => part !== '').join(', ')}: stored ${stored}, played ${played}`;
}
