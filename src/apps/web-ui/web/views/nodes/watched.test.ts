import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  GraphPictureSchema,
  WatchedNodesSchema,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { createHistoryEncoder } from '../../../replay/index.ts';
import { byRound } from '../../charts/lines.ts';
import { initialWatchedState, withMessage } from './watched.ts';

const encoder = (start: number[]) =>
  createHistoryEncoder({ aggregate: 'minimum', tolerance: 0, start: Float64Array.from(start) });
const graph = (...names: string[]) => create(GraphPictureSchema, { names });

test('collects graph, rounds and problems, and starts again with the next graph', () => {
  let watched = withMessage(initialWatchedState(), { problems: ['b does not answer'] });
  assert.equal(watched.problems, ['b does not answer']);
  watched = withMessage(watched, { graph: graph('a', 'b', 'c'), problems: [] });
  const rounds = encoder([1, 2, 3]);
  for (const [round, values] of [
    [3, [1, 2, 3]],
    [5, [1, 1, 3]],
  ] as const) {
    rounds.add(round, Float64Array.from(values));
    watched = withMessage(watched, { part: rounds.flush()!, problems: [] });
  }
  assert.equal(watched.picture?.names, ['a', 'b', 'c']);
  assert.equal(byRound(watched.history.decoder.rounds, 'distinct'), [null, null, null, 3, null, 2]);
  assert.equal(byRound(watched.history.decoder.rounds, 'spread'), [null, null, null, 2, null, 2]);
  watched = withMessage(watched, { graph: graph('x'), problems: [] });
  assert.equal(watched.history.decoder.rounds, []);
  assert.equal(byRound([], 'spread'), []);
});

test('keeps the graph of node services while it is the same, and the report before', () => {
  const receive = (watched, report) =>
    withMessage(watched, {
      nodeServices: report && create(WatchedNodesSchema, report),
      problems: [],
    });
  const first = receive(initialWatchedState(), { graph: graph('a') });
  const second = receive(first, { graph: graph('a') });
  assert.is(second.services.report.graph, first.services.report.graph);
  assert.is(second.services.before, first.services.report);
  assert.is(receive(second, undefined).services, second.services);
  assert.equal(receive(second, { graph: graph('b') }).services.report.graph.names, ['b']);
  assert.is(receive(second, {}).services, null);
});

test.run();
