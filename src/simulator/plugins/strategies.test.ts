import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { needs } from '../../base/needs.fixture.ts';
import { importCode } from '../../base/plugins/files.ts';
import { registryOfValues } from '../../base/plugins/registry.ts';
import { readSources } from '../../base/plugins/sources.ts';
import { STRATEGY } from '../../strategies/algorithms.ts';
import { createKnowledgeLookup, knowledge } from '../../strategies/describe-strategy.ts';
import type { Learning, Measure } from '../../strategies/strategy.ts';
import { createStrategies } from '../model/strategies.ts';
import { openStrategies } from './index.ts';

const GOOD = `export default {
  summary: 'all alike', parameters: {}, measures: ['degree'],
  weigh(view, parameters, out) { out.fill(1, 0, view.degree); },
};
`;

const test = suite('loader', { directory: '' });

test.before.each((context) => {
  context.directory = mkdtempSync(join(tmpdir(), 'gossip-strategies-'));
});
test.after.each((context) => {
  rmSync(context.directory, { recursive: true });
});

/** Returns the message of the GossipError that a function throws. */
async function refusal(action: () => unknown): Promise<string> {
  try {
    await action();
  } catch (error) {
    assert.instance(error, GossipError, String(error));
    assert.is((error as GossipError).code, 'input');
    return (error as Error).message;
  }
  throw new Error('it should have been refused');
}

test('loads a built-in algorithm', async () => {
  const loaded = await openStrategies().load('weighted_factor_complex_memory');
  assert.is(loaded.base, 'weighted_factor');
  assert.is(loaded.memory, 'complex');
  assert.is(loaded.sha256, null);
  assert.match(loaded.file, /weighted_factor\.ts$/);
  assert.equal(Object.keys(loaded.parameters), ['factor', 'favor', 'priorPartnerFactor']);
  const plain = await openStrategies().load('weighted_factor');
  assert.is(plain.strategy, loaded.strategy);
  assert.equal(Object.keys(plain.parameters), ['factor', 'favor']);
});

needs(test, 'POSIX')(
  "loads .ts, .js and .mjs files from a user's folder",
  async ({ directory }) => {
    writeFileSync(join(directory, 'c_typed.ts'), `const one: number = 1;\n${GOOD}`);
    writeFileSync(join(directory, 'a_plain.js'), GOOD);
    writeFileSync(join(directory, 'b_module.mjs'), GOOD);
    symlinkSync(join(directory, 'a_plain.js'), join(directory, 'd_link.js'));
    for (const ignored of ['Shared.ts', 'x.test.ts', 'x.d.ts', 'README.md', 'data.json']) {
      writeFileSync(join(directory, ignored), 'not a strategy');
    }
    symlinkSync(join(directory, 'nowhere.js'), join(directory, 'e_dangling.js'));
    mkdirSync(join(directory, 'folder.ts'));
    const strategies = openStrategies([directory, `${directory}/.`]);
    const own = strategies.names().slice(openStrategies().names().length);
    const bases = ['a_plain', 'b_module', 'c_typed', 'd_link'];
    assert.equal(
      own,
      bases.flatMap((base) => [base, `${base}_memory`, `${base}_complex_memory`]),
    );
    for (const name of own) {
      const loaded = await strategies.load(name);
      assert.is(loaded.strategy.summary, 'all alike');
      assert.is('priorPartnerFactor' in loaded.parameters, loaded.memory !== 'none');
    }
    const { sha256, file } = await strategies.load('a_plain_memory');
    assert.is(sha256, createHash('sha256').update(GOOD).digest('hex'));
    assert.is(file, join(directory, 'a_plain.js'));
  },
);

test('does not run a file with another SHA-256 than expected', async ({ directory }) => {
  writeFileSync(join(directory, 'other.js'), `globalThis.gossipRan = true; ${GOOD}`);
  const { load } = openStrategies([directory]);
  const sha256 = createHash('sha256').update(GOOD).digest('hex');
  assert.match(await refusal(() => load('other', sha256)), /other\.js was not run: its SHA-256 is/);
  assert.match(await refusal(() => load('other_memory', null)), /a built-in strategy was expected/);
  assert.match(await refusal(() => load('default', sha256)), /default is a built-in strategy/);
  assert.not('gossipRan' in globalThis);
  writeFileSync(join(directory, 'other.js'), GOOD);
  assert.is((await load('other', sha256)).sha256, sha256);
});

