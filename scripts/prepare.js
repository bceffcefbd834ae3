// npm runs this after `npm ci` and `npm install`, and before it packs a folder. In a checkout it does nothing. To install
// from a git URL, npm packs a temporary clone: there it replaces the clone with dist/, whose code imports the `dependencies`.
// Plain JavaScript, because it runs on any Node.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  unlinkSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

// Only the path tells: the variables that npm sets for a clone also reach the scripts of other folders.
if (/[\\/]_cacache[\\/]tmp[\\/]git-clone\w+$/.test(root)) {
  process.chdir(root);
  if (!process.features.typescript) {
    console.error(
      `Building gossip needs a Node that runs TypeScript (22.18 or newer); this is ${process.versions.node}.`,
    );
    process.exit(1);
  }
  if (!existsSync('node_modules')) repairGlobalInstall();
  node('build.ts', '--external');
  for (const name of readdirSync('.')) {
    if (name !== 'dist') rmSync(name, { recursive: true });
  }
  // The new package.json has no scripts, so npm does not build a second time.
  for (const name of readdirSync('dist')) renameSync(join('dist', name), name);
}

/**
 * npm passes `--global` on to the install in the clone. That one then installs no dependencies, and puts a link to the
 * clone in place of the empty folder that waits for the package. The link would be all that is left in the end.
 */
function repairGlobalInstall() {
  const { npm_config_global_prefix: prefix = '', npm_execpath: npm = '' } = process.env;
  const link = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'gossip');
  if (existsSync(link) && realpathSync(link) === root) {
    unlinkSync(link);
    mkdirSync(link);
  }
  const local = ['--global=false', '--location=project', `--prefix=${root}`];
  node(npm, 'ci', ...local, '--include=dev', '--ignore-scripts');
}

/**
 * Runs Node, and ends this process if it fails.
 *
 * @param {...string} args
 */
function node(...args) {
  const { status } = spawnSync(process.execPath, args, { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
