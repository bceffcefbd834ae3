import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

test('reads the edges of DIMACS and PACE files, and their nodes without edges', async () => {
  for (const content of ['c "by x\np edge 4 2\ne 1 2\nn 1 5\ne 2 3\n', 'p tw 4 2\n1 2\n2 3\n']) {
    const source = await read(content);
    assert.equal([edgesOf(source), source.graph.nodeCount, source.warnings], ['1–2 2–3', 4, []]);
  }
});

test('reads arcs with their lengths', async () => {
  const source = await read('p sp 3 3\na 1 2 7\na 2 1 7\na 2 3 8\n', 'g.gr', {
    direction: 'mutual',
  });
  assert.is(edgesOf(source, 'weight'), '1–2:7');
});

test('rejects a file that contradicts its first line', async () => {
  assert.match(await messageOf(read('p edge 3 3\ne 1 2\n')), /declares 3 edges, but has 1/);
  assert.match(await messageOf(read('p edge 3 1\ne 1 4\n')), /line 2: found "4"/);
  assert.match(await messageOf(read('p edge 999999999 1\ne 1 4\n')), /nodes have no edge/);
});

test.run();