test('runs the code that was hashed, even if the file has changed since; finds its imports', async ({
  directory,
}) => {
  const file = join(directory, 'late.ts');
  writeFileSync(file, "export default 1; throw new Error('it was run');");
  writeFileSync(join(directory, 'beside.ts'), 'export const two: number = 2;');
  const code = Buffer.from("import { two } from './beside.ts';\nexport default two as number;");
  // The file is read again.
  if ('Deno' in globalThis) writeFileSync(file, code);
  const { entry, ...others } = await readSources(file);
  const sources = { entry: { ...entry, bytes: code }, ...others };
  assert.is((await importCode(sources, 'a')).default, 2);
});

test('loads the current version of an edited strategy', async ({ directory }) => {
  const file = join(directory, 'edited.js');
  for (const summary of ['all alike', 'as before', 'all alike']) {
    writeFileSync(file, GOOD.replace('all alike', summary));
    assert.is((await openStrategies([directory]).load('edited')).strategy.summary, summary);
  }
});

test('lists the available algorithms and suggests the most similar one', async ({ directory }) => {
  writeFileSync(join(directory, 'low_degree.js'), GOOD);
  const { load } = openStrategies([directory]);
  assert.match(await refusal(() => load('wieghted_factor')), /did you mean weighted_factor\?/);
  assert.match(await refusal(() => load('defualt_memory')), /did you mean default_memory\?/);
  const message = await refusal(() => load('low_degre'));
  assert.match(message, /did you mean low_degree\?/);
  assert.match(message, /default, weighted_factor, .*, low_degree/);
  assert.match(await refusal(() => load('constructor')), /unknown algorithm "constructor"/);
});

test('rejects community_based with memory', async () => {
  for (const name of ['community_based_memory', 'community_based_complex_memory']) {
    assert.match(await refusal(() => openStrategies().load(name)), /has no version with memory/);
  }
});

test('does not access the disk for names with paths', async ({ directory }) => {
  mkdirSync(join(directory, 'inner'));
  writeFileSync(join(directory, 'outside.js'), 'globalThis.gossipOutside = true;');
  const { load } = openStrategies([join(directory, 'inner')]);
  for (const name of ['../outside', '../outside.js', join(directory, 'outside'), '..', 'x/y']) {
    assert.match(await refusal(() => load(name)), /is not a valid algorithm name|is a path/);
  }
  assert.not('gossipOutside' in globalThis);
});

test('rejects files with invalid names', async ({ directory }) => {
  const taken = join(directory, 'default.ts');
  writeFileSync(taken, GOOD);
  assert.match(
    await refusal(() => openStrategies([directory])),
    /default\.ts: default is a built-in strategy/,
  );
  rmSync(taken);
  for (const reserved of ['low_memory.js', 'low_complex_memory.js', 'low_complex.js']) {
    writeFileSync(join(directory, reserved), GOOD);
    assert.match(await refusal(() => openStrategies([directory])), /_memory or _complex/);
    rmSync(join(directory, reserved));
  }
  writeFileSync(join(directory, 'twice.js'), GOOD);
  writeFileSync(join(directory, 'twice.ts'), GOOD);
  assert.match(await refusal(() => openStrategies([directory])), /twice\.ts and .*twice\.js/);
});

test('rejects a missing folder', async ({ directory }) => {
  const missing = join(directory, 'missing');
  assert.match(await refusal(() => openStrategies([missing])), /missing does not exist/);
});

