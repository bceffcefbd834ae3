import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { findCutOff } from './connected.ts';
import { checkFullViews, checkPartialViews } from './views.ts';

/** Lists the violations of these views. That of a node that is down is null. */
function listViolations(check, views) {
  const violations = check(
    { viewOf: (node) => views[node], lacksAddress: () => false },
    views.length,
    String,
  );
  return Array.from(violations, ({ kind, node, peer }) => `${kind} ${node} ${peer}`);
}

test('full views list exactly the other nodes that are up', () => {
  assert.equal(listViolations(checkFullViews, [[1], [0], null]), []);
  assert.equal(listViolations(checkFullViews, [[1, 2], [], null]), ['stale 0 2', 'unlisted 1 0']);
});

test('partial views connect nodes in either direction, but not through one that is down', () => {
  assert.equal(listViolations(checkPartialViews, [[1], [], [1]]), []);
  assert.equal(listViolations(checkPartialViews, [[1], null, [1, 3], []]), ['split 0 2']);
  assert.equal(listViolations(checkPartialViews, [null, null]), []);
});

test('the nodes outside the largest connected component are cut off', () => {
  assert.equal(
    findCutOff([2, 5, 6, 9], (node) => [node + 1]),
    { inside: 5, outside: [2, 9] },
  );
});

test.run();
