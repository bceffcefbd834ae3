import { basename } from 'node:path';
import type { Command } from 'commander';
import { withDeadline } from '../../../analysis/compare/data/pooled.ts';
import { buildCompletedSamples, withoutLate } from '../../../analysis/compare/index.ts';
import { liveSummary } from '../../../analysis/live/index.ts';
import { SEARCHES_FOLDER } from '../../../analysis/results/searches.ts';
import { inputError } from '../../../base/errors/index.ts';
import { microseconds } from '../../../base/schema/units.ts';
import { shellWord } from '../../../base/text/index.ts';
import { SETTINGS } from '../../../simulator/model/settings.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { openStorage } from '../../../storage/index.ts';
import { DEFAULT_RESULTS, listFlag } from '../flags/flags.ts';
import { type RunFlags, runOptions } from '../flags/run-flags.ts';
import {
  COMPARISON_FLAGS,
  SIMULATION_FLAGS,
  SIMULATION_SECTIONS,
} from '../program/help/common-flags.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { spellForCommand } from '../program/running-command.ts';
import { runStoppable } from '../results/location.ts';
import { checkSaveLatency } from '../run/live.ts';
import { writeLatency } from '../run/live-answer.ts';
import { runFromFlags } from '../run/run-planned.ts';
import { notice } from '../terminal/print.ts';
import {
  addOutputFileOptions,
  checkOutputFiles,
  OUTPUT_FILE_FLAGS,
  type OutputFileFlags,
  seedArguments,
  writeOutputFiles,
} from './output-files.ts';
import { COMPARISON_FORMATS, type ComparisonFormat, printComparison } from './print.ts';
import {
  answerQuestion,
  checkAnswerable,
  checkExitCode,
  QUESTION_FLAGS,
  type QuestionFlags,
  questionOptions,
  toExitCode,
} from './question.ts';
import { readSamples, tryOpenResults } from './stored.ts';

interface CompareFlags extends Omit<RunFlags, 'format'>, QuestionFlags, OutputFileFlags {
  readonly format: ComparisonFormat;
  readonly simulation?: readonly string[];
  readonly graph?: readonly string[];
}

/**
 * The flags that can be used when comparing stored results. All other flags only apply when the command simulates new
 * runs.
 */
const STORED_RESULTS_FLAGS = [
  'algorithm',
  'baseline',
  'format',
  'graph',
  'simulation',
  'strategies',
  'protocols',
  'programs',
  'saveLatency',
  'force',
  'explain',
  'deadline',
  'exitCode',
  ...QUESTION_FLAGS,
  ...OUTPUT_FILE_FLAGS,
];

/**
 * Creates the command `gossip compare [RESULTS…|PATH…]`, which compares algorithms and settings, with confidence
 * intervals.
 */
