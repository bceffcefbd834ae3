import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createFactList } from '../../../../simulator/engine/live/trace.ts';
import { createLiveFeed } from '../../../../simulator/record/live-feed.ts';
import { readTraceFile } from '../../../../simulator/record/trace-file.ts';
import { createDirectoryStorage } from '../../../../storage/index.ts';
import { inResults, reader, refused, runInto } from './reading.fixture.ts';

const STORED = fileURLToPath(
  new URL('../../../../../testing/data/results/format-2', import.meta.url),
);
const SPEC = {
  protocol: 'flood',
  items: 3,
  latency: '10ms..90ms',
  repetitions: 2,
  randomInitialization: undefined,
};

test('summarizes a simulation in time, and records its runs with the names of the graph', () =>
  inResults(async (storage) => {
    const { plan, rows } = await runInto(storage, 'default', { spec: SPEC });
    const client = reader(storage);
    const { summaries, repetitions, isLive } = await client.getTimedSimulation({
      folder: plan.folder,
    });
    const [{ graph, runs, outcomes, fields }] = summaries;
    assert.equal(
      [graph, runs, repetitions, isLive, fields.protocol],
      ['karate', 2, 2, false, 'flood'],
    );
    assert.is(outcomes.max_ms, (rows[0].max_ms + rows[1].max_ms) / 2);
    const place = { folder: plan.folder, graph, run: 2 };
    const { recording } = await client.getRecording({ place, item: 3 });
    assert.equal(
      [recording.item, recording.begin, recording.hops.length, recording.network.sources.length],
      [3, 6000, 34, 78],
    );
    assert.is(recording.outcomes.max_ms.toFixed(4), rows[1].max_ms.toFixed(4));

    const refusal = (request, code) => refused(client.getRecording({ place, ...request }), code);
    assert.match(
      await refusal({ item: 4 }, Code.InvalidArgument),
      "4 is beyond the run's items: use 1 for the first and at most 3",
    );
    assert.match(await refusal({ predicted: true }, Code.InvalidArgument), 'only live runs');
    assert.match(
      await refusal({ place: undefined }, Code.InvalidArgument),
      'place: this field is required',
    );
    assert.match(await refusal({ place: { ...place, run: 3 } }, Code.NotFound), 'no run 3');
    const inRounds = { ...place, folder: (await runInto(storage, 'default')).plan.folder };
    assert.match(
      await refusal({ place: inRounds }, Code.FailedPrecondition),
      'a round-based simulation',
    );
  }));

test('a replay shows the graph that its run drew', async () => {
  const results = join(STORED, 'time-run-graphs');
  const client = reader(createDirectoryStorage(results));
  const graphs = new Set();
  for (const run of [1, 2, 3]) {
    const place = { folder: readdirSync(results)[0], graph: '16-nodes', run };
    const { network, messages } = (await client.getRecording({ place })).recording;
    const edges = network.sources.map((node, edge) => `${[node, network.targets[edge]].sort()}`);
    for (const [at, sender] of messages.senders.entries())
      assert.ok(edges.includes(`${[sender, messages.receivers[at]].sort()}`));
    graphs.add(edges.join());
  }
  assert.is(graphs.size, 3);
});

test('shows no replay that differs from the stored row', () =>
  inResults(async (storage, path) => {
    const { plan, rows } = await runInto(storage, 'default', { spec: SPEC });
    const file = join(path, 'results', plan.folder, 'runs.csv');
    writeFileSync(file, readFileSync(file, 'utf8').replace(`,${rows[0].mean_ms},`, ',1,'));
    const call = reader(storage).getRecording({ place: { folder: plan.folder, graph: 'karate' } });
    assert.match(
      await refused(call, Code.FailedPrecondition),
      'the replayed value of "mean_ms" differs from the stored',
    );
  }));

test('opens the runs in time that releases have stored, and the predictions of the live ones', async () => {
  const seen = { simulated: 0, live: 0 };
  // This server has no custom protocols, and a rumor that is lost at once has no messages.
  for (const name of readdirSync(STORED).filter((one) =>
    /^(time|live)-(?!own|described|.*(imports|no-items|lost-rumor|sources-down))/.test(one),
  )) {
    const client = reader(createDirectoryStorage(join(STORED, name)));
    for (const { folder } of (await client.listSimulations({})).timed) {
      const { summaries, isLive } = await client.getTimedSimulation({ folder });
      for (const { graph, execution } of summaries.filter(({ runs }) => runs > 0)) {
        const place = { folder, graph, execution };
        const { recording } = await client.getRecording({ place });
        assert.equal(
          [recording.isLive, recording.messages.left.length > 0],
          [isLive, true],
          folder,
        );
        if (isLive)
          assert.not.ok((await client.getRecording({ place, predicted: true })).recording.isLive);
        seen[isLive ? 'live' : 'simulated']++;
      }
    }
  }
  assert.ok(seen.simulated >= 3 && seen.live >= 3, JSON.stringify(seen));
});

test('follows a live run by its feed, until that is gone', () =>
  inResults(async (storage, path) => {
    cpSync(join(STORED, 'live-half-finished'), join(path, 'results'), { recursive: true });
    const place = { folder: '10-nodes-default-e097c920', graph: '10-nodes', execution: 1, run: 5 };
    const file = join(
      STORED,
      'live-flood',
      place.folder,
      '_gossip/10-nodes/run-5/10-nodes-default_trace.csv.gz',
    );
    const list = createFactList();
    const { hosts } = await readTraceFile(readFileSync(file), file, place, list);
    const early = list.take()[0].subarray(0, 6 * 4);
    const feed = createLiveFeed(storage);
    feed.add(place, () => ({ hosts, facts: [early], until: early.at(-6) + 1 }));
    while ((await Array.fromAsync(storage.list('.live.'))).length === 0);
    const client = reader(storage);
    const { recording } = await client.getRecording({ place, item: 1 });
    assert.equal(
      [recording.isRunning, recording.messages.left.length, recording.hops.length],
      [true, 3, 1],
    );
    assert.equal((await client.listSimulations({})).problems, []);
    await feed.clear();
    assert.match(
      await refused(client.getRecording({ place }), Code.FailedPrecondition),
      'not finished yet',
    );
  }));

test.run();
