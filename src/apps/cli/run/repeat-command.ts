import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { resolveProgramFile } from '../../../base/runtime/index.ts';
import { shellWord } from '../../../base/text/index.ts';

/** Returns the lines that the user can paste to repeat the command of this process with further flags. */
export function formatRepeatCommands(flags: readonly string[]): string[] {
  // At the end, the flags could follow "--", and be taken for paths.
  const args = process.argv.slice(2).toSpliced(1, 0, ...flags);
  const command = [...listProgramWords(), ...args].map(shellWord).join(' ');
  // npm and Deno run a script in the folder of its package, wherever the user is.
  const folder = relative(process.env.INIT_CWD ?? '.', '.');
  return folder === '' ? [command] : [`cd ${shellWord(folder)}`, command];
}

function listProgramWords(): string[] {
  const program = relative('.', fileURLToPath(resolveProgramFile('bin/gossip.js')));
  if ('Deno' in globalThis) return ['deno', 'run', '-A', program];
  // npx and npm's scripts find the link on a PATH that the user's shell does not have.
  const isOnPath = basename(process.argv[1]) === 'gossip' && !process.env.npm_lifecycle_event;
  return isOnPath ? ['gossip'] : ['node', program];
}
