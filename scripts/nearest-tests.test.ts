import { globSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readImporters, selectTests } from './nearest-tests.ts';

const IMPORTERS = new Map([
  ['src/a/x.ts', ['src/b/y.ts', 'src/b/direct.test.ts', 'src/a/x.test.ts', 'e2e/long.test.ts']],
  ['src/b/y.ts', ['src/a/x.ts', 'src/b/y.test.ts', 'src/b/z.ts']],
  ['src/b/z.ts', ['src/b/far.test.ts']],
]);

test('selects the nearest unit tests first, up to the budget', () => {
  assert.equal(selectTests(['src/a/x.ts', 'README.md'], IMPORTERS, 3), [
    'src/a/x.test.ts',
    'src/b/direct.test.ts',
    'src/b/y.test.ts',
  ]);
});

test('a changed test selects itself', () => {
  const changed = ['src/a/x.test.ts', 'e2e/long.test.ts'];
  assert.equal(selectTests(changed, IMPORTERS), changed);
});

test('finds tests for a folder without any, and for workers', () => {
  const importers = readImporters();
  const files = globSync('src/simulator/{manifests/*,run/**/*.worker}.ts');
  assert.ok(files.length > 5);
  for (const file of files)
    assert.ok(selectTests([file.replaceAll('\\', '/')], importers).length > 0, file);
});

test('prefers the tests that name a command to the others that could run it', () => {
  const tests = selectTests(['src/apps/cli/inspect/command.ts'], readImporters(), 5);
  assert.ok(tests.includes('src/apps/cli/runner-command/on-nodes.test.ts'), tests.join());
});

test.run();
