import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../graph/generators/index.ts';
import { BASE } from '../../simulator/model/configuration.fixture.ts';
import { countRuns, predictStart } from './predict.ts';

const PAIR = { seed: 1, down: [], reachable: [0, 1], sources: [0, 1] };
const piecesAt = (...ages) => ages.map((age) => ({ age, periods: 0 }));

function assertNear(actual, expected, tolerance) {
  assert.ok(Math.abs(actual - expected) <= tolerance, `${actual} is not near ${expected}`);
}

test('two nodes agree at the earlier of two uniform phases, after a third of a period', async () => {
  const periods = await predictStart({ ...BASE, graph: complete(2) }, PAIR, piecesAt(3, 9), 5);
  assertNear(periods, 1 / 3, 1e-9);
});

test('a node that is down wastes the turns that pick it, and is not waited for', async () => {
  // Each turn succeeds with 1/2, and turns come at 1/3, 2/3, 4/3, 5/3 and so on.
  const periods = await predictStart(BASE, { ...PAIR, down: [2] }, piecesAt(3, 9), 3000);
  assertNear(periods, 7 / 9, 0.03);
});

test('the age of the cluster matters to memory', async () => {
  // Complex memory lowers the weight of the survivor twice as often, and so comes to pick the node that is down.
  const configuration = { ...BASE, memory: 'complex' };
  const scenario = { ...PAIR, down: [2], sources: [0] };
  const predictAt = (age) => predictStart(configuration, scenario, piecesAt(age), 1000);
  assert.ok((await predictAt(20)) > 1.05 * (await predictAt(0)));
});

test('news that cannot reach a node takes forever', async () => {
  const weights = Float64Array.of(1, 0, 1, 0, 1, 0);
  const scenario = { ...PAIR, down: [0], reachable: [1, 2], sources: [1] };
  assert.is(await predictStart({ ...BASE, weights }, scenario, piecesAt(1), 1), Infinity);
});

test('a large, dense graph gets fewer runs, but some for each start', () => {
  const starts = new Array(5).fill({ pieces: piecesAt(40, 90) });
  assert.equal(
    [10, 300, 1000].map((nodes) => countRuns(complete(nodes), starts)),
    [80, 7, 4],
  );
});

test.run();
