// node e2e/bundle/commands.ts PROGRAM [--names]: prints the help of each command of the program in a folder, or only
// the names of commands that do something.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import type { COMMANDS } from '../../src/apps/cli/main.ts';

const main = resolve(process.argv[2], 'src/apps/cli/main.');
const program = (await import(existsSync(`${main}js`) ? `${main}js` : `${main}ts`)) as {
  COMMANDS: typeof COMMANDS;
};
for (const load of Object.values(program.COMMANDS))
  tell(
    (await load())(() => {}),
    '',
  );

function tell(command: Command, parents: string): void {
  const name = `${parents}${command.name()}`;
  if (process.argv[3] !== '--names') console.log(`== ${name}\n${command.helpInformation()}`);
  else if (command.commands.length === 0) console.log(name);
  for (const child of command.commands) tell(child, `${name} `);
}
