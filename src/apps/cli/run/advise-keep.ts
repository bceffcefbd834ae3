import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { resolveProgramFile } from '../../../base/runtime/index.ts';
import { shellWord } from '../../../base/text/index.ts';
import { formatRunningCommand } from '../program/running-command.ts';

/** Prints the running command with `--keep` and further flags, for the user to paste. */
export function adviseKeep(flags: readonly string[]): void {
  console.error('To watch and step the nodes in a browser, run this, and open the URL it prints:');
  // npm and Deno run a script in the folder of its package, wherever the user is.
  const folder = relative(process.env.INIT_CWD ?? '.', '.');
  if (folder !== '') console.error(`  cd ${shellWord(folder)}`);
  console.error(`  ${formatRunningCommand(listProgramWords(), ['--keep', '10min', ...flags])}`);
}

function listProgramWords(): string[] {
  const program = relative('.', fileURLToPath(resolveProgramFile('bin/gossip.js')));
  if ('Deno' in globalThis) return ['deno', 'run', '-A', program];
  // npx and npm's scripts find the link on a PATH that the user's shell does not have.
  const isOnPath = basename(process.argv[1]) === 'gossip' && !process.env.npm_lifecycle_event;
  return isOnPath ? ['gossip'] : ['node', program];
}
