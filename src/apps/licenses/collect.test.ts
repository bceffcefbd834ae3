import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../cli/command.fixture.ts';
import { collectLicenses } from './collect.ts';

const MODULES = fileURLToPath(new URL('../../../node_modules', import.meta.url));

for (const [name, ...phrases] of [
  ['@resvg/resvg-wasm', 'Mozilla Public License Version 2.0', 'github.com/yisibl/resvg-js'],
  ['@bufbuild/protobuf', 'Apache License', 'Copyright 2008 Google Inc.', 'SUCH DAMAGE'],
  ['saxes', 'Isaac Z. Schlueter', 'with or without fee'],
  ['dfa', 'Devon Govett', 'free of charge'],
  ['@nodable/entities', 'Amit Gupta', 'free of charge'],
  ['zod', 'Colin McDonnell', 'free of charge'],
]) {
  test(`has the text and the notice of ${name}`, () => {
    const text = collectLicenses(['src/own.ts', join(MODULES, name, 'index.js')]);
    for (const phrase of phrases) assert.match(text, phrase);
  });
}

test('fails for a package with only a notice, and for one whose license has changed', () => {
  const files = {
    'node_modules/bare/package.json': '{"name": "bare", "license": "MIT"}',
    'node_modules/bare/NOTICE': 'by somebody',
    'node_modules/dfa/package.json': '{"name": "dfa", "license": "GPL-3.0"}',
  };
  return inFolder(files, async (folder) => {
    for (const name of ['bare', 'dfa']) {
      const file = join(folder, 'node_modules', name, 'index.js');
      assert.throws(() => collectLicenses([file]), /is bundled, but has no text of its license/);
    }
  });
});

test.run();
