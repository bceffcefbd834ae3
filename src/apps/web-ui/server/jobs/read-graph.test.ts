import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { file, refused, withJobs } from './jobs.fixture.ts';

const GRID = `apiVersion: gossip.io/v1
kind: Graph
metadata: {name: field}
spec:
  generate: {family: grid, rows: 3, columns: 4}
`;

test('reads, generates and refuses graphs as for a simulation', () =>
  withJobs({ limits: { nodes: 12, runs: 1, atOnce: 1, waiting: 1 } }, async ({ jobs }) => {
    const sizeOf = async (name: string, content: string, graph: string) => {
      const { graph: read } = await jobs.read({
        files: [file(name, content)],
        examples: [],
        graph,
      });
      return [read.nodeCount, read.edgeCount];
    };
    assert.equal(await sizeOf('triangle.txt', 'a b\nb c\nc a\n', 'triangle'), [3, 3]);
    assert.equal(await sizeOf('grid.yaml', GRID, 'field'), [12, 17]);

    const large = await refused(sizeOf('grid.yaml', GRID.replace('3', '4'), 'field'));
    assert.is(large.code, Code.ResourceExhausted);
    const wrong = await refused(sizeOf('grid.yaml', GRID.replace('rows: 3', 'rows: 0'), 'field'));
    assert.equal([wrong.code, wrong.problems[0].file], [Code.InvalidArgument, 'grid.yaml']);
    const missing = await refused(sizeOf('triangle.txt', 'a b\n', 'other'));
    assert.match(missing.text, /matches no graph/);
    const path = await refused(sizeOf('../a.txt', 'a b\n', 'a'));
    assert.match(path.text, /path/);
    assert.equal(jobs.list(), []);
  }));

test.run();
