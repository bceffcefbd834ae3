import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { HistoryKind } from '../../../../simulator/manifests/create-manifest.ts';
import { blockKey, runsCsvKey } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { inResults, reader, refused, runInto } from './reading.fixture.ts';

const SPEC = { factor: [1.5, 3], repetitions: 50 };

/** The responses that the page shows for a simulation. */
async function answersOf(storage: Storage, folder: string) {
  const client = reader(storage);
  const contestants = [1, 2].map((execution) => ({ folder, graph: 'karate', execution }));
  const place = { folder, graph: 'karate', execution: 2, run: 7 };
  const { simulation, summaries } = await client.getSimulation({ folder });
  return {
    listed: (await client.listSimulations({})).simulations,
    simulation,
    summaries,
    runs: (await client.listRuns({ folder })).runs,
    compared: await client.compareSimulations({ contestants }),
    graph: await client.getGraph({ folder, graph: 'karate' }),
    values: await client.getValues({ place, round: 2 }),
    exchanges: await client.getExchanges({ place, round: 2 }),
  };
}

const simulate = (storage: Storage, history: HistoryKind) =>
  runInto(storage, 'weighted_factor', { spec: SPEC, history });

test('runs in blocks behave like runs in separate objects', () =>
  inResults((own) =>
    inResults(async (blocks) => {
      const { plan } = await simulate(own, 'rounds');
      await simulate(blocks, 'none');
      const expected = await answersOf(own, plan.folder);
      assert.is(expected.runs.length, 100);
      assert.equal(await answersOf(blocks, plan.folder), expected);
    }),
  ));

test('shows the runs in completed blocks of an unfinished simulation', () =>
  inResults(async (storage, path) => {
    const { plan } = await simulate(storage, 'none');
    const { folder } = plan;
    const blocks: string[] = [];
    for await (const key of storage.list(`${folder}/_gossip/karate/runs-`)) blocks.push(key);
    assert.ok(blocks.length > 1);
    const first = { folder, graph: 'karate', first: 1, last: 100 / blocks.length };
    assert.ok(blocks.includes(blockKey(first)), blocks[0]);
    for (const key of [blockKey(first), runsCsvKey(folder)]) rmSync(join(path, 'results', key));

    const client = reader(storage);
    const [{ finished, runs }] = (await client.listSimulations({})).simulations;
    assert.equal([finished, runs], [100 - first.last, 100]);
    const listed = (await client.listRuns({ folder })).runs;
    assert.equal([listed.length, listed[0].run], [finished, first.last + 1]);
    const { summaries } = await client.getSimulation({ folder });
    assert.equal(
      summaries.map((summary) => summary.runs),
      [50 - first.last, 50],
    );
    const place = { folder, graph: 'karate', run: first.last + 1 };
    assert.is((await client.getValues({ place })).values.length, 34);
    const missing = client.getValues({ place: { ...place, run: 1 } });
    assert.match(await refused(missing, Code.FailedPrecondition), 'is not finished yet');
  }));

test.run();
