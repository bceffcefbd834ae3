import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { filesBelow, gossip, graphYaml, inFolder, KARATE } from '../command.fixture.ts';

/** The karate graph with text labels, one line per edge. */
const LINES = (
  parse(readFileSync(KARATE, 'utf8')) as { spec: { adjacencyList: string[] } }
).spec.adjacencyList.flatMap((line) => {
  const [node, ...neighbors] = line.replace(',', '').trim().split(' ');
  return neighbors.map((neighbor) => `v${node} v${neighbor}`);
});

const NOTICE = "; nodes take turns in the file's order";

test('warns that the order of lines matters, and --order-nodes name makes the rounds equal', () =>
  inFolder(
    { 'a/k.txt': LINES.join('\n'), 'b/k.txt': LINES.toReversed().join('\n') },
    async (folder) => {
      const results = join(folder, 'results');
      const run = async (file: string, ...args: string[]) => {
        const said = await gossip(
          'run',
          join(folder, file),
          '--results',
          results,
          '--format',
          'csv',
          '--start',
          'source',
          '--source',
          'v1',
          '--repetitions',
          '20',
          '--seed',
          '1',
          ...args,
        );
        assert.is(said.code, 0, said.stderr);
        return said;
      };
      const a = await run('a/k.txt');
      const b = await run('b/k.txt');
      assert.is.not(a.stdout, b.stdout);
      const ranked = ['--algorithm', 'default,default_memory'];
      const { stderr } = await run('a/k.txt', ...ranked);
      assert.match(stderr, NOTICE);
      assert.match(stderr, '--order-nodes name');
      assert.is((await run('a/k.txt', '--order-nodes', 'file')).stdout, a.stdout);

      const byName = await run('a/k.txt', '--order-nodes', 'name');
      assert.is((await run('b/k.txt', '--order-nodes', 'name')).stdout, byName.stdout);
      assert.not.match((await run('a/k.txt', '--order-nodes', 'name', ...ranked)).stderr, NOTICE);
      assert.not.match((await run('a/k.txt', '--schedule', 'shuffled', ...ranked)).stderr, NOTICE);

      const files = filesBelow(results);
      const [manifest] = Object.keys(files).filter((path) =>
        files[path].includes('"orderNodes": "name"'),
      );
      const again = join(folder, 'again');
      const repeated = await gossip('run', '--from', join(results, manifest), '--results', again);
      assert.is(repeated.code, 0, repeated.stderr);
      const made = Object.entries(filesBelow(again));
      assert.ok(made.length > 20);
      for (const [path, text] of made) assert.is(text, files[path], path);
      const verified = await gossip('verify', again, join(folder, 'b/k.txt'), '--sample', '3');
      assert.is(verified.stdout, '3 of 3 equal\n', verified.stderr);
    },
  ));

test('warns that --order-nodes has no effect on integer labels', () =>
  inFolder({ 'g.yaml': graphYaml('g', ['0 1 2', '1', '2']) }, async (folder) => {
    const run = (...args: string[]) =>
      gossip(
        'run',
        join(folder, 'g.yaml'),
        '--results',
        join(folder, 'results'),
        '--seed',
        '1',
        '--repetitions',
        '3',
        '--format',
        'csv',
        ...args,
      );
    const plain = await run();
    assert.is(plain.stderr.includes('orderNodes'), false);
    for (const order of ['file', 'name']) {
      const { stdout, stderr } = await run('--order-nodes', order);
      assert.is(stdout, plain.stdout);
      assert.match(stderr, 'g: --order-nodes has no effect: the node labels are integers');
    }
  }));

test.run();
