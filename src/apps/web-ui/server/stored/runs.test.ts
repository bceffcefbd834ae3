import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseRounds } from '../../../../analysis/results/index.ts';
import { memoryStorage, publishedObjects } from '../../../../analysis/results/storage.fixture.ts';
import type { HistoryKind } from '../../../../simulator/manifests/create-manifest.ts';
import { openStrategies } from '../../../../simulator/plugins/index.ts';
import { changesKey, historyKey, manifestKey } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { createHistoryDecoder } from '../../replay/history-decoder.ts';
import { inResults, karate, reader, refused, runInto } from './reading.fixture.ts';

const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';
const OWN_STRATEGIES = fileURLToPath(
  new URL('../../../../../examples/strategies', import.meta.url),
);

type Client = ReturnType<typeof reader>;
type Place = { folder: string; graph: string; execution?: number; run?: number };

/** Returns the values of all nodes by round, from the service. */
async function valuesByRound(client: Client, place: Place, rounds: number): Promise<number[][]> {
  const values: number[][] = [];
  for (let round = 0; round <= rounds; round++) {
    values.push((await client.getValues({ place, round })).values);
  }
  return values;
}

/** Returns the values of all nodes by round, from a stored history. */
async function storedValues(storage: Storage, key: string): Promise<number[][]> {
  const text = new TextDecoder().decode((await storage.get(key))!);
  return parseRounds(key, text)!.map(({ nodes }) => Object.values(nodes) as number[]);
}

/** Checks that the service repeats the second run of a simulation with one execution. */
async function assertReplaysStoredRun(storage: Storage, { folder, name }, graph: string) {
  const place = { folder, graph, execution: 1, run: 2 };
  const key = historyKey({ simulation: name, executions: 1, repetitions: 6, ...place });
  const stored = await storedValues(storage, key);
  assert.equal(await valuesByRound(reader(storage), place, stored.length - 1), stored);
}

const placeOf = (folder: string, executions: number, execution: number, run: number) => ({
  simulation: 'club-weighted-factor-memory',
  folder,
  graph: 'karate',
  execution,
  executions,
  run,
  repetitions: 6,
});

test('executes a run again with the same rounds as stored', () =>
  inResults(async (storage) => {
    const { plan, rows } = await runInto(storage, 'weighted_factor_memory', {
      spec: { factor: [1.5, 3] },
    });
    const client = reader(storage);
    for (const [execution, run] of [
      [1, 1],
      [2, 5],
    ]) {
      const place = { folder: plan.folder, graph: 'karate', execution, run };
      const row = rows[(execution - 1) * 6 + run - 1];
      const key = historyKey(placeOf(plan.folder, 2, execution, run));
      const stored = await storedValues(storage, key);
      assert.equal(await valuesByRound(client, place, row.num_rounds), stored);
      const { initiators } = await client.getExchanges({ place, round: 1 });
      assert.is(initiators.length, 34);
      const call = client.getValues({ place, round: row.num_rounds + 1 });
      await refused(call, Code.OutOfRange);
      const decoder = createHistoryDecoder();
      for await (const { part } of client.readHistory({ place })) decoder.add(part!);
      assert.is(decoder.beginning?.lastRound, row.num_rounds);
    }
    const { name } = await client.getNode({
      place: { folder: plan.folder, graph: 'karate' },
      node: 33,
    });
    assert.is(name, '33');
  }));

test('executes a run on one of several graphs with a strategy that needs measures', () =>
  inResults(async (storage) => {
    const club = await karate();
    const graphs = [club, { ...club, name: 'other', graphType: 'copy' }];
    const { plan } = await runInto(storage, 'betweenness_community_probabilities', { graphs });
    await assertReplaysStoredRun(storage, plan, 'other');
  }));

test('executes the runs of strategies that learn, with their measures', () =>
  inResults(async (storage) => {
    const overdue = ['overdue', 'overdue_reach', 'overdue_betweenness'];
    for (const algorithm of [...overdue, 'timetable', 'untold', 'untold_betweenness']) {
      const { plan } = await runInto(storage, algorithm);
      await assertReplaysStoredRun(storage, plan, 'karate');
    }
  }));

