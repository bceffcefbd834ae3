import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import { createExecutionLabels, findRunResult, holdingText } from './words.ts';

interface Given {
  algorithm?: string;
  parameters?: string;
  name?: string;
  seed?: bigint;
  folder?: string;
  graph?: string;
  execution?: number;
  fields?: Record<string, string>;
}

function contestant({ folder = 'a-1', graph = 'karate', execution = 1, ...given }: Given) {
  return {
    algorithm: 'default',
    parameters: '',
    name: 'a',
    fields: {},
    ...given,
    contestant: { $typeName: 'gossip.v1.Contestant' as const, folder, graph, execution },
  };
}

test('labels include the fields in which simulations of the same name differ', () => {
  const [ascending, synchronous] = ['ascending', 'synchronous'].map((schedule) => ({
    folder: schedule,
    fields: { schedule, start: 'random' },
  }));
  assert.equal(createExecutionLabels([contestant(ascending), contestant(synchronous)]), [
    'Default strategy · ascending schedule',
    'Default strategy · synchronous schedule',
  ]);
});

test('labels name differing settings also if the algorithms differ, but no unused parameters', () => {
  const lossy = { protocol: 'push', faults: 'loss 0.1', power: '2' };
  const all = [
    contestant({}),
    contestant({ algorithm: 'b', parameters: 'power=2', fields: lossy, faults: ['10 % loss'] }),
  ];
  assert.equal(createExecutionLabels(all), [
    'Default strategy · push-pull · no faults',
    'B · push · 10 % loss',
  ]);
});

test('labels are as short as uniqueness allows', () => {
  const sweep = { algorithm: 'weighted_factor' };
  const all = [
    contestant({ seed: 1n }),
    contestant({ ...sweep, parameters: 'factor=1', seed: 1n }),
    contestant({ ...sweep, parameters: 'factor=2', execution: 2, seed: 1n }),
    contestant({ algorithm: 'default_memory', parameters: 'priorPartnerFactor=0.5', seed: 1n }),
    contestant({ seed: 2n, folder: 'b-1' }),
  ];
  assert.equal(createExecutionLabels(all), [
    'Default strategy · seed 1',
    'Weighted factor · factor 1',
    'Weighted factor · factor 2',
    'Default with memory',
    'Default strategy · seed 2',
  ]);
  assert.equal(createExecutionLabels([contestant({}), contestant({ graph: 'ring' })]), [
    'Default strategy on karate',
    'Default strategy on ring',
  ]);
  assert.equal(createExecutionLabels([contestant({}), contestant({ name: 'b', folder: 'b-1' })]), [
    'Default strategy · a',
    'Default strategy · b',
  ]);
  assert.equal(createExecutionLabels([contestant({}), contestant({ folder: 'a-2' })]), [
    'Default strategy · a-1',
    'Default strategy · a-2',
  ]);
  assert.equal(createExecutionLabels([contestant({}), contestant({ execution: 2 })]), [
    'Default strategy · a-1',
    'Default strategy · a-1, execution 2',
  ]);
});

test('finds a run by its number even if other runs are missing', () => {
  const compared = { runs: [1, 4, 7], rounds: [5, 6, 9], converged: [true, true, false] };
  assert.equal(findRunResult(compared, 4), { last: 6, converged: true });
  assert.equal(findRunResult(compared, 7), { last: 9, converged: false });
  assert.is(findRunResult(compared, 2), null);
});

test('describes the values of nodes for minimum and for mean', () => {
  const figures = { holding: 12, distinct: 3, spread: 1.5 };
  assert.is(
    holdingText(figures, { nodes: 34, levels: [], final: 2, aggregate: Aggregate.MINIMUM }),
    '12 of 34 nodes with the final value 2, 3 distinct values',
  );
  assert.is(
    holdingText(figures, { nodes: 1000, levels: [], final: 50.25, aggregate: Aggregate.MEAN }),
    '12 of 1,000 nodes within the tolerance of 50.25, spread 1.5',
  );
});

test('a rumor is known, and has no values', () => {
  const run = { nodes: 34, final: 0, aggregate: Aggregate.MINIMUM, levels: [0, 1] };
  assert.is(
    holdingText({ holding: 3, distinct: 2, spread: 1 }, run),
    '3 of 34 nodes know the rumor',
  );
});

test.run();
