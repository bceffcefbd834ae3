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

test('a member that has failed stays, and one that has left goes', async () => {
  const statuses = { a: 'alive', b: 'alive' };
  const lists = {
    merge: () => Object.entries(statuses).map(([name, status]) => ({ name, status })),
  };
  const draw = async (built) =>
    create(GraphPictureSchema, { names: built.names, ...listEdgeEndpoints(built.graph) });
  const { states, down, report } = createKnownNodes(['a:1', 'b:1'], draw, undefined, lists);
  const set = (name, others) =>
    states.set(`${name}:1`, {
      name,
      clock: { members: others.length + 1 },
      neighbors: [...others].map((name) => ({ name })),
    });
  async function show() {
    const { graph, members } = await report();
    return [graph.names.join(''), members.map(({ name }) => name).join('')];
  }
  set('a', 'bc');
  set('b', 'a');
  statuses.c = 'alive';
  const joined = await report();
  assert.equal([joined.graph.names, joined.graph.targets], [[...'abc'], [1, 2]]);
  assert.equal(withoutDownNodes(joined).graph.names, [...'ab']);

  down.add('b:1');
  set('a', '');
  Object.assign(statuses, { b: 'failed', c: 'failed' });
  assert.equal(await show(), ['ab', 'abc']);
  Object.assign(statuses, { b: 'left', c: 'left' });
  assert.equal(await show(), ['a', 'a']);
});

test.run();
