import { EventEmitter, once } from 'node:events';
import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GraphPictureSchema } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { collectNodes, withoutDownNodes } from './watched-nodes.ts';

test('a node keeps its place while it is down, until it is forgotten', async () => {
  const reports = new EventEmitter();
  const next = async () => (await once(reports, 'report'))[0];
  const { update, forget } = collectNodes(
    ['silent:1', 'a:1', 'b:1', 'c:1'],
    async ({ names }) => create(GraphPictureSchema, { names, x: [...names.keys()] }),
    (watched) => reports.emit('report', watched),
  );
  update('silent:1', null);
  for (const [name, neighbor] of ['cb', 'ba', 'ab'])
    update(`${name}:1`, { name, neighbors: [{ name: neighbor }] });
  const before = await next();
  assert.equal(before.addresses, ['a:1', 'b:1', 'c:1']);

  update('a:1', null);
  const stopped = await next();
  assert.equal(stopped, { ...before, isDown: [true, false, false] });
  assert.is(stopped.graph, before.graph);
  const { names, x, sources, targets } = withoutDownNodes(stopped).graph;
  assert.equal([names, x, sources, targets], [['b', 'c'], [1, 2], [0], [1]]);

  update('a:1', before.nodes[0]);
  assert.equal(await next(), before);
  forget('a:1');
  assert.equal((await next()).graph.names, ['b', 'c']);
});

test.run();
