/** The output of `gossip run` and `gossip compare` for live runs. */

import { buildCompletedSamples } from '../../../analysis/compare/index.ts';
import {
  type LiveSample,
  type LiveSummary,
  latencyTable,
  lateSentences,
  liveAnswer,
  liveSummary,
  withPredictions,
} from '../../../analysis/live/index.ts';
import type { CompletedSimulation } from '../../../simulator/index.ts';
import type { Storage } from '../../../storage/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { toOutput } from '../output/kinds.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { spellForCommand } from '../program/running-command.ts';
import { notice } from '../terminal/print.ts';

/**
 * Simulates a prediction for each live run, and writes the measured latencies if --save-latency is given. Returns the
 * additional output that `gossip run` prints about live runs.
 */
export async function predictLive(
  storage: Storage,
  simulations: readonly CompletedSimulation[],
  { format, jobs, saveLatency }: Pick<RunFlags, 'format' | 'jobs' | 'saveLatency'>,
  signal?: AbortSignal,
) {
  const samples: LiveSample[] = [];
  for (const { plan, manifest, rows } of simulations.filter(
    (simulation) => simulation.plan.spec.live,
  )) {
    const measured = { folder: plan.folder, manifest, rows, plan: format === 'csv' ? null : plan };
    const runs = await withPredictions(storage, measured, { jobs, signal, notice });
    samples.push(...buildCompletedSamples({ plan, manifest, rows: runs }));
  }
  const summary = liveSummary(samples);
  await writeLatency(saveLatency, samples);
  if (format !== 'table') noticeLate(summary);
  return {
    json: liveJson(summary),
    answers: samples.length > 0 ? [liveAnswer(summary, spellForCommand)] : [],
  };
}

/** Returns the `live` field of the JSON output, or false if there are no live runs. */
export function liveJson({ parts }: LiveSummary) {
  return parts.length > 0 && { live: parts.map(({ row }) => row) };
}

/**
 * Prints a warning about late runs (live runs in which a host fell behind its clock) to standard error. Used with
 * machine-readable output formats.
 */
export function noticeLate(summary: LiveSummary): void {
  const sentences = lateSentences(summary);
  if (sentences.length > 0) notice(sentences.join('\n'));
}

/** Writes the measured latencies to the file that --save-latency names. Does nothing if the flag was not given. */
export async function writeLatency(
  file: string | undefined,
  samples: readonly LiveSample[],
): Promise<void> {
  if (file === undefined || samples.length === 0) return;
  const content = latencyTable(samples, notice);
  await writeOutputs([{ ...toOutput('saveLatency', file), content }]);
  console.error(`Latencies: ${file}`);
}
