import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { resolveProgramFile } from '../../../base/runtime/index.ts';
import { shellWord } from '../../../base/text/index.ts';

/** Returns the command line of this process with further flags, for the user to paste in the same folder. */
export function formatRepeatCommand(...flags: readonly string[]): string {
  // At the end, the flags could follow "--", and be taken for paths.
  const args = process.argv.slice(2).toSpliced(1, 0, ...flags);
  return [...listProgramWords(), ...args].map(shellWord).join(' ');
}

function listProgramWords(): string[] {
  const program = relative('.', fileURLToPath(resolveProgramFile('bin/gossip.js')));
  if ('Deno' in globalThis) return ['deno', 'run', '-A', program];
  // npx and npm's scripts find the link on a PATH that the user's shell does not have.
  const isOnPath = basename(process.argv[1]) === 'gossip' && !process.env.npm_lifecycle_event;
  return isOnPath ? ['gossip'] : ['node', program];
}
