import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { graphFromEdges } from '../../graph/index.ts';
import { toGraphology } from './measures.ts';

test('toGraphology copies every node, and each edge once', () => {
  const copy = toGraphology(graphFromEdges(4, Uint32Array.of(2, 0), Uint32Array.of(1, 1)));
  assert.equal(copy.nodes(), ['0', '1', '2', '3']);
  assert.equal(
    copy.mapEdges((_key, _attributes, a, b) => a + b),
    ['01', '12'],
  );
});

test.run();
