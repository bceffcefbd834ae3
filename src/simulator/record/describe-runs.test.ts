import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Manifest } from '../manifests/manifest.ts';
import { simulationSpec } from '../model/settings.ts';
import { describeRuns, mergeColumns } from './describe-runs.ts';

function manifest(spec: object, executions: Manifest['executions']): Manifest {
  return {
    format: 2,
    rules: 1,
    versions: { gossip: '1.2.3', louvain: '2' },
    simulation: 'sim',
    id: '0a1b2c3d',
    timestamp: '',
    seed: 7,
    schedule: 'ascending',
    history: 'none',
    runsPerBlock: 10,
    executions,
    strategy: null,
    spec: simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...spec }),
    graphs: ['a', 'b'].map((name, index) => ({
      name,
      file: `${name}.txt`,
      sha256: `hash-${name}`,
      nodes: 3 + index,
      edges: 2,
      measureDecimals: 4,
      communities: null,
      betweennessSample: null,
      start: 'source',
    })),
  } as Manifest;
}

test('has a column for every field in which two simulations may differ', () => {
  const spec = { start: 'source', source: '007', redraw: 'run', maxRounds: 50, aggregate: 'mean' };
  const { columns, cellsOf } = describeRuns(manifest(spec, [{ factor: 2, favor: 'outside' }]));
  const cells = cellsOf('b', 1);
  assert.equal(
    columns.map(({ name }) => name),
    Object.keys(cells),
  );
  assert.equal(cells, {
    id: '0a1b2c3d',
    version: '1.2.3',
    nodes: 4,
    edges: 2,
    graph_hash: 'hash-b',
    favor: 'outside',
    schedule: 'ascending',
    aggregate: 'mean',
    start: 'source',
    source: '007',
    redraw: 'run',
    tolerance: 0.001,
    max_rounds: 50,
    measure_decimals: 4,
    betweenness_sample: null,
  });
});

test('custom parameters and simulationProperties have columns with unique names', () => {
  const spec = { simulationProperties: { season: 'winter', nodes: 'many' } };
  const { columns, cellsOf } = describeRuns(
    manifest(spec, [
      { power: 1, nodes: 5, mode: 'a', priorPartnerFactor: 0.5 },
      { power: 2, nodes: 5, mode: 'b', priorPartnerFactor: 0.5 },
    ]),
  );
  const own = columns.slice(-5);
  assert.equal(
    own.map(({ name, type }) => `${name}: ${type}`),
    [
      'power: number',
      'parameter_nodes: number',
      'mode: text',
      'property_season: text',
      'property_nodes: text',
    ],
  );
  const cells = cellsOf('a', 2);
  assert.equal([cells.power, cells.parameter_nodes, cells.mode, cells.nodes], [2, 5, 'b', 3]);
  assert.equal([cells.property_season, cells.property_nodes], ['winter', 'many']);
});

test('text values of a parameter with a numeric column get a separate column', () => {
  const { columns, cellsOf } = describeRuns(
    manifest({}, [
      { factor: 'low', weightingParamA: 'x', favor: 'inside' },
      { factor: 'high', weightingParamA: 'x', favor: 'inside' },
    ]),
  );
  assert.equal(columns.slice(-2), [
    { name: 'parameter_factor', type: 'text' },
    { name: 'weightingParamA', type: 'text' },
  ]);
  assert.equal(
    [1, 2].map((execution) => cellsOf('a', execution).parameter_factor),
    ['low', 'high'],
  );
});

test('merges columns by name, as text if their types differ', () => {
  const merged = mergeColumns([
    [
      { name: 'id', type: 'text' },
      { name: 'power', type: 'number' },
    ],
    [
      { name: 'id', type: 'text' },
      { name: 'power', type: 'text' },
      { name: 'mode', type: 'text' },
    ],
  ]);
  assert.equal(
    merged.map(({ name, type }) => `${name}: ${type}`),
    ['id: text', 'power: text', 'mode: text'],
  );
});

test.run();
