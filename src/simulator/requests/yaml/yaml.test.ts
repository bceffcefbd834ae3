import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { LineCounter } from 'yaml';
import { GossipError } from '../../../base/errors/errors.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { parseDocuments } from '../../../graph/formats/trees/yaml-documents.ts';
import { parseResources } from '../resources.ts';
import { hostileYaml, LONG_YAML } from './hostile-yaml.fixture.ts';

const parse = (text: string) =>
  parseResources([{ name: 'a.yaml', content: new TextEncoder().encode(text) }], 2 ** 24);

const simulation = (...spec: string[]) =>
  [
    'apiVersion: gossip.io/v1',
    'kind: Simulation',
    'metadata: {name: s}',
    'spec:',
    '  graphSelector: {matchLabels: {name: g}}',
    ...spec.map((line) => `  ${line}`),
  ].join('\n');

async function refusal(text: string): Promise<string> {
  const error = await parse(text).catch((error: unknown) => error);
  if (!(error instanceof GossipError)) throw new Error(`it should be refused: ${text}`);
  assert.is(error.code, 'input');
  return error.message;
}

/** Texts that YAML converts to other types. */
const ODD = ['007', '1e3', '-1', 'null', '~', 'true', '.nan', '0x10', '1.0', '9007199254740993'];

test('keeps the text of text fields as it is written', async () => {
  for (const word of ODD) {
    const { simulations } = await parse(simulation(`source: ${word}`));
    assert.is(simulations[0].spec.source, word);
  }
  const graph = `apiVersion: gossip.io/v1
kind: Graph
metadata: {name: 007, labels: {series: 1e3, 08: null}}
spec: {adjacencyList: [0 1, 1], nodeLabels: [01, 1.0], graphType: 0x10, graphProperties: {n: 2}}
---
${simulation('source: &a 010', 'simulationProperties: {x: 1.50, y: *a}').replace('name: g', 'name: 007')}`;
  const { graphs, simulations } = await parse(graph);
  const [{ name, labels, graphType, properties, graph: read }] = graphs;
  assert.equal([name, graphType, read.labels], ['007', '0x10', ['01', '1.0']]);
  assert.equal(labels, { series: '1e3', '08': 'null' });
  assert.equal(properties, { n: 2 });
  assert.equal(simulations[0].spec.graphSelector.matchLabels, { name: '007' });
  assert.equal(simulations[0].spec.simulationProperties, { x: '1.50', y: '010' });
});

test('converts a parameter to a number only if its text is preserved', async () => {
  const { simulations } = await parse(simulation('parameters: {a: 2, b: 1e3, c: [01, 0.5, "2"]}'));
  assert.equal(simulations[0].spec.parameters, { a: 2, b: '1e3', c: ['01', 0.5, '2'] });
});

test('refuses an empty field', async () => {
  assert.is(
    await refusal(simulation('source:')),
    'a.yaml, line 6: spec.source: this field is empty',
  );
});

test('warns about a duplicate key, and refuses it if the values differ', async () => {
  const same = [
    ['factor: [1, 2]', 'factor: [1,  2]'],
    ['algorithm: default', 'algorithm: "default"'],
    ['simulationProperties: {a: b}', 'simulationProperties:\n    a: b'],
  ];
  for (const lines of same) {
    const { warnings } = await parse(simulation(...lines));
    const [key] = lines[0].split(':');
    assert.equal(warnings, [
      `a.yaml, line 7: the key ${key} is already on line 6, with the same value`,
    ]);
  }
  const different = [
    ['factor: [1, 2]', 'factor: [2, 1]'],
    ['source: 1000', 'source: 1e3'],
    ['source: 1', 'source: "1"'],
    ['parameters: {}', 'parameters: []'],
    ['parameters: {a: 1}', 'parameters: {a: 1, b: 2}'],
  ];
  for (const lines of different) {
    const [key] = lines[0].split(':');
    assert.is(
      await refusal(simulation(...lines)),
      `a.yaml, line 7: the key ${key} is already on line 6, with another value: remove one of them`,
    );
  }
  const many = Array.from({ length: 100 }, (_, i) => `k${i}: 1, k${i}: 1`);
  const { warnings } = await parse(simulation(`simulationProperties: {${many}}`));
  assert.is(warnings.length, 11);
  assert.is(warnings[10], 'a.yaml: 90 more duplicate keys');
});

test('refuses a file without a document', async () => {
  for (const text of ['', ' \n', '---\n', '---\n---\n', '# a comment\n', '--- # nothing\n...\n']) {
    assert.match(await refusal(text), /^a\.yaml: the file is empty/);
  }
});

test('expands aliases, and limits them and the depth of nesting', async () => {
  const list = simulation('factor: &a [1, 2]', 'priorPartnerFactor: *a', 'weightingParamA: *a');
  const error = await refusal(list);
  assert.match(error, /^a\.yaml, line 6: spec\.priorPartnerFactor\[1\]: /);
  assert.match(
    await refusal(simulation('source: *a')),
    /line 6: \*a refers to &a, which is not defined above it/,
  );
  assert.match(
    await refusal(simulation('factor: &a [*a]')),
    /line 6: \*a refers to &a, which is not defined above it/,
  );
  const laughs = ['a: &a0 [1, 2]'];
  for (let i = 0; i < 40; i++) laughs.push(`a${i}: &a${i + 1} [*a${i}, *a${i}]`);
  assert.match(await refusal(laughs.join('\n')), /line 1\d: aliases .* more than 10000 values/);
  for (const levels of [200, 20_000]) {
    const nested = `a: ${'['.repeat(levels)}${']'.repeat(levels)}`;
    assert.match(await refusal(nested), /line 1, column 10\d: this is nested too deeply/);
  }
});

test('refuses directives other than YAML 1.2', async () => {
  const text = simulation('visualize: yes');
  assert.match(
    await refusal(`%YAML 1.1\n---\n${text}`),
    /line 1, .* YAML 1\.2 .*: remove the line %YAML 1\.1/,
  );
  assert.is((await parse(`%YAML 1.2\n---\n${simulation()}`)).simulations.length, 1);
});

slow(test)('reads long files of any kind in linear time', async () => {
  for (const [kind, textOf] of Object.entries(LONG_YAML)) {
    const count = kind === 'ordered keys' ? 50_000 : 5000;
    assert.ok((await refusal(textOf(count))).length < 400, kind);
  }
  // The library finds a repeated key by comparing each key with all earlier ones, so it must not look for any.
  for (const text of ['!!omap [k: 1, k: 2]', '{k: 1, k: 2}'])
    assert.is([...parseDocuments('a.yaml', text, new LineCounter())].length, 1, text);
});

test('whatever is read is taken or refused with a GossipError', () =>
  fc.assert(
    fc.asyncProperty(hostileYaml, async (text) => {
      const error = await parse(text).catch((error: unknown) => error);
      if (error instanceof Error) assert.instance(error, GossipError, error.stack);
    }),
    { seed: 1, numRuns: Number(process.env.GOSSIP_FUZZ ?? 200) },
  ));

test.run();
