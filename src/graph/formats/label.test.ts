import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { checkSimilarLabels } from './label.ts';
import { parseGraphResource } from './resource/graph-resource.ts';

function read(adjacencyList: string[], nodeLabels: string[]) {
  const metadata = { name: 'g' };
  const spec = { adjacencyList, nodeLabels };
  const value = { apiVersion: 'gossip.io/v1', kind: 'Graph', metadata, spec };
  return parseGraphResource(value, 'g.yaml', () => undefined).graph.labels;
}

test("names the nodes by a resource's labels", () => {
  assert.equal(read(['0 1', '1'], ['Ada', 'Bob']), ['Ada', 'Bob']);
});

test('rejects labels that do not fit the nodes', () => {
  const refused = (lines: string[], labels: string[]) => {
    try {
      read(lines, labels);
    } catch (error) {
      assert.is((error as Error).name, 'GossipError');
      return (error as Error).message;
    }
    return 'nothing was thrown';
  };
  assert.match(
    refused(['0 1', '1'], ['a']),
    /^g\.yaml: spec\.nodeLabels: there are 1 labels for 2/,
  );
  assert.match(refused(['0 2', '2'], ['a', 'b']), /spec\.nodeLabels: .* must be 0 to 1/);
  assert.match(refused(['0 1', '1'], ['a', 'a']), /spec\.nodeLabels: two nodes have the label "a"/);
  assert.match(refused(['0 1', '1'], ['a', 'b\u0007']), /control characters/);
});

test('warns about different labels that look the same', () => {
  const pairs = [
    ['2', '2.0'],
    ['007', '7'],
    ['1e+05', '100000'],
    ['cid.', 'cid'],
    ['ｃｉｄ', 'cid'],
    ['01', '001'],
    ['bob\u00a0', 'bob'],
    ['Zürich', 'Zu\u0308rich'],
    ['\u200bann', 'ann'],
  ];
  for (const pair of pairs) {
    for (const labels of [pair, pair.toReversed()]) {
      const [warning, ...others] = checkSimilarLabels('g.csv', ['x', ...labels, 'y']);
      assert.match(warning, /^g\.csv: ".*" and ".*" are read as two nodes\. If they are the same/);
      assert.equal(others, []);
    }
  }
});

test('warns about a label that is a list of other labels', () => {
  for (const list of ['ann,bob', 'ann; bob', 'bob|ann|x']) {
    const [warning] = checkSimilarLabels('g.csv', ['x', 'ann', list, 'bob']);
    assert.match(warning, /^g\.csv: ".*" is read as one node\. If it is a list of nodes, write/);
  }
  assert.equal(checkSimilarLabels('g.csv', ['ann', 'Doe, Ann', 'Doe']), []);
});

test('accepts other labels without a warning', () => {
  const labels = ['007', '008', '1.0', '2.0', '1.5', '15', '0', '00x', 'é', 'e', 'a b', 'ab', '-1'];
  assert.equal(checkSimilarLabels('g.csv', labels), []);
  assert.equal(checkSimilarLabels('g.csv', null), []);
});

test.run();