test('loads ES modules and CommonJS files below a package.json of the type commonjs', async ({
  directory,
}) => {
  const commonJs = GOOD.replace('export default', 'module.exports =');
  const files = {
    'package.json': '{ "type": "commonjs" }',
    'Shared.ts': "export const summary: string = 'all alike';",
    'typed.ts': `import { summary } from './Shared.ts';\n${GOOD.replace(": 'all alike'", '')}`,
    'plain.js': GOOD,
    'common.js': commonJs,
    'typed_common.ts': `export type Weight = number;\n${commonJs}`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const strategies = openStrategies([directory]);
  // Deno takes even a file that exports only types for an ES module.
  const onNode = 'Deno' in globalThis ? [] : ['typed_common'];
  for (const name of ['typed', 'plain', 'common', ...onNode])
    assert.is((await strategies.load(name)).strategy.summary, 'all alike', name);
});

test('a strategy need not declare parameters', async ({ directory }) => {
  writeFileSync(join(directory, 'bare.js'), GOOD.replace('parameters: {}, ', ''));
  const strategies = openStrategies([directory]);
  assert.equal((await strategies.load('bare')).parameters, {});
  const withMemory = await strategies.load('bare_memory');
  assert.equal(Object.keys(withMemory.parameters), ['priorPartnerFactor']);
});

const BROKEN: [source: string, message: RegExp][] = [
  ['export default {\n a: = 1 }', /cannot be loaded: .*Error/],
  ["import './nope.js'; export default 1", /cannot be loaded: .*nope\.js/s],
  ["throw 'a tantrum'", /cannot be loaded: a tantrum/],
  ['export const strategy = 1;', /has no default export/],
  ['export default 7;', /its default export .* an object with the fields "summary"/],
  [GOOD.replace("'all alike'", '7'), /summary .* a single-line string/],
  [GOOD.replace("'all alike'", "'two\\nlines'"), /summary .* a single-line string/],
  [GOOD.replace("['degree']", "['degree', 'beauty']"), /measures\.1 .* one of degree, same/],
  [GOOD.replace("['degree']", "'degree'"), /measures .* a list/],
  [GOOD.replace('weigh(', 'weight('), /weigh .* a function/],
  [GOOD.replace('parameters: {}', 'parameters: []'), /parameters .* an object/],
  [withParameter("{ type: 'number', default: 1 }"), /parameters\.power\.description .* a string/],
  [
    withParameter("{ type: 'integer', description: '', default: 1 }"),
    /parameters\.power\.type .* 'number' or 'string'/,
  ],
  [
    withParameter("{ type: 'number', description: '', default: 3, maximum: 2 }"),
    /parameters\.power\.default .* within the bounds/,
  ],
  [
    withParameter("{ type: 'number', description: '', default: 1, max: 2 }"),
    /parameters\.power .*max/,
  ],
  [
    withParameter("{ type: 'string', description: '', default: 'a', enum: ['b'] }"),
    /parameters\.power\.default .* one of the values/,
  ],
  [
    withParameter("{ type: 'number', description: '', default: 1 }", 'priorPartnerFactor'),
    /parameters\.priorPartnerFactor .* is reserved for algorithms with memory/,
  ],
  [
    withParameter("{ type: 'number', description: '', default: 1 }", '"--x"'),
    /parameters\.--x .* letters and digits/,
  ],
];

function withParameter(schema: string, name = 'power'): string {
  return GOOD.replace('parameters: {}', `parameters: { ${name}: ${schema} }`);
}

test('rejects a file without a strategy with the invalid field and the fix', async (context) => {
  for (const [number, [source, expected]] of BROKEN.entries()) {
    const file = join(context.directory, `broken_${number}.js`);
    writeFileSync(file, source);
    const message = await refusal(() =>
      openStrategies([context.directory]).load(`broken_${number}`),
    );
    assert.match(message, expected, message);
    assert.ok(message.startsWith(file), message);
  }
});

test('reports the line of a TypeScript syntax error', async ({ directory }) => {
  writeFileSync(join(directory, 'wrong.ts'), 'const a: number = 1;\nconst b: = 2;\n');
  const message = await refusal(() => openStrategies([directory]).load('wrong'));
  assert.match(message, /wrong\.ts cannot be loaded/);
  assert.match(message, /line 2|:2:/);
});

test('returns what a node must know', () => {
  const knows = (measures: Measure[], learning?: Learning) =>
    knowledge({ summary: '', parameters: {}, measures, weigh: () => {}, learning });
  assert.is(knows([]), 'nothing');
  assert.is(knows(['degree']), 'its neighbors');
  assert.is(knows(['degree', 'community']), 'the whole graph');
  assert.is(knows(['hubScore']), 'the whole graph');
  assert.is(knows([], { numbers: { told: 0, node: 0, neighbor: 0 } }), 'its neighbors');
  assert.is(knows(['degree', 'commonNeighbors']), "its neighbors' neighbors");
  assert.is(knows(['commonNeighbors', 'betweenness']), 'the whole graph');
  assert.is(knows(['plannedRounds', 'degree']), 'the whole graph and the order of turns');
  assert.is(knows([], { numbers: { told: 0, node: 0, neighbor: 1 }, picks: 'highest' }), 'nothing');
});

test('stored results get the knowledge of their own code, not of another with its name', async () => {
  const custom = { sha256: 'a'.repeat(64) };
  const own = registryOfValues(STRATEGY, 'strategies', [['timetable', STRATEGY.builtin.default]]);
  const withOwn = createKnowledgeLookup(createStrategies(own));
  assert.is(await withOwn('timetable', custom), 'nothing');
  assert.is(await withOwn('timetable', null), 'the whole graph and the order of turns');
  assert.is(await createKnowledgeLookup(createStrategies())('timetable', custom), null);
});

test.run();
