import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { labelOf } from '../../../graph/index.ts';
import { readResources } from '../../../simulator/requests/index.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const FILES = {
  'names.txt': 'ann bob\nbob cid\ncid dan\n',
  'numbers.txt': '3 10\n10 20\n20 21\n',
  'headings.csv': 'source,target\nfrom,to\nto,u\nu,v\n',
  'blanks.csv': 'source,target\nann lee,bob\nbob,cid\n',
};
const SHORT = ['--protocol', 'hyparview', '--repetitions', '1', '--seed', '1'];

const run = (folder: string, graph: string, overlay: string, ...flags: string[]) =>
  gossip(
    'run',
    join(folder, graph),
    ...SHORT,
    '--results',
    join(folder, 'results'),
    '--overlay',
    join(folder, overlay),
    ...flags,
  );

/** Returns the names of the nodes in a graph file, and its number of edges. */
async function read(file: string) {
  const [{ graph }] = (await readResources([file])).graphs;
  const names = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  return [names.sort().join(), graph.edgeCount];
}

test('--overlay keeps the names of the nodes in each format, and replaces an earlier overlay', () =>
  inFolder(FILES, async (folder) => {
    for (const file of ['out.txt', 'out.adjlist', 'out.yaml']) {
      for (const [graph, names] of [
        ['names.txt', 'ann,bob,cid,dan'],
        ['numbers.txt', '10,20,21,3'],
        ['headings.csv', 'from,to,u,v'],
      ]) {
        const { stderr } = await run(folder, graph, file);
        assert.match(
          stderr,
          /overlay as it was at the end of run 1 of \S+ on \w+: 4 nodes and 6 edges\n/,
        );
        assert.equal(await read(join(folder, file)), [names, 6]);
      }
    }
    await run(folder, 'blanks.csv', 'out.yaml');
    assert.equal(await read(join(folder, 'out.yaml')), ['ann lee,bob,cid', 3]);
  }));

test('--overlay says what becomes of nodes that are down or alone, and of one-sided links', () =>
  inFolder(FILES, async (folder) => {
    const down = await run(folder, 'names.txt', 'out.yaml', '--crash', '1@0s');
    assert.match(down.stderr, '3 nodes and 3 edges. Omitted for being down: 1 node\n');
    const cut = ['--partition', '0.25@0s-900s', '--duration', '800s'];
    const listed = await run(folder, 'names.txt', 'out.txt', ...cut);
    assert.match(listed.stderr, '3 nodes and 3 edges. Omitted for having no neighbor: 1 node');
    for (const file of ['out.adjlist', 'out.yaml']) {
      const { stderr } = await run(folder, 'names.txt', file, ...cut);
      assert.match(stderr, '4 nodes and 3 edges. Without a neighbor: 1 node');
      assert.equal(await read(join(folder, file)), ['ann,bob,cid,dan', 3]);
    }
    // Only one end of a link has sent a shuffle over it by then.
    const early = ['--partition', '0.25@0s-900s', '--duration', '80s', '--items', '0'];
    const { stderr } = await run(folder, 'names.txt', 'out.yaml', ...early);
    assert.match(
      stderr,
      /Edges for which only one of the two nodes has the other in its view: [123]/,
    );
  }));

test('--overlay refuses what it cannot write, before anything is stored', () =>
  inFolder(FILES, async (folder) => {
    for (const [graph, file, flags, problem] of [
      ['names.txt', 'names.txt', [], /this file is an input/],
      ['names.txt', 'out.gexf', [], /it must end in one of \.yaml, /],
      ['names.txt', 'no/out.txt', [], /there is no folder/],
      [
        'blanks.csv',
        'out.txt',
        [],
        /cannot represent the node name .ann lee.; use a file that ends in/,
      ],
      ['names.txt', 'out.txt', ['--on', 'kubernetes'], /--overlay requires --on memory/],
    ]) {
      const { code, stderr } = await run(folder, graph, file, ...flags);
      assert.is(code, 2);
      assert.match(stderr, problem);
    }
    const swim = ['--nodes', '5', '--protocol', 'swim', '--results', join(folder, 'results')];
    const { stderr } = await gossip('run', ...swim, '--overlay', join(folder, 'out.txt'));
    assert.match(stderr, /partial views, .* as in --protocol hyparview/);
    assert.equal(filesBelow(folder), FILES);
  }));

test.run();
