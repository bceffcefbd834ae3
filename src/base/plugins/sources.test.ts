import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../needs.fixture.ts';
import { MAX_IMPORTS } from './hashes.ts';
import { readSources } from './sources.ts';

let folder: string;
test.before.each(() => {
  folder = mkdtempSync(join(tmpdir(), 'gossip-'));
});
test.after.each(() => rmSync(folder, { recursive: true }));

/** Writes files, and returns the paths of the imports of main.ts. */
async function findImports(files: Record<string, string>): Promise<string[]> {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return [...(await readSources(join(folder, 'main.ts'))).imports.keys()];
}

test('finds the local files that the runtime would load', async () => {
  const files = { 'a.ts': '', 'a b.json': '1', 'node_modules/p/a.js': '' };
  const absolute = pathToFileURL(join(folder, 'a.ts')).pathname;
  for (const [code, ...expected] of [
    ["import './a.ts'", 'a.ts'],
    ["export * from './a.ts'", 'a.ts'],
    ["await import('./a.ts')", 'a.ts'],
    // Type stripping keeps this statement.
    ["import { type A } from './a.ts'", 'a.ts'],
    ["import a from './a%20b.json' with { type: 'json' }", 'a b.json'],
    [`import '${absolute}'`, decodeURI(absolute)],
    // The lexer takes this division for a regular expression.
    ["const half = n as Count<T> / 2;\nimport './a.ts'", 'a.ts'],
    ["import type { A } from './a.ts'; let a: import('./a.ts').A"],
    ["// import './a.ts'"],
    ["import 'a.ts'; import 'node:fs'; import './node_modules/p/a.js'"],
    ["import('./missing.ts'); import('./'); import('./%')"],
  ]) {
    assert.equal(await findImports({ ...files, 'main.ts': code }), expected, code);
  }
});

needs(test, 'POSIX')('follows cycles, and links such as those of a mounted ConfigMap', async () => {
  symlinkSync('data/main.ts', join(folder, 'main.ts'));
  const files = {
    'data/main.ts': "import './lib/a.ts'",
    'data/lib/a.ts': "import './b.ts'",
    'data/lib/b.ts': "import './a.ts'; import '../main.ts'",
  };
  assert.equal(await findImports(files), ['lib/a.ts', 'lib/b.ts']);
});

test('refuses more imports than a manifest can list', async () => {
  const chain = Array.from({ length: MAX_IMPORTS }, (_, k) => [
    `${k}.js`,
    `import './${k + 1}.js'`,
  ]);
  const files = { ...Object.fromEntries(chain), 'main.ts': "import './0.js'" };
  assert.is((await findImports(files)).length, MAX_IMPORTS);
  assert.match(await findImports({ [`${MAX_IMPORTS}.js`]: '' }).catch(String), 'more than 1000');
});

test.run();
