import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GraphPictureSchema } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { listEdgeEndpoints } from '../replay/edges.ts';
import { createKnownNodes, withoutDownNodes } from './known-nodes.ts';

test('a node keeps its place while it is down, until it is forgotten', async () => {
  const { states, down, report } = createKnownNodes(
    ['silent:1', 'a:1', 'b:1', 'c:1'],
    async ({ names }) => create(GraphPictureSchema, { names, x: [...names.keys()] }),
  );
  down.add('silent:1');
  for (const [name, neighbor] of ['cb', 'ba', 'ab'])
    states.set(`${name}:1`, { name, neighbors: [{ name: neighbor }] });
  const before = await report();
  assert.equal(before.addresses, ['a:1', 'b:1', 'c:1']);

  down.add('a:1');
  const stopped = await report();
  assert.equal(stopped, { ...before, isDown: [true, false, false] });
  assert.is(stopped.graph, before.graph);
  const { names, x, sources, targets } = withoutDownNodes(stopped).graph;
  assert.equal([names, x, sources, targets], [['b', 'c'], [1, 2], [0], [1]]);

  states.delete('a:1');
  assert.equal((await report()).graph.names, ['b', 'c']);
});

test('the picture stays when a node leaves, although its neighbor no longer lists it', async () => {
  const { states, down, report } = createKnownNodes(['a:1', 'b:1'], async ({ names }) =>
    create(GraphPictureSchema, { names }),
  );
  states.set('a:1', { name: 'a', neighbors: [{ name: 'b' }] });
  states.set('b:1', { name: 'b', neighbors: [{ name: 'a' }] });
  const { graph } = await report();
  down.add('a:1');
  states.set('b:1', { name: 'b', neighbors: [] });
  assert.is((await report()).graph, graph);
});

test('members appear when another lists them, and go when none does', async () => {
  const { states, down, report } = createKnownNodes(['a:1', 'b:1'], async (built) =>
    create(GraphPictureSchema, { names: built.names, ...listEdgeEndpoints(built.graph) }),
  );
  const set = (name, others) =>
    states.set(`${name}:1`, {
      name,
      clock: { members: others.length + 1 },
      neighbors: [...others].map((name) => ({ name })),
    });
  const shown = async () => (await report()).graph.names.join('');
  set('a', 'b');
  set('b', 'a');
  assert.is(await shown(), 'ab');
  set('a', 'bc');
  const joined = await report();
  assert.equal([joined.graph.names, joined.graph.targets], [[...'abc'], [1, 2]]);
  assert.equal(withoutDownNodes(joined).graph.names, [...'ab']);

  down.add('b:1');
  assert.equal((await report()).isDown, [false, true]);
  set('a', 'c');
  assert.is(await shown(), 'ac');
  down.add('a:1');
  assert.is(await shown(), 'a', 'nothing says whether the last one has left');
});

test('a member that is down stays if the neighbors are not all members', async () => {
  const { states, down, report } = createKnownNodes(['a:1', 'b:1'], async ({ names }) =>
    create(GraphPictureSchema, { names }),
  );
  for (const name of 'ab')
    states.set(`${name}:1`, { name, clock: { members: 100 }, neighbors: [{ name: 'c' }] });
  down.add('b:1');
  assert.equal((await report()).isDown, [false, true]);
});

test.run();
