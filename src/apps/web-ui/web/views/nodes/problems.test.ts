import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeTrouble } from './problems.ts';

/** A report of a path of the nodes a, b, c and so on, each given as its value and further fields. */
function path(...states) {
  const names = [...'abcdefgh'].slice(0, states.length);
  const nodes = states.map(([value, { failed = {}, ...more } = {}], node) => ({
    name: names[node],
    value,
    strategyProblem: '',
    startedAtMs: 0,
    neighbors: [names[node - 1], names[node + 1]]
      .filter(Boolean)
      .map((name) => ({ name, ...failed[name] })),
    ...more,
  }));
  return { nodes, graph: { names }, isDown: nodes.map(({ down }) => !!down) };
}

const DOWN = { down: true };
const MISSED_B = { failed: { b: { problem: 'ECONNREFUSED', failedAtMs: 10 } } };
const problemsOf = (report) => describeTrouble(report).problems;

test('one line names the nodes that are down, and error codes are details', () => {
  assert.equal(describeTrouble(path([3, MISSED_B], [3, DOWN], [3])), {
    problems: ['Node b is down. Node c is cut off.'],
    details: ['a got no answer from b: ECONNREFUSED'],
  });
  assert.equal(problemsOf(path([3], ...Array(7).fill([3, DOWN]))), [
    'Nodes b, c, d, e, f, and 2 more are down.',
  ]);
});

test('says first that the nodes cannot agree, as soon as that is certain', () => {
  assert.equal(problemsOf(path([3], [5], [3, DOWN], [8])), [
    'The nodes cannot all agree, because node c is down. Node d is cut off.',
  ]);
  assert.equal(problemsOf(path([3], [3, DOWN], [8], [3])), ['Node b is down. Node a is cut off.']);
  const unseen = { neighbors: [{ name: 'x' }] };
  assert.equal(problemsOf(path([3], [3, DOWN], [8, unseen])), [
    'Node b is down. Node c is cut off.',
  ]);
  assert.equal(problemsOf(path([3, { neighbors: [] }], [8, { neighbors: [] }])), [
    'The nodes cannot all agree, because they are not connected. Node b is cut off.',
  ]);
});

test('the nodes that the minimum cannot reach are cut off, even if they are the most', () => {
  assert.equal(problemsOf(path([2], [3, DOWN], [3], [3])), [
    'The nodes cannot all agree, because node b is down. Nodes c and d are cut off.',
  ]);
});

test('a failed call to a node that is up counts, unless that node has restarted since', () => {
  assert.equal(problemsOf(path([3, MISSED_B], [3])), ['Calls to node b fail.']);
  assert.equal(describeTrouble(path([3, MISSED_B], [3, { startedAtMs: 11 }])), {
    problems: [],
    details: [],
  });
});

test('calls nodes by their labels', () => {
  const graph = { names: ['db main', '東京'] };
  assert.equal(describeTrouble({ ...path([3, MISSED_B], [3, DOWN]), graph }), {
    problems: ['Node 東京 is down.'],
    details: ['db main got no answer from 東京: ECONNREFUSED'],
  });
});

test('shows errors of strategies, but no other problem of a node', () => {
  assert.equal(problemsOf(path([3, { strategyProblem: 'boom' }], [3, { problem: 'over' }])), [
    'boom',
  ]);
});

test('while a write is shown, the nodes that it cannot reach are cut off', () => {
  const spread = { subject: { case: 'key' }, arrivedAtMs: [5, 0, 0, 0] };
  assert.equal(problemsOf({ ...path([3], [3, DOWN], [3], [3]), spread }), [
    'Node b is down. Nodes c and d are cut off.',
  ]);
});

test.run();
