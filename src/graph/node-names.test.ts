import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from './csr.ts';
import { createNodeNames } from './node-names.ts';

/** Returns the lookup for nodes with these labels, whose attributes are in the order of the nodes. */
function namesOf(labels: string[] | number[], attributes: Record<string, string[]> = {}) {
  const graph = {
    ...graphFromEdges(labels.length, new Uint32Array(), new Uint32Array()),
    ...(typeof labels[0] === 'string' ? { labels } : { numbers: Float64Array.from(labels) }),
  };
  const byLabel = (texts: string[]) => new Map(texts.map((text, i) => [`${labels[i]}`, text]));
  const entries = Object.entries(attributes).map(([name, texts]) => [name, byLabel(texts)]);
  return createNodeNames({ name: 'g', graph, attributes: new Map(entries) });
}

test('finds a label, then a name, then an id, then the same number, also with an index', () => {
  const names = namesOf(['a', 'b', '1.0e+00', '2.0', '12345678901234567890'], {
    Name: ['b', 'bob', 'twin', 'twin', ''],
    alias: ['ann', 'bob', '', '', ''],
    id: ['2', 'ann', '', '', ''],
    color: ['red', '', '', '', ''],
  });
  const expected = { b: [1], ann: [0], bob: [1], 2: [0], 1: [2], '2.00': [3], twin: [2, 3] };
  for (let time = 0; time < 20; time++) {
    for (const [text, nodes] of Object.entries(expected)) assert.equal(names.find(text), nodes);
    for (const text of ['', 'red', '0x1', '12345678901234567891'])
      assert.equal(names.find(text), [], text);
  }
});

test('finds numbered nodes', () => {
  const names = namesOf([0, 7, 9], { label: ['x', '07', '7'] });
  const texts = ['7', '07', '9.0', 'x', '8', '10', '7.5', '-1', '', 'NaN'];
  assert.equal(texts.map(names.find), [[1], [1], [2], [0], [], [], [], [], [], []]);
});

test('finds a name whose accent is encoded in the other way', () => {
  const { find } = namesOf(['Zo\u00eb', 'Rene\u0301']);
  assert.equal(['Zoe\u0308', 'Ren\u00e9'].map(find), [[0], [1]]);
});

test('splits a list, but not a name with a comma', () => {
  const names = namesOf(['ann', 'bob', 'ann,bob', 'Lee, C.']);
  assert.equal(names.split('ann,bob'), ['ann,bob']);
  assert.equal(names.split('bob, ann,'), ['bob', 'ann']);
  assert.equal(names.split('ann, Lee, C.,zoe,bob'), ['ann', 'Lee, C.', 'zoe', 'bob']);
});

test('says what to write instead', () => {
  const { findProblem } = namesOf(['n0', 'n1', 'n2', 'n3'], {
    name: ['Anna', 'Jon-Snow', 'Hanna', 'Hanna'],
  });
  assert.match(
    findProblem('ANNA'),
    'not a node of the graph g: the nearest names are "Anna", "Hanna"',
  );
  assert.match(findProblem('jon'), 'the nearest name is "Jon-Snow"');
  assert.match(findProblem('x'), 'names such as "Anna", "Jon-Snow", "Hanna"');
  assert.match(findProblem('Hanna'), 'names 2 nodes of the graph g, whose ids are "n2", "n3"');
  assert.match(namesOf([3, 9]).findProblem('4'), 'its 2 nodes have ids between 3 and 9');
});

test.run();
