/**
 * For tests of verdicts and wording: simulates a request once, keeps its rows in memory, and asks the analysis about them.
 * Tests of exit codes, flags, --check and stored results need `gossip()` instead.
 */
import { Command } from 'commander';
import { buildCompletedSamples } from '../../../analysis/compare/index.ts';
import { memoryStorage } from '../../../analysis/results/storage.fixture.ts';
import { type CompletedSimulation, createMeasurer } from '../../../simulator/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { simulateRows } from '../../../simulator/run/run.ts';
import { captureOutput } from '../command.fixture.ts';
import { type RunFlags, runOptions } from '../flags/run-flags.ts';
import { answerSettings, printAnswer } from '../run/answer.ts';
import { planFromFlags } from '../run/plan-from-flags.ts';
import { notice } from '../terminal/print.ts';
import { COMPARISON_FORMATS, formatComparison } from './print.ts';
import { answerQuestion, checkAnswerable, QUESTION_FLAGS, questionOptions } from './question.ts';

/** The flags that do not change the runs. */
const ANSWER_FLAGS = [...QUESTION_FLAGS, 'format', 'explain'];

const parser = runOptions(
  questionOptions(new Command().argument('[paths...]')),
  COMPARISON_FORMATS,
).exitOverride();

const kept = new Map<string, { simulations: CompletedSimulation[]; notices: string }>();

/**
 * Returns the comparison of the runs that the flags of `gossip compare` describe, and its text. The seed is 1 by default.
 *
 * @param paths further arguments, which may contain spaces
 */
export async function compareRows(line: string, ...paths: string[]) {
  const { flags, plans, simulations } = await findRows(line, paths);
  checkAnswerable(plans, flags);
  const { baseline } = answerSettings(plans, flags);
  const samples = simulations.flatMap(buildCompletedSamples);
  const comparison = await answerQuestion(samples, { ...flags, baseline }, []);
  const { stdout: text } = await captureOutput(async () =>
    process.stdout.write(
      await formatComparison(comparison, flags.format, spellFlag, undefined, flags.explain),
    ),
  );
  return { comparison, text };
}

/** Returns the answer of `gossip run` to these flags, and the notices of its simulations. */
export async function summarizeRows(line: string, ...paths: string[]) {
  const { flags, plans, simulations, notices } = await findRows(line, paths);
  const settings = answerSettings(plans, flags);
  const print = () => printAnswer(simulations, settings, memoryStorage().storage);
  const { stdout: text } = await captureOutput(print);
  return { text, notices };
}

/** Parses the flags, and simulates their runs unless an earlier call has. */
async function findRows(line: string, paths: readonly string[]) {
  const words = `--seed 1 --jobs 1 ${line}`.trim().split(/ +/);
  const flags = parser.parse([...words, ...paths], { from: 'user' }).opts<RunFlags>();
  const { args } = parser;
  const key = JSON.stringify([
    args,
    Object.entries(flags).filter(([name]) => !ANSWER_FLAGS.includes(name)),
  ]);
  if (!kept.has(key)) kept.set(key, await simulate(args, flags));
  const { simulations, notices } = kept.get(key)!;
  return { flags, plans: simulations.map(({ plan }) => plan), simulations, notices };
}

async function simulate(paths: readonly string[], flags: RunFlags) {
  const measurer = createMeasurer({ jobs: 1, exact: false, sample: null, notice });
  const simulations: CompletedSimulation[] = [];
  const { stderr: notices } = await captureOutput(async () => {
    for (const { plan } of await planFromFlags(paths, flags)) {
      plan.warnings.forEach(notice);
      const repetitions = { first: 1, end: plan.spec.repetitions + 1 };
      simulations.push(...(await simulateRows([plan], repetitions, { measurer, jobs: 1, notice })));
    }
  });
  return { simulations, notices };
}
