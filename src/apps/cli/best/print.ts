/** Prints the answer of `gossip best`, and the command that repeats its runs. */
import { headText, numericColumns, type Table } from '../../../analysis/answer/answer.ts';
import { wrap } from '../../../analysis/answer/format.ts';
import { createBestAnswer } from '../../../analysis/best/answer.ts';
import type { Search } from '../../../analysis/best/public.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import { readCodeVariables } from '../flags/code-folders.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { toSettings } from '../flags/setting-flags.ts';
import { plainTable } from '../terminal/table.ts';
import { formatRunCommand, formatWinnerCommands } from './command-lines.ts';

/** The length of the longest built-in name, with which the table still fits 100 columns. */
const NAME_WIDTH = 50;

/** Prints the answer as text or JSON. */
export function printBest(
  search: Search,
  completed: Parameters<typeof createBestAnswer>[1],
  paths: readonly string[],
  flags: RunFlags,
): void {
  const answer = createBestAnswer(search, completed, spellFlag);
  const { prefix } = readCodeVariables(flags);
  const given = { paths, conditions: toSettings(flags), flags, prefix };
  const commands = formatWinnerCommands(answer, completed, given);
  const { command, runsOnNodeServices, clusterCommand } = commands;
  if (flags.format === 'json') {
    const finalists = answer.finalists.map((row) => ({
      ...row,
      command: formatRunCommand(row, search.repetitions, given),
    }));
    const json = { ...answer, finalists, ...commands };
    console.log(JSON.stringify(json, null, 2));
    return;
  }
  const paragraph = (sentences: readonly string[]) =>
    sentences.flatMap((sentence) => wrap(sentence, process.stdout.columns ?? Infinity)).join('\n');
  const repeat = runsOnNodeServices
    ? 'Repeat it, or add --deployment node-services for real nodes, and --keep 10min to leave them up:'
    : 'Repeat it:';
  const notes = paragraph([...answer.notes.map(({ text }) => text), repeat]);
  console.log(
    [paragraph(answer.headline), layOut(answer.tables[0]), `${notes}\n  ${command}`].join('\n\n'),
  );
  if (clusterCommand !== undefined)
    console.log(`Time it on real nodes, with their own clocks:\n  ${clusterCommand}`);
}

/** Lays out the table. The flags of an algorithm continue below its name. */
function layOut(table: Table): string {
  const cells = table.rows.map(([{ lines }, ...others]) => {
    const name = [lines[0]];
    for (const flag of lines.slice(1)) {
      if (name.at(-1)!.length + flag.length < NAME_WIDTH) name[name.length - 1] += ` ${flag}`;
      else name.push(`  ${flag}`);
    }
    return [name.join('\n'), ...others.map(({ text }) => text)];
  });
  const aligns = numericColumns(table).map((isNumeric) => (isNumeric ? 'right' : 'left'));
  return plainTable(table.columns.map(headText), cells, aligns);
}
