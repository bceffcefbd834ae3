import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { star } from '../../generators/families/star.ts';
import { measureBy } from '../measure.ts';
import { knownMeasures, loadMeasures } from './known-measures.ts';

const test = suite('own measures', { folder: '' });

test.before.each((context) => {
  context.folder = mkdtempSync(join(tmpdir(), 'gossip-measures-'));
});
test.after.each(({ folder }) => rmSync(folder, { recursive: true }));

/** Returns the measures of a star of 5 nodes by name. */
async function measured(directory: string, ...names: string[]) {
  const measures = await loadMeasures(knownMeasures(directory), names);
  const { findings } = await measureBy(star(5), { seed: 0 }, measures);
  return Object.fromEntries([...findings].map(([name, { value }]) => [name, value]));
}

async function refusal(action: () => unknown): Promise<string> {
  try {
    await action();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('it should have been refused');
}

test('loads the example with the hash of its file, next to the built-in measures', async () => {
  const examples = fileURLToPath(new URL('../../../../examples/measures', import.meta.url));
  assert.equal(await measured(examples, 'leafShare', 'density'), { leafShare: 0.8, density: 0.4 });
  const { leafShare } = await loadMeasures(knownMeasures(examples), ['leafShare']);
  const code = readFileSync(join(examples, 'leafShare.ts'));
  assert.is(leafShare.file?.sha256, createHash('sha256').update(code).digest('hex'));
});

test('runs only the files of requested measures', async ({ folder }) => {
  writeFileSync(join(folder, 'none.js'), "export default { meaning: 'x', measure: () => null };");
  writeFileSync(join(folder, 'other.js'), "throw new Error('it was run');");
  writeFileSync(join(folder, 'Shared.js'), "throw new Error('it was run');");
  assert.equal(await measured(folder, 'none'), { none: null });
  assert.match(await refusal(() => measured(folder, 'other')), /other\.js cannot be loaded: .*run/);
  assert.not('Shared' in knownMeasures(folder));
});

test('rejects files without a measure and invalid results', async ({ folder }) => {
  const wrong: [code: string, message: RegExp][] = [
    ['7', /default export .* an object with the properties "meaning" and "measure/],
    ['{ measure: () => 1 }', /meaning.* a single-line string/],
    ["{ meaning: 'x', measure: 1 }", /measure .* a function/],
    [
      "{ meaning: 'x', measure: () => 0 / 0 }",
      /returned NaN; it must return a finite number or null/,
    ],
    ["{ meaning: 'x', measure: () => '1' }", /returned a value of type string/],
    ["{ meaning: 'x', async measure() { return 1 } }", /returned a value of type object/],
    [
      "{ meaning: 'x', isCount: true, measure: () => 0.5 }",
      /returned 0\.5; it must return an integer/,
    ],
    ["{ meaning: 'x', measure: (graph) => graph.size() }", /threw TypeError: .*size/],
  ];
  for (const [index, [code, expected]] of wrong.entries()) {
    const file = join(folder, `wrong${index}.js`);
    writeFileSync(file, `export default ${code};`);
    const message = await refusal(() => measured(folder, `wrong${index}`));
    assert.match(message, expected);
    assert.ok(message.startsWith(file), message);
  }
});

test('rejects names that are taken', async ({ folder }) => {
  for (const [name, expected] of [
    ['density.js', /density is a built-in measure/],
    ['errors.js', /the name "errors" is reserved/],
  ] as const) {
    writeFileSync(join(folder, name), '');
    assert.match(await refusal(() => knownMeasures(folder)), expected);
    rmSync(join(folder, name));
  }
});

test.run();
