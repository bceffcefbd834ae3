import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { ROWS, suitesFor } from './suites.ts';

const output = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' });
const files = output('git', 'ls-files', '-co', '--exclude-standard').trimEnd().split('\n');
const listed = [...output('bash', '.ci/run', '--list').matchAll(/^([a-z-]+) +(.+?) +\d+ /gm)];
const inGroup = (group) => listed.filter((row) => row[2].includes(group)).map((row) => row[1]);

/** Runs lines of a suite as .ci/run does. */
function run(...lines) {
  const script = ['. .ci/checks.sh', 'current=demo', 'begin_checks', ...lines, 'end_checks'];
  const { status, stdout } = spawnSync('bash', ['-c', script.join('\n')], { encoding: 'utf8' });
  return { status, stdout, last: stdout.trimEnd().split('\n').at(-1) };
}

test('a change calls for the suites of all rows that its files begin with', () => {
  assert.equal(suitesFor(['src/apps/web-ui/web/app.tsx']), ['page']);
  assert.equal(suitesFor(['docs/reference/library.md', 'Dockerfile']), [
    'compose',
    'docs',
    'kubernetes',
    'package',
  ]);
  assert.equal(suitesFor(['CHANGELOG.md']), []);
  assert.equal(suitesFor(['docs/guides/web-ui.md', 'package-lock.json']), ['all']);
});

test('every file has a row, and every row has a file', () => {
  assert.equal(
    files.filter((file) => !ROWS.some(({ prefix }) => file.startsWith(prefix))),
    [],
  );
  assert.equal(
    ROWS.filter(({ prefix }) => !files.some((file) => file.startsWith(prefix))),
    [],
  );
});

test('the rows name exactly the suites that the plain run leaves out', () => {
  const named = new Set(ROWS.flatMap(({ suites }) => suites));
  const others = inGroup('all').filter((suite) => !inGroup('plain').includes(suite));
  assert.equal([...named].sort(), ['all', ...others].sort());
});

test('a suite runs each test file of e2e/', () => {
  const lines = readFileSync('.ci/suites.sh', 'utf8').match(/^ +(on_node_and_deno|tests) .*/gm);
  const folders = lines.join(' ').match(/e2e\/\S+/g);
  const tests = files.filter((file) => /^e2e\/.*\.test\.ts$/.test(file));
  assert.equal(
    tests.filter((file) => !folders.some((folder) => file.startsWith(folder))),
    [],
  );
});

test('GitHub runs every suite but the one that needs the published runs', () => {
  const { jobs } = parse(readFileSync('.github/workflows/ci.yml', 'utf8'));
  const run = jobs.suites.strategy.matrix.suites.flatMap((suites) => suites.split(' '));
  assert.equal([...run, 'published'].sort(), [...inGroup('all'), 'smoke'].sort());
});

test("npm scripts need no POSIX shell, except the image's", () => {
  const { image: _, ...scripts } = JSON.parse(readFileSync('package.json', 'utf8')).scripts;
  const commands = Object.values(scripts).flatMap((script) => script.split(' && '));
  const portable = /^(node|npm|tsc|biome|knip|buf|vite|remark|echo|exit)( [^'$;`]*)?$/;
  assert.equal(
    commands.filter((command) => !portable.test(command)),
    [],
  );
});

test('an unknown suite is refused before anything runs', () => {
  const { status, stdout, stderr } = spawnSync('bash', ['.ci/run', 'lint', 'pgae'], {
    encoding: 'utf8',
  });
  assert.equal([status, stdout], [2, '']);
  assert.match(stderr, /There is no suite 'pgae'\. Name some of: unit lint .* page /);
});

test('commands, tests and lines are counted, and skipped ones are shown', () => {
  const { status, stdout, last } = run(
    'check one true',
    `tests two printf 'Total: 2\\nPassed: 2\\n'`,
    `lines three printf 'ok a\\nok b\\nskip  c: no data\\nok d\\n'`,
  );
  assert.equal([status, last], [0, '6 passed, 0 failed']);
  assert.match(stdout, /\nskipped: demo: c: no data\ntook /);
});

test('checks that need a cluster or public data are skipped only where those are absent', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'clone'));
  const lines = (kubeconfig) => [
    '. .ci/needs.sh',
    `cd ${folder}/clone; KUBECONFIG=${kubeconfig} GOSSIP_DATA=../data`,
    'if why=$(why_absent cluster); then skip pods "$why"; else check pods true; fi',
    'if why=$(why_absent data); then skip data "$why"; else check data true; fi',
  ];
  const absent = run(...lines(''));
  assert.equal([absent.status, absent.last], [0, '0 passed, 0 failed']);
  assert.match(
    absent.stdout,
    /skipped: demo: pods: needs a Kubernetes .*\nskipped: demo: data: .*GOSSIP_DATA.*\ntook /,
  );
  mkdirSync(join(folder, 'data'));
  const present = run(...lines('config'));
  assert.is(present.last, '2 passed, 0 failed');
  assert.not.match(present.stdout, 'skipped');
});

for (const [what, line, counted] of [
  ['a failed command', 'check it false', '0 passed, 1 failed'],
  ['a failed measurement', 'measure it false', '0 passed, 1 failed'],
  ['a hang', 'HANG=0.1 check it sleep 600', '0 passed, 1 failed'],
  ['failed tests', `tests it printf 'Total: 3\\nPassed: 1\\n'`, '1 passed, 2 failed'],
  ['tests without totals', 'tests it true', '0 passed, 1 failed'],
  ['a failed line', `lines it printf 'ok a\\nFAIL b\\n'`, '1 passed, 1 failed'],
  ['no lines', 'lines it true', '0 passed, 1 failed'],
  ['a crash after good lines', `lines it bash -c 'echo ok; exit 3'`, '1 passed, 1 failed'],
]) {
  test(`the run fails on ${what}`, () => {
    const { status, stdout, last } = run(line);
    assert.equal([status, last], [1, counted]);
    assert.match(stdout, 'failed: demo: it');
  });
}

test.run();
