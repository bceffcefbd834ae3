/** The meaning of each field of `faults` and `until`, as docs/concepts/faults.md describes it. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type SimulateOptions, simulate } from './index.ts';

const NODES = 20;
const COMPLETE = Array.from({ length: NODES }, (_, a) =>
  Array.from({ length: a }, (_, b) => `${a} ${b}`),
)
  .flat()
  .join('\n');

/** Executes one run for a fixed number of rounds. Returns its row, and the values of all nodes by round. */
async function run(faults: SimulateOptions['faults'], more: SimulateOptions = {}) {
  const { rows, rounds } = await simulate(COMPLETE, {
    seed: 1,
    repetitions: 1,
    aggregate: 'mean',
    until: { fixed: 12 },
    faults,
    ...more,
    rounds: true,
  });
  return { row: rows[0], values: rounds[0] };
}

test('loss: this share of the messages is lost', async () => {
  const { row } = await run({ loss: 0.2 }, { until: { fixed: 500 } });
  assert.ok(Math.abs((row.lost as number) / (row.messages as number) - 0.2) < 0.02);
});

test('crash at: the nodes keep their value from this round on, and the others go on', async () => {
  const { values, row } = await run({ crash: { nodes: [3, 4], at: 4 } });
  for (const node of [3, 4]) {
    assert.is.not(values[2][node], values[3][node]);
    for (const later of values.slice(3)) assert.is(later[node], values[3][node]);
  }
  assert.is.not(values[10][5], values[11][5]);
  assert.ok(Math.abs((row.sum_down as number) - values[3][3] - values[3][4]) < 1e-9);
});

test('crash rate, recover, amnesia: nodes come back, with their start value', async () => {
  const crash = { rate: 0.3, recover: 2, amnesia: true };
  const { values } = await run({ crash }, { aggregate: 'minimum', start: 'numbers' });
  const forgot = values.flatMap((now, round) =>
    [...now].filter(
      (value, node) => round > 0 && node > 0 && value === node && values[round - 1][node] < node,
    ),
  );
  assert.ok(forgot.length > 3, String(forgot));
  const kept = await run({ crash: { ...crash, amnesia: false } }, { aggregate: 'minimum' });
  for (const [round, now] of kept.values.entries()) {
    for (const [node, value] of now.entries()) {
      assert.ok(round === 0 || value <= kept.values[round - 1][node]);
    }
  }
});

test('churn: nodes are down for the expected share of time', async () => {
  const churn = { session: { mean: 30 }, pause: { mean: 10 } };
  const { row } = await run({ churn }, { until: { fixed: 3000 } });
  // Each node that is up starts an exchange in each round.
  assert.ok(Math.abs(row.exchanges / (3000 * NODES) - 0.75) < 0.03, String(row.exchanges));
});

test('pause: the nodes keep their value in these rounds, and then go on', async () => {
  const { values } = await run({ pause: { nodes: [7], from: 2, until: 5 } });
  const own = values.map((now) => now[7]);
  assert.equal(own.slice(1, 5), Array(4).fill(own[1]));
  assert.is.not(own[5], own[4]);
});

test('partition: no value crosses in these rounds; one way, only from the others to the chosen nodes', async () => {
  const side = Array.from({ length: 8 }, (_, node) => node);
  const informed = async (source: number, oneWay: boolean) => {
    const partition = { nodes: side, from: 1, until: 9, oneWay };
    const { values } = await run({ partition }, { aggregate: 'minimum', start: 'source', source });
    const count = (round: number, isSide: boolean) =>
      [...values[round]].filter((value, node) => value === 0 && node < 8 === isSide).length;
    return [count(8, true), count(8, false), count(12, true) + count(12, false)];
  };
  assert.equal(await informed(0, false), [8, 0, NODES]);
  assert.equal(await informed(19, false), [0, 12, NODES]);
  assert.equal(await informed(0, true), [8, 0, NODES]);
  assert.equal(await informed(19, true), [8, 12, NODES]);
});

test('partition: a community can be cut off', async () => {
  const communities = Array.from({ length: NODES }, (_, node) => (node < 8 ? 1 : 2)).join(',');
  const { readGraph } = await import('./index.ts');
  const graph = { ...(await readGraph(COMPLETE)), communities };
  const { rows } = await simulate(graph, {
    start: 'source',
    source: 0,
    communities: 'planted',
    until: { fixed: 8 },
    repetitions: 1,
    seed: 1,
    faults: { partition: { community: 1, from: 1, until: 20 } },
  });
  assert.is(rows[0].reached, 8 / NODES);
});

test('until: each rule ends the run at its first round', async () => {
  const options = { aggregate: 'minimum', start: 'source', source: 0 } as const;
  const pause = { nodes: [5], from: 1, until: 30 };
  const endOf = async (until: SimulateOptions['until']) => {
    const { row, values } = await run({ pause }, { ...options, until });
    assert.is(row.converged, true);
    assert.is(row.num_rounds, values.length - 1);
    return { row, values };
  };
  const up = await endOf({});
  assert.is(up.row.reached, (NODES - 1) / NODES);
  assert.is(up.row.value, 0);
  assert.is((await endOf({ rounds: 3 })).row.num_rounds, up.row.num_rounds + 2);
  assert.ok((await endOf({ among: 'all' })).row.num_rounds >= 30);
  const { values } = await endOf({ coverage: 0.5 });
  const holding = values.map((now) => now.filter((value) => value === 0).length);
  assert.ok(holding.at(-1)! >= NODES / 2 && holding.at(-2)! < NODES / 2);
  assert.is((await endOf({ fixed: 7 })).row.num_rounds, 7);
});

test('until: rejects rules that exclude each other', async () => {
  for (const [until, more, problem] of [
    [{ coverage: 0.5, fixed: 3 }, {}, /keep only one of them/],
    [{ fixed: 30 }, { maxRounds: 20 }, /"until.fixed": "maxRounds" stops runs after 20/],
    [
      { rounds: 2 },
      { interest: { k: 1 }, start: 'source', aggregate: 'minimum' },
      /"until": with "interest".*remove one/,
    ],
  ] as const) {
    const error = await run({}, { until, ...more }).catch((error: Error) => error);
    assert.instance(error, Error);
    assert.match((error as Error).message, problem);
  }
});

test.run();
