import type { Sample } from '../../../../../analysis/compare/samples.ts';
import { analyzeTrial } from './findings.ts';
import type { Trial } from './questions.ts';
import { runTimedRequest } from './run-timed.ts';

/** Runs a trial as its workers do, and returns the runs and the findings. */
export async function runTrial(trial: Trial, repetitions = trial.sides[0].options.repetitions) {
  const samples: Sample[] = [];
  for (const { options } of trial.sides) {
    const request = { options: { ...options, repetitions } };
    samples.push((await runTimedRequest(request, () => {})) as Sample);
  }
  return { samples, ...analyzeTrial({ trial, samples }) };
}
