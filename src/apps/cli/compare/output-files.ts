import { existsSync } from 'node:fs';
import { basename, extname, isAbsolute, join, relative } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { MARK_LINES } from '../../../analysis/answer/mark.ts';
import { type Comparison, splitByKind } from '../../../analysis/compare/index.ts';
import type { LiveSummary } from '../../../analysis/live/index.ts';
import { inputError, msg, type Spelling, setting } from '../../../base/errors/index.ts';
import type { CompletedSimulation } from '../../../simulator/index.ts';
import { OUTPUT_TABLE } from '../../../simulator/studies/spec.ts';
import type { Storage } from '../../../storage/index.ts';
import type { CodeFlags } from '../flags/code-folders.ts';
import { openCustomCode } from '../flags/named-code.ts';
import { checkOutputs, toOutput } from '../output/kinds.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { formatRunningCommand } from '../program/running-command.ts';
import { notice } from '../terminal/print.ts';
import { formatComparison } from './print.ts';

/** Names of the flags in OutputFileFlags. */
export const OUTPUT_FILE_FLAGS = ['report', 'figures', 'allFigures', 'table'] as const;

/** Adds the flags of all commands that write reports. */
export function addOutputFileOptions(command: Command): Command {
  return command
    .optionsGroup('Reports and papers:')
    .option('--report <file.html>', 'write an HTML report with figures, tables and methods')
    .option(
      '--figures <folder>',
      'write the main figures for a paper, as SVG and PDF, with their captions',
    )
    .option(
      '--all-figures',
      'with --figures: write all figures, in both one-column and two-column widths',
    )
    .option('--table <file>', 'write the tables for a paper, as .tex, .md or .csv', (file) => {
      if (OUTPUT_TABLE.test(file)) return file;
      throw new InvalidArgumentError('It must end in .tex, .md or .csv.');
    });
}

/** The flags that select the output files of a comparison. */
export interface OutputFileFlags {
  /** The path to write the HTML report to. */
  readonly report?: string;
  /** The folder to write the figures to. */
  readonly figures?: string;
  /** Whether to write all figures instead of only the main figures, each in both one-column and two-column width. */
  readonly allFigures?: boolean;
  /** The path to write the tables to. Its extension selects the format. */
  readonly table?: string;
}

/**
 * Checks, before any run starts, that the output files can be written. Call it after the inputs are read.
 *
 * @throws GossipError `input`
 */
export function checkOutputFiles({ report, figures, allFigures, table }: OutputFileFlags): void {
  if (allFigures && figures === undefined)
    throw inputError(
      msg`${setting('allFigures')} needs a folder: add ${setting({ figures: 'figures' })}`,
    );
  checkOutputs({ report, table });
  if (figures === undefined || !existsSync(figures)) return;
  // The names of the figures depend on the results.
  for (const name of ['captions.tex', 'captions.md'])
    checkOutputs({ figures: join(figures, name) });
}

/**
 * Writes the requested report, figures and tables for a comparison, using run data from `storages`.
 *
 * @param comparison null if all runs were late (a host fell behind its clock)
 * @param more extra arguments that are needed to reproduce the runs; the report appends them to the command line that
 * it shows
 */
export async function writeOutputFiles(
  comparison: Comparison | null,
  flags: OutputFileFlags & CodeFlags,
  storages: readonly Storage[],
  spell: Spelling,
  more: readonly string[] = [],
  live?: LiveSummary,
  signal = new AbortController().signal,
): Promise<void> {
  const { report, figures, allFigures = false, table } = flags;
  if (table !== undefined) {
    const format = ({ '.tex': 'latex', '.md': 'markdown', '.csv': 'csv' } as const)[
      extname(table)
    ]!;
    const mark = format === 'csv' ? '' : MARK_LINES[format];
    const content = mark + formatComparison(comparison, format, spell, live);
    await writeOutputs([{ ...toOutput('table', table), content }]);
    console.error(`Table: ${table}`);
  }
  if (report === undefined && figures === undefined) return;
  const { hasOverviews, readFigureData, renderFigures, reportText } = await import(
    '../../../analysis/report/index.ts'
  );
  // Only the figures of rankings and of timed runs need the progress curves and graph measures.
  const isNeeded = splitByKind(comparison).some((part) => part.isRanked || hasOverviews(part));
  const options = { strategies: openCustomCode(flags), paths: [], jobs: 1, signal, notice };
  const read =
    comparison !== null && (report !== undefined || allFigures || isNeeded)
      ? await readFigureData(comparison, storages, options)
      : { spreads: [], measures: [] };
  const figureData = { ...read, live };
  if (report !== undefined) {
    const command = formatRunningCommand(['gossip'], more, hideFolders);
    const content = await reportText(comparison, { ...figureData, command, spell });
    await writeOutputs([{ ...toOutput('report', report), content }]);
    console.error(`Report: ${report}`);
  }
  if (figures !== undefined) {
    const contents = await renderFigures(comparison, figureData, spell, allFigures);
    const files = [...contents].map(([name, content]) => ({
      ...toOutput('figures', join(figures, name)),
      content,
    }));
    await writeOutputs(files, figures);
    const hint = ` (${spell({ allFigures: true })} writes all figures, in two widths)`;
    console.error(`Figures: ${files.length} files in ${figures}${allFigures ? '' : hint}`);
  }
}

/** Reports are shared, so an absolute path in an argument becomes relative if it is in the current folder, or else a name. */
function hideFolders(argument: string): string {
  return argument.replace(/[^=,]+/g, (path) => {
    if (!isAbsolute(path)) return path;
    const inside = relative('', path) || '.';
    return inside.startsWith('..') || isAbsolute(inside) ? basename(path) : inside;
  });
}

/**
 * Returns the --seed arguments that reproduce these simulations, or an empty array if the command line already
 * determines the seed or the simulations have different seeds.
 */
export function seedArguments(
  simulations: readonly CompletedSimulation[],
  { seed, from }: { readonly seed?: unknown; readonly from?: string },
): string[] {
  const seeds = new Set(simulations.map(({ plan }) => plan.seed));
  return seed === undefined && from === undefined && seeds.size === 1
    ? ['--seed', `${[...seeds][0]}`]
    : [];
}
