import type { Sample } from '../../../../../analysis/compare/data/samples.ts';
import { analyzeLineup } from './findings.ts';
import type { Lineup } from './questions.ts';
import { runTimedRequest } from './run-timed.ts';

/** Runs a lineup as its workers do, and returns the runs and the findings. */
export async function runLineup(lineup: Lineup, repetitions = lineup.sides[0].options.repetitions) {
  const samples: Sample[] = [];
  for (const { options } of lineup.sides) {
    const request = { options: { ...options, repetitions } };
    samples.push((await runTimedRequest(request, () => {})) as Sample);
  }
  return { samples, ...analyzeLineup({ lineup, samples }) };
}