export function compareCommand(done: (code: number) => void): Command {
  const command = new DocumentedCommand('compare')
    .description('analyze runs: rankings, trends, requirements and reports')
    .argument(
      '[where...]',
      'results to compare (folders or s3://bucket[/prefix]), or graphs, which are first simulated as with gossip run',
      [DEFAULT_RESULTS],
    )
    .option(
      '--simulation <a,b,…>',
      'compare only the stored simulations with these names',
      listFlag,
    )
    .option('--graph <a,b,…>', 'compare only the stored runs on these graphs', listFlag)
    .examples(
      'gossip compare results --baseline default',
      'gossip compare results --outcome rounds:p90 --by loss --figures figures',
      'gossip compare graph.txt --algorithm all --report report.html',
    )
    .shortHelp({
      flags: { ...SIMULATION_FLAGS, ...COMPARISON_FLAGS },
      sections: SIMULATION_SECTIONS,
    });
  return runOptions(addOutputFileOptions(questionOptions(command)), COMPARISON_FORMATS).action(
    (where: string[], flags: CompareFlags) =>
      runStoppable(done, async (signal) => {
        checkExitCode(flags);
        const given = command.options
          .map((option) => option.attributeName())
          .filter((flag) => command.getOptionValueSource(flag) === 'cli');
        if ((flags.nodes ?? flags.nodeTable) !== undefined && command.args.length === 0)
          return runAndCompare([], flags, given);
        const places = [];
        // The pattern results/* also matches the folder of searches.
        const locations = where.filter((path) => basename(path) !== SEARCHES_FOLDER);
        for (const location of locations) places.push(await tryOpenResults(location, signal));
        const results = places.filter((place) => place !== null);
        if (results.length === 0) return runAndCompare(where, flags, given);
        if (results.length < places.length) {
          throw inputError(
            `${locations[places.indexOf(null)]} contains no results, but the other arguments include stored results: pass either results or graphs, not both`,
          );
        }
        const wrong = given.find((flag) => !STORED_RESULTS_FLAGS.includes(flag));
        if (wrong !== undefined) {
          const { long } = command.options.find((option) => option.attributeName() === wrong)!;
          throw inputError(
            `${long} applies to new runs only, but ${where[0]} has stored results: remove the flag, or add it to the command that made them. To compare only some of the results, name their folders or use --simulation`,
          );
        }
        const deadline = parseStoredDeadline(flags);
        const { samples: stored, liveSamples, failed } = await readSamples(results, flags, signal);
        const samples = deadline === null ? stored : withDeadline(stored, deadline);
        checkOutputFiles(flags);
        checkSaveLatency(flags.saveLatency, liveSamples.length > 0);
        const live = liveSamples.length > 0 ? liveSummary(liveSamples, true) : undefined;
        const isAllLate = live !== undefined && samples.flatMap(withoutLate).length === 0;
        const storages = results.map(({ storage }) => storage);
        const comparison = isAllLate ? null : await answerQuestion(samples, flags, storages);
        printComparison(comparison, flags, spellForCommand, live);
        await writeOutputFiles(comparison, flags, storages, spellForCommand, [], live, signal);
        await writeLatency(flags.saveLatency, liveSamples);
        return failed === 0 ? toExitCode(comparison, flags) : 1;
      }),
  );
}

/** Returns the value of --deadline in milliseconds, or null. Throws GossipError `input` unless it is one duration. */
function parseStoredDeadline({ deadline }: CompareFlags): number | null {
  if (deadline === undefined) return null;
  const [text, ...others] = [deadline].flat();
  const { data, error } = SETTINGS.deadline.schema.safeParse(text);
  if (others.length > 0)
    throw inputError('--deadline: stored results take one deadline at a time: remove the others');
  if (error !== undefined) throw inputError(`--deadline: ${error.issues[0].message}`);
  return microseconds(data) / 1000;
}

function runAndCompare(
  paths: readonly string[],
  flags: CompareFlags,
  given: readonly string[],
): Promise<number> {
  if (paths[0] === DEFAULT_RESULTS) {
    throw inputError(
      `there are no results in ${DEFAULT_RESULTS}: pass a folder with results, or graphs to simulate`,
    );
  }
  const wrong = (['simulation', 'graph'] as const).find((flag) => given.includes(flag));
  if (wrong !== undefined)
    throw inputError(`--${wrong} requires stored results, but the arguments are graphs`);
  if (flags.withMeasures !== undefined)
    throw inputError(
      '--with-measures is not supported by gossip compare: use gossip run or gossip results',
    );
  return runFromFlags(
    paths,
    { ...flags, format: 'table' },
    (requests) =>
      requireInMemory(
        requests.map(({ plan }) => plan),
        flags,
      ),
    async (simulations, { baseline }) => {
      const storage = await openStorage(flags.results ?? DEFAULT_RESULTS, process.env, { notice });
      const samples = simulations.flatMap(buildCompletedSamples);
      const comparison = await answerQuestion(samples, { ...flags, baseline }, [storage]);
      printComparison(comparison, flags, spellForCommand);
      await writeOutputFiles(
        comparison,
        flags,
        [storage],
        spellForCommand,
        seedArguments(simulations, flags),
      );
      return toExitCode(comparison, flags);
    },
    (plans) => {
      checkOutputFiles(flags);
      checkAnswerable(plans, flags);
    },
  );
}

/** Throws if any plan asks for live runs. Live runs need hosts, which this command does not start. */
function requireInMemory(plans: readonly SimulationPlan[], flags: CompareFlags): null {
  const live = plans.find(({ spec }) => spec.live);
  if (live === undefined) return null;
  const results = shellWord(flags.results ?? DEFAULT_RESULTS);
  throw inputError(
    `${flags.live ? '--live' : `${live.name} is live and`} needs hosts, but gossip compare only simulates in memory: first measure with gossip run ${flags.live ? '--live ' : ''}--on processes, then compare the results with gossip compare ${results}`,
  );
}
