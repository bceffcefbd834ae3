import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, graphYaml, inFolder } from '../command.fixture.ts';

const PATH = '0 1\n1 2\n';

test('only a graph file out.NAME gives the name NAME', () =>
  inFolder(
    {
      'out.2024/path.txt': PATH,
      'out.club': PATH,
      'out.old.yaml': graphYaml('star', ['0 1 2', '1', '2']),
      'out.new.yaml': 'graphs: out.club\n',
    },
    async (folder) => {
      const results = ['--results', join(folder, 'results')];
      for (const [command, path, name, graph] of [
        ['run', 'out.2024', 'out', 'path'],
        ['run', 'out.club', 'club', 'club'],
        ['run', 'out.old.yaml', 'out.old', 'star'],
        ['study', 'out.new.yaml', 'out.new', 'club'],
      ]) {
        const { stdout, stderr } = await gossip(command, join(folder, path), ...results);
        assert.match(stderr, `results/${name}-default-`);
        assert.match(stdout, graph);
      }
    },
  ));

test('an example is found outside a clone, unless the folder has a file of that name', () =>
  inFolder({ 'examples/gnutella.yaml': graphYaml('star', ['0 1 2', '1', '2']) }, async (folder) => {
    const before = process.cwd();
    const run = (name: string) => gossip('run', `examples/${name}.yaml`, '--repetitions', '1');
    process.chdir(folder);
    try {
      const shipped = await run('karate');
      assert.is(shipped.code, 0, shipped.stderr);
      assert.match(shipped.stderr, 'examples/karate.yaml is not in this folder');
      assert.match((await run('gnutella')).stdout, 'star');
      assert.match((await run('none')).stderr, 'examples/none.yaml: there is no such file');
    } finally {
      process.chdir(before);
    }
  }));

test.run();
