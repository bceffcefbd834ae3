// node e2e/interface/check.ts [--update]: compares the exports, commands, flags and routes of the program with public.txt,
// and exits with 1 if they differ. --update first adds the new ones to the list.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { COMMANDS } from '../../src/apps/cli/main.ts';
import { createProgram } from '../../src/apps/cli/program.ts';
import { listCommand } from './commands.ts';
import { listExports } from './exports.ts';
import { compareWithList, isShallow, updateList } from './list.ts';
import { listRoutes } from './routes.ts';

const LIST = join(import.meta.dirname, 'public.txt');

const { values } = parseArgs({ options: { update: { type: 'boolean' } } });
const offered = [
  ...listExports(join(import.meta.dirname, '../..')),
  ...listCommand(await createProgram(COMMANDS, '', {}, () => {})),
  ...(await listRoutes()),
];
if (values.update) updateList(offered, LIST);
const problems = compareWithList(offered, LIST);
for (const problem of problems) console.error(problem);
if (isShallow(LIST))
  console.error('This clone is shallow, so older lists are not compared: git fetch --unshallow');
console.log(
  `public interface: ${offered.length} entries, ${problems.length === 0 ? 'as listed' : 'not as listed'}`,
);
process.exitCode = problems.length === 0 ? 0 : 1;
