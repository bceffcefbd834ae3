// The lifecycle scripts that pack this folder, for `npm pack` and for an install from git. A checkout's package.json
// exports TypeScript, which Node does not run in node_modules. So `prepack` builds dist/ and points package.json and the
// README at it, and `postpack` undoes that. Plain JavaScript, because it runs on any Node.
import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
/** The files that `prepack` rewrites. Package managers do not pack their backups, such as .README.md.orig. */
const REWRITTEN = ['package.json', 'README.md'];
// Unlike pnpm and Yarn, npm skips `prepack` for a git URL. It runs only `prepare`, as it does after `npm ci` in a checkout,
// and only the path tells the two apart: the variables that npm sets for a clone also reach the scripts of other folders.
const isNpmClone = /[\\/]_cacache[\\/]tmp[\\/]git-clone\w+$/.test(root);
const [, , event] = process.argv;

process.chdir(root);
if (event === 'postpack') for (const file of REWRITTEN) renameSync(`.${file}.orig`, file);
else if (event === 'prepack' || isNpmClone) prepack();

function prepack() {
  if (!process.features.typescript) {
    console.error(
      `Building gossip needs a Node that runs TypeScript (22.18 or newer); this is ${process.versions.node}.`,
    );
    process.exit(1);
  }
  const globalFolder = unlinkGlobalInstall();
  if (globalFolder !== null || !existsSync('node_modules')) installBuildTools();
  if (globalFolder === null) node('build.ts', '--external');
  else {
    // npm was unpacking the dependencies when the link replaced their folder, so they may be incomplete: bundle them.
    node('build.ts');
    restoreInstallScripts(globalFolder);
  }
  const built = JSON.parse(readFileSync('dist/package.json', 'utf8'), (_, value) =>
    typeof value === 'string' ? value.replace(/^\.\//, './dist/') : value,
  );
  // Without `prepare`, npm does not build a second time.
  const scripts = { postpack: 'node scripts/pack.js postpack' };
  for (const file of REWRITTEN) copyFileSync(file, `.${file}.orig`);
  const manifest = { ...built, files: ['bin', 'dist', 'proto'], scripts };
  writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
  const readme = readFileSync('dist/README.md', 'utf8');
  writeFileSync('README.md', readme.replace(/(\]\(|<img src=")(?!#|\w+:)/g, '$1dist/'));
}

/**
 * Works around a bug of npm, which passes `--global` on to the install in the clone. That install adds no dependencies
 * to the clone, and replaces the package's global folder with a link to the clone, which is deleted in the end.
 *
 * @returns {string | null} the global folder, which is now empty; null if this is not a global install
 */
function unlinkGlobalInstall() {
  const prefix = process.env.npm_config_global_prefix ?? '';
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', 'gossip');
  if (!existsSync(folder) || realpathSync(folder) !== root) return null;
  unlinkSync(folder);
  mkdirSync(folder);
  return folder;
}

/** Installs all packages into the clone, whatever the flags of the outer install are. */
function installBuildTools() {
  const local = ['--global=false', '--location=project', `--prefix=${root}`];
  node(process.env.npm_execpath ?? '', 'ci', ...local, '--include=dev', '--ignore-scripts');
}

/**
 * Copies the dependencies that have install scripts into the global folder, because npm fails if it cannot run them.
 *
 * @param {string} folder
 */
function restoreInstallScripts(folder) {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  for (const [path, { hasInstallScript, dev }] of Object.entries(packages)) {
    if (path !== '' && hasInstallScript && !dev)
      cpSync(path, join(folder, path), { recursive: true });
  }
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
