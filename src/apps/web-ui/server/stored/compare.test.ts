import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { conclusionsOf, warningsOf } from '../../../../analysis/compare/answer.fixture.ts';
import { buildSamples, compare, type Sample } from '../../../../analysis/compare/index.ts';
import { summaryRows } from '../../../../analysis/compare/questions/summary-rows.ts';
import { findSimulations, readRows } from '../../../../analysis/results/index.ts';
import {
  memoryStorage,
  ownObjects,
  publishedObjects,
} from '../../../../analysis/results/storage.fixture.ts';
import { openStrategies } from '../../../../simulator/plugins/index.ts';
import { createKnowledgeLookup } from '../../../../strategies/index.ts';
import { inResults, karate, reader, refused, runInto } from './reading.fixture.ts';

const PUBLISHED = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';

test('speed-ups are those of gossip run', () =>
  inResults(async (storage) => {
    const finished = [
      await runInto(storage, 'default'),
      await runInto(storage, 'weighted_factor_memory', { spec: { factor: [1.5, 9] } }),
      await runInto(storage, 'default_complex_memory'),
    ];
    const rows = summaryRows(finished);
    const contestants = finished.flatMap(({ plan: { folder, executions } }) =>
      executions.map((_, index) => ({ folder, graph: 'karate', execution: index + 1 })),
    );
    const answer = await reader(storage).compareSimulations({ contestants });
    assert.is(answer.contestants.length, 4);
    assert.equal([answer.contestants[0].speedUp, answer.contestants[0].unpaired], [undefined, '']);
    for (const [index, compared] of answer.contestants.entries()) {
      const row = rows[index];
      assert.equal(
        [compared.algorithm, compared.parameters, compared.seed],
        [row.algorithm, row.parameters, 7n],
      );
      assert.equal([compared.summary!.mean, compared.summary!.runs], [row.meanRounds!, 6]);
      const sorted = [...compared.rounds].sort((a, b) => a - b);
      const { quartiles } = compared;
      assert.equal([quartiles.length, quartiles[0], quartiles[4]], [5, sorted[0], sorted[5]]);
      assert.is(quartiles[2], row.medianRounds);
      assert.equal(compared.runs, [1, 2, 3, 4, 5, 6]);
      if (index === 0) continue;
      const { ratio, interval } = compared.speedUp!;
      assert.is(ratio, row.speedUp!.ratio);
      assert.equal([interval!.low, interval!.high], Object.values(row.speedUp!.interval!));
    }
  }));

test('the baseline is the named contestant, else default, else the first', () =>
  inResults(async (storage) => {
    const contestants: { folder: string; graph: string }[] = [];
    for (const algorithm of ['default_memory', 'default', 'default_complex_memory']) {
      const { plan } = await runInto(storage, algorithm);
      contestants.push({ folder: plan.folder, graph: 'karate' });
    }
    const client = reader(storage);
    const baselineOf = async (...asked: Parameters<typeof client.compareSimulations>) => {
      const { baseline, contestants } = await client.compareSimulations(...asked);
      const alone = contestants.filter(({ speedUp }) => speedUp === undefined);
      assert.equal(alone, [contestants[baseline - 1]]);
      assert.is(alone[0].furtherRuns, 'further runs on the same graph with the same start values');
      return alone[0].algorithm;
    };
    assert.is(await baselineOf({ contestants }), 'default');
    assert.is(await baselineOf({ contestants: contestants.toSpliced(1, 1) }), 'default_memory');
    assert.is(await baselineOf({ contestants, baseline: 3 }), 'default_complex_memory');
    const call = client.compareSimulations({ contestants, baseline: 4 });
    assert.match(await refused(call, Code.InvalidArgument), '4 is out of range. Use 0 to 3');
  }));

test('the answer, ranks and probabilities are those of gossip compare', () =>
  inResults(async (storage) => {
    const strategies = openStrategies();
    const samples: Sample[] = [];
    for (const algorithm of ['default', 'default_complex_memory', 'betweenness_weighted']) {
      const { plan } = await runInto(storage, algorithm);
      const wanted = { folder: plan.folder, simulations: null, algorithms: null };
      for await (const simulation of findSimulations(storage, wanted, assert.unreachable)) {
        const rows = await Array.fromAsync(readRows(storage, simulation, null));
        const knows = await createKnowledgeLookup(strategies)(algorithm);
        samples.push(...buildSamples(simulation, knows, rows));
      }
    }
    const comparison = compare(samples);
    const contestants = samples.map(({ folder }) => ({ folder, graph: 'karate' }));
    const reported = await reader(storage).compareSimulations({ contestants });
    const withFlag = (text) => text.replace('"Draw at random for each: run"', '--redraw run');
    assert.equal(reported.answer.map(withFlag), conclusionsOf(comparison));
    assert.equal(reported.problems, warningsOf(comparison));
    for (const [index, row] of comparison.graphs[0].rows.entries()) {
      const { ranks, speedUp, knows } = reported.contestants.find(
        ({ place }) => place === index + 1,
      )!;
      assert.equal([ranks!.first, ranks!.last], [row.ranks!.first, row.ranks!.last]);
      assert.is(speedUp?.probability, row.contrast?.probability ?? undefined);
      assert.is(knows, row.knows);
    }
  }));

