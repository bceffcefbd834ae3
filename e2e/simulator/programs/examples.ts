/** Builds the programs of examples/programs, and runs commands with them. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { NODE } from '../../../testing/result-files.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';

const TARGETS = {
  wasm: { flags: ['-tags', 'nacl'], env: { GOOS: 'wasip1', GOARCH: 'wasm' } },
  native: { flags: [], env: {} },
};

/** Builds an example in Go into a temporary folder, and returns the path of the module or executable. */
export function buildExample(name: string, target: keyof typeof TARGETS = 'wasm'): string {
  const { flags, env } = TARGETS[target];
  const file = join(temporaryFolder(), `${name}.${target}`);
  // Without the state of the repository in it, the module's hash depends only on the source and on Go's version.
  execFileSync('go', ['build', '-buildvcs=false', ...flags, '-o', file, '.'], {
    cwd: join('examples/programs', name),
    env: { ...process.env, ...env },
    stdio: 'inherit',
  });
  return file;
}

/** Builds an example in Rust into a temporary folder, and returns the path of the module. */
export function buildRustExample(name: string): string {
  const folder = temporaryFolder();
  const flags = '--quiet --locked --release --target wasm32-wasip1 --target-dir'.split(' ');
  execFileSync('cargo', ['build', ...flags, folder], {
    cwd: join('examples/programs', name),
    stdio: 'inherit',
  });
  return join(folder, 'wasm32-wasip1/release', `${name}.wasm`);
}

/** Runs a command of Gossip and returns its stdout. Throws if it fails. */
export function gossip(words: readonly string[], [program, ...start] = NODE): string {
  return execFileSync(program, [...start, ...words], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}
