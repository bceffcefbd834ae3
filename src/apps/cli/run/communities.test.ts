import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, simulationYaml } from '../command.fixture.ts';

const RING = '0 1\n1 2\n2 3\n3 4\n4 5\n5 0\n';
const BOTH = ['--algorithm', 'default,community_based', '--seed', '1', '--repetitions', '2'];

/** Runs a command that must succeed, and returns its output. */
async function said(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout + stderr;
}

test('stores the communities of a file with the results, where a repeat finds them', () =>
  inFolder(
    {
      'ring.txt': RING,
      'c.csv': '5,b\n4,a\n3,b\n2,a\n1,b\n0,a\n',
      'd.txt': '0 1 0 1 0 1'.replaceAll(' ', '\n'),
    },
    async (folder) => {
      const [graph, file, list] = ['ring.txt', 'c.csv', 'd.txt'].map((name) => join(folder, name));
      const results = join(folder, 'results');
      const run = ['run', graph, ...BOTH, '--results', results];
      await said(...run, '--communities', file);
      const files = filesBelow(results);
      // The same communities in another file give the same simulation.
      assert.match(
        await said(...run, '--communities', list),
        /4 of 4 runs, which were already finished/,
      );
      assert.match(
        await said(...run, '--communities', list, '--resume'),
        /4 of 4 runs, which were already finished/,
      );
      const manifest = Object.keys(files).find((path) => /based.*manifest/.test(path))!;
      assert.match(files[manifest], /"communities": "0 1 0 1 0 1"/);
      rmSync(graph);
      rmSync(file);
      assert.match(await said('verify', results), /4 of 4 equal/);
      const again = join(folder, 'again');
      await said('run', '--from', join(results, manifest), '--results', again);
      assert.equal(filesBelow(again)[manifest], files[manifest]);
      const { stderr } = await gossip(
        'run',
        '--from',
        join(results, manifest),
        '--communities',
        list,
      );
      assert.match(stderr, /--communities cannot be combined with --from/);
    },
  ));

slow(test)('finds a graph that is too large for the results, with and without communities', () => {
  const nodes = Array.from({ length: 90_000 }, (_, node) => node);
  const edges = nodes.map((node) => `${node} ${(node + 1) % nodes.length}\n`).join('');
  const communities = nodes.map((node) => `${node % 3}\n`).join('');
  return inFolder({ 'ring.txt': edges, 'c.txt': communities }, async (folder) => {
    const [graph, file, results] = ['ring.txt', 'c.txt', 'r'].map((name) => join(folder, name));
    const flags = ['--communities', file, '--max-rounds', '1', '--history', 'none'];
    await said('run', graph, ...BOTH, ...flags, '--results', results);
    rmSync(file);
    assert.not(Object.keys(filesBelow(results)).some((path) => path.endsWith('graph.json')));
    assert.match(await said('verify', results), /4 of 4 equal/);
    const archive = join(folder, 'a.tar.gz');
    assert.not.match(
      await said('results', 'export', results, 'ring-default', '--output', archive),
      /has no graph/,
    );
  });
});

test('requires the nodes of the communities file only in the graphs that are used', () =>
  inFolder(
    {
      'a.txt': RING,
      'b.txt': '0 1\n1 2\n',
      'c.csv': 'node,community\n0,0\n1,0\n2,0\n3,1\n4,1\n5,1\n',
      'sim.yaml': simulationYaml('sim', 'algorithm: community_based').replace(
        'series: tests',
        'name: a',
      ),
    },
    async (folder) => {
      const [a, b, file, simulation] = ['a.txt', 'b.txt', 'c.csv', 'sim.yaml'].map((name) =>
        join(folder, name),
      );
      const flags = ['--communities', file, '--results', join(folder, 'results')];
      const { code, stderr } = await gossip('run', a, b, ...BOTH, ...flags);
      assert.is(code, 2);
      assert.match(stderr, /c\.csv, line 5: graph b has no node "3"/);
      await said('run', a, b, simulation, ...flags);
      assert.match(await said('plan', a, '--communities', file), /It fits/);
      const typed = await gossip('run', a, '--communities', 'plantd');
      assert.match(
        typed.stderr,
        /plantd: there is no such file; use "louvain", "planted", or the name of a file/,
      );
    },
  ));

test.run();