test('pairs only runs with the same number', async () => {
  const one = ownObjects('one', ['a'], 8);
  const two = ownObjects('two', ['a'], 8);
  const { storage, held } = memoryStorage({ ...one.objects, ...two.objects });
  held.delete(`${one.folder}/_gossip/a/run-1/one_run.json`);
  for (const run of [7, 8]) held.delete(`${two.folder}/_gossip/a/run-${run}/two_run.json`);
  const contestants = [one, two].map(({ folder }) => ({ folder, graph: 'a' }));
  const { contestants: reported, problems } = await reader(storage).compareSimulations({
    contestants,
  });
  const [first, second] = reported;
  assert.equal(
    [first.runs, second.runs],
    [
      [2, 3, 4, 5, 6, 7, 8],
      [1, 2, 3, 4, 5, 6],
    ],
  );
  // The five pairs have equal rounds, but the means of all runs differ.
  assert.not.equal(first.summary!.mean, second.summary!.mean);
  assert.equal([second.speedUp!.ratio, second.speedUp!.interval], [1, undefined]);
  assert.match(problems.join(' '), 'only 6 of 8 runs are finished');
});

test('explains why runs cannot be compared', () =>
  inResults(async (storage) => {
    const club = await karate();
    const larger = { ...club, graphType: 'another' };
    const first = await runInto(storage, 'default');
    const cases: [RegExp, Parameters<typeof runInto>[2]][] = [
      [/its value for "seed of the start" is 8, but the baseline's is 7/, { seed: 8 }],
      [
        /its value for "aggregate" is maximum, but the baseline's is minimum/,
        { spec: { aggregate: 'maximum' } },
      ],
      [/its value for "schedule" is shuffled/, { spec: { schedule: 'shuffled' } }],
      [
        /its value for "start" is source random, but the baseline's is random/,
        { spec: { start: 'source' } },
      ],
      [/its graph karate differs from the baseline's graph of the same name/, { graphs: [larger] }],
      [/its graph is club, but the baseline's is karate/, { graphs: [{ ...club, name: 'club' }] }],
      [/^6 of 6 runs did not converge \(54 to 100 %\)/, { spec: { maxRounds: 1 } }],
    ];
    for (const [expected, asked] of cases) {
      const { plan } = await runInto(storage, 'default_memory', asked);
      const contestants = [first.plan, plan].map(({ folder, graphs }) => ({
        folder,
        graph: graphs[0].source.name,
      }));
      const answer = await reader(storage).compareSimulations({ contestants });
      const [, { unpaired, speedUp, quartiles, converged }] = answer.contestants;
      assert.match(unpaired, expected);
      assert.is(speedUp, undefined);
      assert.is(quartiles.length, converged.every(Boolean) ? 5 : 0);
    }
  }));

test('does not compare results of the published system', async () => {
  const { folder, objects } = ownObjects('own', ['a'], 2);
  const { storage } = memoryStorage({ ...objects, ...publishedObjects(PUBLISHED) });
  const contestants = [
    { folder, graph: 'a' },
    { folder: PUBLISHED, graph: 'holme-n10' },
  ];
  const client = reader(storage);
  for (const order of [contestants, contestants.toReversed()]) {
    const [, second] = (await client.compareSimulations({ contestants: order, baseline: 1 }))
      .contestants;
    assert.match(second.unpaired, /its graph is .*, but the baseline's is /);
  }
});

test('rejects invalid contestants', async () => {
  const { folder, objects } = ownObjects('own', ['a'], 2);
  const client = reader(memoryStorage(objects).storage);
  const contestant = { folder, graph: 'a', execution: 1 };
  const refusals: [Partial<typeof contestant>[], Code, RegExp][] = [
    [[], Code.InvalidArgument, /0 entries\. Use 1 to 16/],
    [Array(17).fill(contestant), Code.InvalidArgument, /the list has 17 entries/],
    [
      [contestant, { ...contestant, execution: 2 }],
      Code.NotFound,
      /no finished run of execution 2/,
    ],
    [[{ ...contestant, graph: 'b' }], Code.NotFound, /no graph b/],
    [[{ ...contestant, folder: 'other' }], Code.NotFound, /"other"/],
  ];
  for (const [contestants, code, words] of refusals) {
    assert.match(await refused(client.compareSimulations({ contestants }), code), words);
  }
});

test.run();
