import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { asStored, filesBelow, gossip, inFolder } from '../command.fixture.ts';

const FILES = { 'g.csv': 'source,target\n=1+1,@ann\n@ann,-5\n-5,+x\n+x,"=A1,B1"\n' };

test('measure --nodes guards labels, and --communities reads them back', () =>
  inFolder(FILES, async (folder) => {
    const [graph, table, results] = ['g.csv', 'nodes.csv', 'out'].map((one) => join(folder, one));
    await gossip('measure', graph, '--nodes', '--only', 'community', '--output', table);
    const lines = filesBelow(folder)['nodes.csv'].trim().split('\n').slice(1);
    assert.equal(
      lines.map((line) => line.slice('g,'.length, -2)),
      ["'=1+1", "'@ann", '-5', "'+x", `"'=A1,B1"`],
    );
    const { code, stderr } = await gossip(
      'run',
      graph,
      '--communities',
      table,
      '--results',
      results,
    );
    assert.is(code, 0, stderr);
    const [, manifest] = Object.entries(filesBelow(results)).find(([path]) =>
      /manifest/.test(path),
    );
    assert.is(
      JSON.parse(manifest).graphs[0].communities,
      lines.map((line) => line.at(-1)).join(' '),
    );
  }));

test('run and results guard cells, but stored files have exact texts', () =>
  inFolder(FILES, async (folder) => {
    const results = join(folder, 'out');
    const flags = ['--start', 'source', '--source', '=1+1', '--seed', '1', '--format', 'csv'];
    const run = await gossip('run', join(folder, 'g.csv'), ...flags, '--results', results);
    assert.match(run.stdout, ",source,'=1+1,");
    assert.is((await gossip('results', results, '--format', 'csv')).stdout, run.stdout);
    const stored = (name: string) =>
      Object.entries(filesBelow(results)).find(([path]) => path.endsWith(name))[1];
    assert.is(stored('/runs.csv'), asStored(run.stdout, stored('/runs.csv')).replaceAll("'=", '='));
    assert.match(stored('/nodes.csv'), '0,=1+1\n1,@ann\n');
    assert.is((await gossip('verify', results)).code, 0);
  }));

test.run();
