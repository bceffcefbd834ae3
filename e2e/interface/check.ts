// node e2e/interface/check.ts [--update]: compares the exports, commands, flags and routes of the program with public.txt,
// and its types with types.txt. Exits with 1 if they differ. --update first adds the new ones to the lists.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { COMMANDS } from '../../src/apps/cli/main.ts';
import { createProgram } from '../../src/apps/cli/program.ts';
import { listCommand } from './commands.ts';
import { listExports } from './exports.ts';
import { compareWithList, isShallow, readPromised, updateList } from './list.ts';
import { listRoutes } from './routes.ts';
import { listTypes } from './types.ts';

const PACKAGE = join(import.meta.dirname, '../..');
const NAMES = join(import.meta.dirname, 'public.txt');
const TYPES = join(import.meta.dirname, 'types.txt');

const { values } = parseArgs({ options: { update: { type: 'boolean' } } });

function check(title: string, offered: readonly string[], list: string): void {
  if (values.update) updateList(offered, list);
  const problems = compareWithList(offered, list);
  for (const problem of problems) console.error(problem);
  const verdict = problems.length === 0 ? 'as listed' : 'not as listed';
  console.log(`${title}: ${offered.length} entries, ${verdict}`);
  if (problems.length > 0) process.exitCode = 1;
}

const names = [
  ...listExports(PACKAGE),
  ...listCommand(await createProgram(COMMANDS, '', {}, () => {})),
  ...(await listRoutes()),
];
check('public interface', names, NAMES);
check('public types', listTypes(PACKAGE, readPromised(TYPES)), TYPES);
if (isShallow(NAMES))
  console.error('This clone is shallow, so older lists are not compared: git fetch --unshallow');
