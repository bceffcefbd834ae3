import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { csvField } from '../../../src/simulator/results/csv-field.ts';

/** A row of a CSV file, by the names of its columns. */
export type Row = Record<string, string>;

/** A part of the page, and a line for each number in it that misses its tolerance. */
export interface Section {
  readonly text: string;
  readonly misses: readonly string[];
  /** The CSV file of single cases that the text links to. */
  readonly csv?: { readonly file: string; readonly text: string };
}

/** Returns the CSV file of a section. All rows must have the same columns in the same order. */
export function casesCsv(name: string, rows: readonly Row[]): Section['csv'] {
  const records = [Object.keys(rows[0]), ...rows.map((row) => Object.values(row))];
  const text = records.map((fields) => `${fields.map(csvField).join(',')}\n`).join('');
  return { file: `e2e/simulator/real-libraries/comparison/${name}.csv`, text };
}

/** Runs `gossip run` with these flags and the seed 1. Returns a function for the mean of a column over the runs. */
export function simulate(
  flags: Record<string, unknown>,
  ...files: string[]
): (column: string) => number {
  const runs = simulateRuns(flags, ...files);
  return (column) => runs.reduce((sum, run) => sum + Number(run[column]), 0) / runs.length;
}

/** Like `simulate`, but returns the rows of runs.csv. */
export function simulateRuns(flags: Record<string, unknown>, ...files: string[]): Row[] {
  const results = mkdtempSync(join(tmpdir(), 'gossip-real-libraries-'));
  const words = Object.entries({ ...flags, seed: 1, format: 'csv', results }).flatMap(
    ([flag, values]) => [values ?? []].flat().flatMap((value) => [`--${flag}`, String(value)]),
  );
  try {
    const command = ['bin/gossip.js', 'run', ...files, ...words];
    return rowsOf(execFileSync(process.execPath, command, { encoding: 'utf8', stdio: 'pipe' }));
  } finally {
    rmSync(results, { recursive: true });
  }
}

/** Returns the rows of a CSV text by the names in its first line. A quoted cell keeps its quotes. */
export function rowsOf(csv: string): Row[] {
  const [head, ...lines] = csv
    .trim()
    .split('\n')
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  return lines.map((cells) => Object.fromEntries(head.map((name, index) => [name, cells[index]])));
}

/** Returns a number with this many decimals, and commas between thousands. */
export const shown = (value: number, decimals = 0): string =>
  value.toLocaleString('en-US', {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });

/** Like `shown`, but without commas, for CSV files. */
export const plain = (value: number, decimals = 0): string =>
  shown(value, decimals).replaceAll(',', '');

/** Returns a share as a percentage, with one decimal below 10 %. */
export const percent = (share: number): string =>
  `${shown(100 * share, share < 0.1 && share > 0 ? 1 : 0)} %`;

/** Returns the quantile of some numbers by the nearest rank, like the outcomes. The library's `quantile` interpolates. */
export const nearestRank = (values: readonly number[], share: number): number =>
  Float64Array.from(values).sort()[Math.ceil(share * values.length) - 1];

/** Returns a table in Markdown. */
export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [
    `| ${head.join(' | ')} |`,
    `|${'---|'.repeat(head.length)}`,
    ...rows.map((row) => `| ${row.join(' | ')} |`),
  ].join('\n');