test('executes a run of a built-in strategy that a custom one hides', () =>
  inResults(async (storage, path) => {
    const { plan } = await runInto(storage, 'timetable');
    writeFileSync(join(path, 'time_table.ts'), "throw new Error('it was run');");
    const client = reader(storage, { strategies: openStrategies([path]) });
    const place = { folder: plan.folder, graph: 'karate' };
    const expected = await reader(storage).getExchanges({ place, round: 1 });
    assert.equal(await client.getExchanges({ place, round: 1 }), expected);
  }));

test('executes a run with planted communities, instead of detecting them', () =>
  inResults(async (storage) => {
    const communities = Array.from({ length: 34 }, (_, node) => node % 2).join(',');
    const graphs = [{ ...(await karate()), communities }];
    const { plan } = await runInto(storage, 'community_based', {
      graphs,
      spec: { communities: 'planted' },
    });
    await assertReplaysStoredRun(storage, plan, 'karate');
  }));

for (const history of ['rounds', 'changes', 'none'] as HistoryKind[]) {
  test(`handles a missing strategy, with --history ${history}`, () =>
    inResults(async (storage) => {
      const strategies = openStrategies([OWN_STRATEGIES]);
      const { plan, rows } = await runInto(storage, 'low_degree', { strategies, history });
      const place = { folder: plan.folder, graph: 'karate', execution: 1, run: 3 };
      const own = reader(storage, { strategies });
      const simulated = await valuesByRound(own, place, rows[2].num_rounds);

      const client = reader(storage);
      const call = client.getValues({ place, round: 0 });
      if (history === 'none') {
        const said = await refused(call, Code.FailedPrecondition);
        assert.match(said, /no stored history.*low_degree is a custom strategy/);
        return;
      }
      assert.equal(await valuesByRound(client, place, rows[2].num_rounds), simulated);
      const exchanges = client.getExchanges({ place, round: 1 });
      const said = await refused(exchanges, Code.FailedPrecondition);
      assert.match(said, /low_degree is a custom strategy/);
    }));
}

test('rejects another strategy of the same name without revealing its path', () =>
  inResults(async (storage, path) => {
    const strategies = openStrategies([OWN_STRATEGIES]);
    const { plan } = await runInto(storage, 'low_degree', { strategies });
    writeFileSync(join(path, 'low_degree.ts'), "throw new Error('it was run');");
    const client = reader(storage, { strategies: openStrategies([path]) });
    const place = { folder: plan.folder, graph: 'karate' };
    const said = await refused(client.getExchanges({ place, round: 1 }), Code.FailedPrecondition);
    assert.match(said, /low_degree\.ts was not run: its SHA-256 is/);
    assert.not(said.includes(path), said);
    assert.is((await client.getValues({ place, round: 0 })).values.length, 34);
  }));

test('does not run a modified manifest', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'default', { history: 'none' });
    const key = manifestKey(plan.folder);
    const text = new TextDecoder().decode((await storage.get(key))!);
    await storage.put(
      key,
      text
        .replace('"schedule": "ascending"', '"schedule": "shuffled"')
        .replace('"schedule": "ascending"', '"schedule": "shuffled"'),
    );
    const place = { folder: plan.folder, graph: 'karate' };
    const said = await refused(reader(storage).getValues({ place }), Code.FailedPrecondition);
    assert.match(
      said,
      /the id \S+ in the manifest does not match the id computed from its content/,
    );
  }));

test('shows the stored history of the published system', async () => {
  const objects = publishedObjects(PUBLISHED);
  const { storage } = memoryStorage(objects);
  const client = reader(storage);
  const place = { folder: PUBLISHED, graph: 'holme-n10', execution: 1, run: 11 };
  const key = `${PUBLISHED}/holme-n10/exec-1/run-11/sim-wf_node_value_history.json`;
  const stored = await storedValues(storage, key);
  assert.equal(await valuesByRound(client, place, stored.length - 1), stored);
  const said = await refused(client.getNode({ place, node: 1, round: 1 }), Code.FailedPrecondition);
  assert.match(said, /no manifest.*stores no seed/);
  await refused(client.getValues({ place: { ...place, run: 12 } }), Code.NotFound);
  await refused(client.getValues({ place: { ...place, execution: 2 } }), Code.NotFound);
});

