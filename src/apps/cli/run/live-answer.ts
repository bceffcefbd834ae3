/** What `gossip run` and `gossip compare` print and write of live runs. */
import { accessSync, constants, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { samplesPlayed } from '../../../analysis/compare/index.ts';
import {
  type LiveSample,
  type LiveSummary,
  latencyTable,
  lateSentences,
  liveCaption,
  liveTables,
  withPredictions,
} from '../../../analysis/live/index.ts';
import { inputError } from '../../../base/errors/index.ts';
import type { PlayedSimulation } from '../../../simulation/index.ts';
import { checkFolderOf, type Storage, writeWhole } from '../../../simulation/storage/index.ts';
import { notice } from '../terminal/print.ts';
import { fits, titledTable, wrap } from '../terminal/table.ts';

/** Returns the samples of the live ones among simulations, with their hosts, and with their predictions if wanted. */
export async function liveSamples(
  storage: Storage,
  simulations: readonly PlayedSimulation[],
  isPredicted: boolean,
  options: Parameters<typeof withPredictions>[2],
): Promise<LiveSample[]> {
  const samples: LiveSample[] = [];
  for (const { plan, manifest, rows } of simulations.filter((one) => one.plan.spec.live)) {
    const measured = { folder: plan.folder, manifest, rows, plan: isPredicted ? plan : null };
    const runs = await withPredictions(storage, measured, options);
    samples.push(...samplesPlayed({ plan, manifest, rows: runs }));
  }
  return samples;
}

/**
 * Formats live runs beside their predictions. Tables that are wider than `width` get their intervals on further lines.
 *
 * @param above the text that is printed first, whose sentences the caption does not repeat
 */
export function liveText(
  summary: LiveSummary,
  width = Number.POSITIVE_INFINITY,
  above = '',
): string {
  const lines = (texts: readonly string[]) => texts.map((text) => wrap(text, width)).join('\n');
  const tables = liveTables(summary).map((given) => {
    const table = { ...given, title: wrap(given.title, width) };
    const text = titledTable(table);
    if (fits(text, width)) return text;
    const [head, ...rows] = [table.head, ...table.rows].map((cells) =>
      cells.map((cell) => cell.replace(' (', '\n(')),
    );
    return titledTable({ ...table, head, rows });
  });
  return [...tables, lines(liveCaption(summary, above)), lines(lateSentences(summary))]
    .filter(Boolean)
    .join('\n\n');
}

/** Returns the field that JSON output has if there are live runs. */
export function liveJson({ parts }: LiveSummary) {
  return parts.length > 0 && { live: parts.map(({ row }) => row) };
}

/** Tells of late runs on standard error, for output that programs read. */
export function noticeLate(summary: LiveSummary): void {
  const sentences = lateSentences(summary);
  if (sentences.length > 0) notice(sentences.join('\n'));
}

/** Checks the file of --save-latency before any run. Throws GossipError `input`. */
export function checkSaveLatency(file: string | undefined, hasLiveRuns: boolean): void {
  if (file === undefined) return;
  if (!hasLiveRuns)
    throw inputError(
      '--save-latency requires live runs, which measure the latencies: use gossip run --live --on processes, or remove the flag',
    );
  checkFolderOf(file);
  try {
    accessSync(`${dirname(file)}/.`, constants.W_OK);
    if (!/(^|\/)$/.test(file) && !statSync(file, { throwIfNoEntry: false })?.isDirectory()) return;
  } catch (cause) {
    throw inputError(`--save-latency: cannot write in ${dirname(file)}: choose another folder`, {
      cause,
    });
  }
  throw inputError(`--save-latency: "${file}" names no file: use one such as latency.csv`);
}

/** Writes the file of --save-latency, if the flag is given. */
export async function writeLatency(
  file: string | undefined,
  samples: readonly LiveSample[],
): Promise<void> {
  if (file === undefined || samples.length === 0) return;
  const text = latencyTable(samples, notice);
  await writeWhole(file, (path) => writeFile(path, text));
  console.error(`Latencies: ${file}`);
}
