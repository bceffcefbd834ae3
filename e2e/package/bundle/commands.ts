// node e2e/package/bundle/commands.ts PROGRAM [--names]: prints the help of each command of the program in a folder, or only
// the names of commands that do something.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Command } from 'commander';
import { COMMANDS } from '../../../src/apps/cli/main.ts';

const [program, flag] = process.argv.slice(2);
for (const load of Object.values(COMMANDS))
  print(
    (await load())(() => {}),
    [],
  );

function print(command: Command, parents: readonly string[]): void {
  const path = [...parents, command.name()];
  if (flag !== '--names') {
    const args = [join(program, 'bin/gossip.js'), ...path, '--help'];
    console.log(`== ${path.join(' ')}\n${execFileSync(process.execPath, args)}`);
  } else if (command.commands.length === 0) console.log(path.join(' '));
  for (const child of command.commands) print(child, path);
}