test('finds runs of the published system without folders for executions or runs', async () => {
  const all = publishedObjects(PUBLISHED, 1);
  for (const kept of ['', 'exec-1/', 'run-1/']) {
    const objects = Object.fromEntries(
      Object.entries(all).map(([key, text]) => [key.replace('exec-1/run-1/', kept), text]),
    );
    const place = { folder: PUBLISHED, graph: 'holme-n10' };
    const { values } = await reader(memoryStorage(objects).storage).getValues({ place });
    assert.is(values.length, 10);
  }
});

test('rejects invalid histories', async () => {
  const key = `${PUBLISHED}/holme-n10/exec-1/run-1/sim-wf_node_value_history.json`;
  const values = Array.from({ length: 10 }, (_, node) => node);
  const round = (nodes: unknown, round_num = 0) => JSON.stringify([{ round_num, nodes }]);
  for (const text of [
    '',
    '<script>',
    '[]',
    '{}',
    '[1]',
    'null',
    '[{"round_num":0}]',
    round({ ...values }, 1),
    round({ ...values, 3: '1' }),
    round({ ...values, 3: null }),
    round({ 0: 1 }),
    round({ 0: null }),
    round({ x: 1 }),
    round([1, 2]),
  ]) {
    const objects = { ...publishedObjects(PUBLISHED, 1), [key]: text };
    // The tests' other runs are folded into one.
    const client = reader(memoryStorage(objects).storage);
    const place = { folder: PUBLISHED, graph: 'holme-n10', execution: 1, run: 1 };
    const error = await client.getValues({ place }).then(
      () => assert.unreachable(text),
      (error) => error,
    );
    assert.ok(
      [Code.InvalidArgument, Code.FailedPrecondition].includes(error.code),
      `${text}: ${error}`,
    );
  }
});

test('rejects small files that contain huge histories', async () => {
  const nodes = 20_000;
  const all = Object.fromEntries(Array.from({ length: nodes }, (_, node) => [node, node]));
  const rounds = Array.from({ length: 1000 }, (_, round_num) => ({
    round_num,
    nodes: round_num === 0 ? all : {},
  }));
  const key = `${PUBLISHED}/holme-n10/exec-1/run-1/sim-wf_node_value_history.json`;
  const objects = { ...publishedObjects(PUBLISHED, 1), [key]: JSON.stringify(rounds) };
  const client = reader(memoryStorage(objects).storage);
  const place = { folder: PUBLISHED, graph: 'holme-n10', execution: 1, run: 1 };
  const said = await refused(client.getValues({ place }), Code.ResourceExhausted);
  assert.match(said, /has 1000 rounds of 20000 nodes/);
});

test('rejects missing and unfinished runs', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'default', { history: 'changes' });
    const { folder } = plan;
    const client = reader(storage);
    for (const [execution, run] of [
      [1, 7],
      [2, 1],
      [2 ** 32 - 1, 2 ** 32 - 1],
    ]) {
      const place = { folder, graph: 'karate', execution, run };
      assert.match(await refused(client.getValues({ place }), Code.NotFound), /there is no run/);
    }
    const at = { simulation: plan.name, folder, graph: 'karate', execution: 1, executions: 1 };
    assert.ok(await storage.get(changesKey({ ...at, run: 2, repetitions: 6 })));
    const begun: Storage = {
      ...storage,
      get: async (key) => (/runs\.csv|run-2\//.test(key) ? null : storage.get(key)),
      async *list(prefix) {
        for await (const key of storage.list(prefix)) if (!/runs\.csv|run-2\//.test(key)) yield key;
      },
    };
    const place = { folder, graph: 'karate', run: 2 };
    const said = await refused(reader(begun).getValues({ place }), Code.FailedPrecondition);
    assert.match(said, /run 2 .* is not finished yet/);
  }));

test.run();
