/** Adds files to the folder of built-in strategies, in a temporary copy of the checkout. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { resolveProgramFile } from '../../base/runtime/program-files.ts';
import { slow } from '../../base/slow.fixture.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import { BUILTIN_FOLDER } from './builtin-folder.ts';

const ROOT = fileURLToPath(resolveProgramFile(''));
const COPIED = ['bin', 'src', 'package.json', 'scripts/strategies.ts', 'examples/karate.yaml'];
const IS_DENO = 'Deno' in globalThis;
/** A strategy that learns, because hosts load only such strategies themselves. Its name is a reserved word. */
const ADDED = { 'new.ts': "export { default } from './community_label_propagation.ts';" };

const test = suite('the folder of built-in strategies');
let copy: string;

test.after.each(() => {
  if (copy) rmSync(copy, { recursive: true, force: true });
});

function copyCheckoutWith(files: Record<string, string>): void {
  copy = mkdtempSync(join(tmpdir(), 'gossip-checkout-'));
  for (const path of COPIED) cpSync(join(ROOT, path), join(copy, path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction');
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(copy, BUILTIN_FOLDER, name), text);
  }
}

/** Runs a script in the copy, on the same runtime as the tests. */
function start(args: string[], denoPermission = '-A') {
  const runtime = IS_DENO ? ['run', denoPermission] : [];
  const env = { ...process.env, GOSSIP_CACHE: '', NODE_DISABLE_COMPILE_CACHE: '1' };
  return spawnSync(process.execPath, [...runtime, ...args], { cwd: copy, env, encoding: 'utf8' });
}

function outputOf(args: string[], denoPermission?: string): string {
  const { status, stdout, stderr } = start(args, denoPermission);
  assert.is(status, 0, stderr);
  return stdout.trim();
}

function evaluate(code: string, denoPermission?: string): string {
  writeFileSync(join(copy, 'script.ts'), code);
  return outputOf(['script.ts'], denoPermission);
}

function run(algorithms: string, ...flags: string[]) {
  const results = mkdtempSync(join(copy, 'results-'));
  const command = ['bin/gossip.js', 'run', 'examples/karate.yaml', '--algorithm', algorithms];
  const settings = ['--seed', '1', '--repetitions', '3', '--format', 'json'];
  return JSON.parse(outputOf([...command, ...settings, '--results', results, ...flags]));
}

slow(test)('runs an added file at once, with the same id and results as once it is listed', () => {
  copyCheckoutWith(ADDED);
  const algorithms = 'new,community_label_propagation';
  const unlisted = run(algorithms);
  assert.is(unlisted.rows[0].messages, unlisted.rows[1].messages);
  const onHosts = run('new', '--on', 'processes', '--processes', '2');
  assert.is(onHosts.rows[0].messages, unlisted.rows[0].messages);

  const stale = start(['scripts/strategies.ts', '--check']);
  assert.is(stale.status, 1);
  assert.match(stale.stderr, 'is out of date: run npm run generate');
  outputOf(['scripts/strategies.ts']);
  outputOf(['scripts/strategies.ts', '--check']);
  assert.equal(run(algorithms), unlisted);
  const inLibrary = evaluate(`import { strategiesWith } from './src/apps/library/plugins.ts';
    console.log(strategiesWith({}).names().join());`).split(',');
  assert.ok(inLibrary.includes('new_memory'));
  assert.equal(
    inLibrary.filter((name) => !/^new(_memory|_complex_memory)?$/.test(name)),
    openStrategies().names(),
  );
});

slow(test)("ignores tests, runs only the file that is asked for, and prefers a user's file", () => {
  copyCheckoutWith({ ...ADDED, 'new.test.ts': 'no code', 'draft.ts': 'export default {};' });
  const found = evaluate(`import { mkdirSync, writeFileSync } from 'node:fs';
    import { openStrategies } from './src/simulator/plugins/index.ts';
    mkdirSync('mine');
    writeFileSync('mine/new.ts', '');
    const { load, isCustom } = openStrategies();
    console.log(JSON.stringify({
      isCustom: [isCustom('new'), openStrategies(['mine']).isCustom('new')],
      sha256: (await load('new')).sha256,
      error: await load('draft').catch((error) => error.message),
    }));`);
  const { error, ...others } = JSON.parse(found);
  assert.equal(others, { isCustom: [false, true], sha256: null });
  assert.match(error, /draft\.ts.*summary/);
});

(IS_DENO ? slow(test) : test.skip)('has the listed strategies if Deno may not read files', () => {
  copyCheckoutWith(ADDED);
  const code = `import { openStrategies } from './src/simulator/plugins/index.ts';
    const { load, names } = openStrategies();
    console.log((await load('default')).base, names().includes('new') ? 'found' : 'missing');`;
  assert.is(evaluate(code, '-E'), 'default missing');
});

test.run();
