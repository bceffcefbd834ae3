import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { create, toJson } from '@bufbuild/protobuf';
import { ConnectError, createClient, createRouterTransport } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  CompareSimulationsResponseSchema,
  GetExchangesResponseSchema,
  GetGraphResponseSchema,
  GetNodeResponseSchema,
  GetServerResponseSchema,
  GetSimulationResponseSchema,
  ListRunsResponseSchema,
  ListSimulationsResponseSchema,
  ReadHistoryResponseSchema,
  SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { openStrategies } from '../../../simulator/plugins/index.ts';
import { TIMED_OUTCOME_LIST } from '../../../simulator/record/outcomes.ts';
import { openStorage } from '../../../storage/index.ts';
import { reader } from '../../web-ui/server/stored/reading.fixture.ts';
import { exportedHandlers } from '../../web-ui/web/offline/handlers.ts';
import { runsCsv } from '../../web-ui/web/views/simulations/runs-csv.ts';
import { asStored, gossip, inFolder, KARATE } from '../command.fixture.ts';
import { gatherExportData, openSource } from './gather.ts';

const PROTOCOLS = fileURLToPath(new URL('../../../../examples/protocols', import.meta.url));
const SERVER = create(GetServerResponseSchema, { version: '1.2.3', storage: 'exported page' });

/** Returns clients for a results folder and for its exported page, and the names of the simulation folders. */
async function exportOf(results: string) {
  const { signal } = new AbortController();
  const storage = await openStorage(results, {}, { notice: () => {}, signal });
  const strategies = openStrategies();
  const source = openSource({ storage, strategies, signal, notice: () => {} });
  const { simulations, timed } = await source.client.listSimulations({});
  const folders = [...simulations, ...timed].map(({ folder }) => folder);
  const exported = await gatherExportData(source, SERVER, folders, signal, assert.unreachable);
  const handlers = exportedHandlers(JSON.parse(JSON.stringify(exported)));
  const transport = createRouterTransport(({ service }) => {
    service(SimulationService, handlers);
  });
  return {
    stored: reader(storage),
    offline: createClient(SimulationService, transport),
    folders,
    exported,
  };
}

async function run(folder: string, ...args: string[]): Promise<string> {
  const results = join(folder, 'results');
  const { code, stderr } = await gossip('run', ...args, '--results', results);
  assert.is(code, 0, stderr);
  return results;
}

test('an exported page gives the same answers and runs as the stored results', () =>
  inFolder({}, async (folder) => {
    const all = [KARATE, '--repetitions', '3', '--history', 'none'];
    await run(folder, ...all, '--seed', '7', '--algorithm', 'default,betweenness_weighted_memory');
    await run(
      folder,
      ...all,
      '--seed',
      '9007199254740991',
      '--algorithm',
      'weighted_factor_complex_memory',
      '--factor',
      '1,2',
      '--favor',
      'inside',
      '--schedule',
      'random',
      '--aggregate',
      'mean',
      '--start',
      'source',
      '--source',
      'max-degree',
      '--redraw',
      'run',
    );
    const rumor = [...all, '--seed', '3', '--start', 'source', '--algorithm', 'default'];
    await run(
      folder,
      ...rumor,
      '--protocol',
      'push',
      '--interest',
      'feedback,counter,2',
      '--sources',
      '2',
    );
    await run(
      folder,
      ...rumor,
      '--schedule',
      'asynchronous',
      '--clock',
      'degree',
      '--fan-out',
      '2',
    );
    await run(
      folder,
      ...rumor,
      '--aggregate',
      'mean',
      '--loss',
      '0.2',
      '--crash',
      '3@2',
      '--until',
      'fixed=4',
    );
    const results = await run(
      folder,
      ...all,
      '--seed',
      '1',
      '--algorithm',
      'default',
      '--start',
      'numbers',
      '--schedule',
      'synchronous',
      '--name',
      'numbers',
    );
    const { stored, offline, folders, exported } = await exportOf(results);
    assert.is(folders.length, 7);
    // This graph has the same communities for all seeds.
    assert.is(exported.graphs.length, 1);
    assert.equal(
      toJson(ListSimulationsResponseSchema, await offline.listSimulations({})),
      toJson(ListSimulationsResponseSchema, await stored.listSimulations({})),
    );
    const contestants = [];
    for (const folder of folders) {
      const reported = await stored.getSimulation({ folder });
      assert.equal(
        toJson(GetSimulationResponseSchema, await offline.getSimulation({ folder })),
        toJson(GetSimulationResponseSchema, reported),
      );
      const { runs } = await stored.listRuns({ folder });
      assert.equal(
        toJson(ListRunsResponseSchema, await offline.listRuns({ folder })),
        toJson(ListRunsResponseSchema, await stored.listRuns({ folder })),
      );
      const table = readFileSync(join(results, folder, 'runs.csv'), 'utf8');
      const downloaded = await runsCsv(offline, [{ folder, graph: '', execution: 0 }]);
      assert.is(asStored(downloaded, table), table);
      const at = { folder, graph: 'karate' };
      assert.equal(
        toJson(GetGraphResponseSchema, await offline.getGraph(at)),
        toJson(GetGraphResponseSchema, await stored.getGraph(at)),
      );
      for (const measure of ['degree', 'betweenness', 'eigenvector', 'hubScore']) {
        assert.equal(
          (await offline.getMeasure({ ...at, measure })).values,
          (await stored.getMeasure({ ...at, measure })).values,
        );
      }
      for (const { execution } of reported.executions) contestants.push({ ...at, execution });
      for (const { execution, run, rounds } of runs) {
        const place = { ...at, execution, run };
        const asked = { place, exact: true };
        assert.equal(
          await partsOf(offline.readHistory(asked)),
          await partsOf(stored.readHistory(asked)),
        );
        assert.equal(
          toJson(GetExchangesResponseSchema, await offline.getExchanges({ place, round: rounds })),
          toJson(GetExchangesResponseSchema, await stored.getExchanges({ place, round: rounds })),
        );
        const node = { place, node: 33, round: rounds };
        assert.equal(
          toJson(GetNodeResponseSchema, await offline.getNode(node)),
          toJson(GetNodeResponseSchema, await stored.getNode(node)),
        );
      }
    }
    for (const first of contestants.keys()) {
      const asked = { contestants: contestants.slice(first).concat(contestants.slice(0, first)) };
      assert.equal(
        toJson(CompareSimulationsResponseSchema, await offline.compareSimulations(asked)),
        toJson(CompareSimulationsResponseSchema, await stored.compareSimulations(asked)),
      );
    }
  }));

test('an exported page replays other protocols and clocks, but no custom code', () =>
  inFolder({}, async (folder) => {
    const flags = ['--aggregate', 'mean', '--protocol', 'flow-updating', '--fan-out', '2'];
    const clocks = ['--schedule', 'asynchronous', '--clock', 'degree'];
    const results = await run(folder, KARATE, '--repetitions', '1', ...flags, ...clocks);
    const { stored, offline, folders } = await exportOf(results);
    const asked = {
      place: { folder: folders[0], graph: 'karate', execution: 1, run: 1 },
      exact: true,
    };
    assert.equal(
      await partsOf(offline.readHistory(asked)),
      await partsOf(stored.readHistory(asked)),
    );
    const own = ['--protocols', PROTOCOLS];
    await run(folder, KARATE, '--repetitions', '1', '--protocol', 'hear-twice', ...own);
    const page = ['page', 'export', results, '--output', join(folder, 'page.html')];
    const { code, stderr } = await gossip(...page, ...own);
    assert.is(code, 2);
    assert.match(stderr, 'cannot be exported, because the protocol hear-twice is not built in');
  }));

const LEARNER = `export default {
  summary: 'learns nothing',
  parameters: {},
  measures: [],
  learning: { numbers: { told: 0, node: 0, neighbor: 0 } },
  weigh: (view, parameters, out) => out.fill(1, 0, view.degree),
};`;

test('an exported page replays built-in strategies that learn, but no custom one of the same name', () =>
  inFolder({ 'overdue.mjs': LEARNER }, async (folder) => {
    const flags = [KARATE, '--seed', '1', '--repetitions', '1', '--algorithm'];
    const results = await run(folder, ...flags, 'timetable,community_label_propagation_memory');
    const { stored, offline, folders } = await exportOf(results);
    for (const simulation of folders) {
      const place = { folder: simulation, graph: 'karate', execution: 1, run: 1 };
      const asked = { place, node: 33, round: 2 };
      assert.equal(
        toJson(GetNodeResponseSchema, await offline.getNode(asked)),
        toJson(GetNodeResponseSchema, await stored.getNode(asked)),
      );
    }
    const own = ['--strategies', folder];
    await run(folder, ...flags, 'overdue', ...own);
    const page = ['page', 'export', results, '--output', join(folder, 'page.html')];
    const { code, stderr } = await gossip(...page, ...own);
    assert.is(code, 2);
    assert.match(stderr, 'because the strategy overdue learns from exchanges and is not built in');
  }));

test('an exported page gives the same answers and recordings of timed runs as a server', () =>
  inFolder({}, async (folder) => {
    const all =
      '--nodes 16 --latency regions --upload 20Mbit --crash 1@1s --items 2 --duration 9s --repetitions 2 --seed 1';
    const results = await run(
      folder,
      ...all.split(' '),
      '--protocol',
      'push-pull,gossipsub,flood+swim',
    );
    const { stored, offline, folders } = await exportOf(results);
    const asked = {
      contestants: folders.map((folder) => ({ folder })),
      details: true,
      withoutFigures: true,
    };
    assert.equal(await offline.getAnswer(asked), await stored.getAnswer(asked));
    assert.is(folders.length, 3);
    for (const folder of folders) {
      const place = { folder, graph: '16-nodes', execution: 1, run: 2 };
      const served = await stored.getRecording({ place });
      // An exported page does not compute the protocol's own counters, which the web UI does not show.
      for (const name of Object.keys(served.recording.outcomes))
        if (!TIMED_OUTCOME_LIST.some((outcome) => outcome.name === name))
          delete served.recording.outcomes[name];
      assert.equal(await offline.getRecording({ place }), served);
      assert.equal(
        await offline.getTimedSimulation({ folder }),
        await stored.getTimedSimulation({ folder }),
      );
    }
  }));

async function partsOf(parts: AsyncIterable<Parameters<typeof toJson>[1]>) {
  const all = [];
  for await (const part of parts) all.push(toJson(ReadHistoryResponseSchema, part as never));
  return all;
}

test('an exported page executes further runs and pages through many, but starts no simulations', () =>
  inFolder({}, async (folder) => {
    const karate = [KARATE, '--algorithm', 'default'];
    const seed = ['--seed', '7'];
    const results = await run(folder, ...karate, ...seed, '--repetitions', '2');
    const { offline, folders } = await exportOf(results);
    const place = { folder: folders[0], graph: 'karate', execution: 1, run: 5 };
    const further = await run(join(folder, 'more'), ...karate, ...seed, '--repetitions', '5');
    const more = await exportOf(further);
    assert.equal(
      (await offline.getExchanges({ place, round: 1 })).partners,
      (await more.stored.getExchanges({ place: { ...place, folder: more.folders[0] }, round: 1 }))
        .partners,
    );
    const first = await offline.listRuns({ folder: folders[0], pageSize: 1 });
    assert.equal(
      first.runs.map(({ run }) => run),
      [1],
    );
    const { runs, nextPageToken } = await offline.listRuns({
      folder: folders[0],
      pageToken: first.nextPageToken,
    });
    assert.equal([runs.map(({ run }) => run), nextPageToken], [[2], '']);
    for (const other of [{ graph: 'x' }, { execution: 2 }])
      assert.equal((await offline.listRuns({ folder: folders[0], ...other })).runs, []);
    for (const [call, says] of [
      [offline.startSimulations({}), 'an exported page cannot start simulations'],
      [offline.getSimulation({ folder: '../x' }), 'this file has no simulation ../x'],
      [offline.getGraph({ folder: folders[0], graph: 'x' }), 'has no finished run on x'],
      [offline.getMeasure({ ...place, measure: 'toString' }), 'unknown measure toString'],
      [offline.getValues({ place: { ...place, execution: 2 }, round: 0 }), 'of execution 2'],
      [offline.compareSimulations({}), 'contestants: specify at least one'],
    ] as const) {
      const error = await (call as Promise<unknown>).catch(ConnectError.from);
      assert.match((error as ConnectError).message, says);
    }
  }));

test('describes each of very many executions once, without comparing them', () =>
  inFolder({}, async (folder) => {
    const factors = Array.from({ length: 51 }, (_, i) => 1 + i / 10);
    const results = await run(
      folder,
      KARATE,
      '--algorithm',
      'weighted_factor',
      '--factor',
      factors.join(','),
      '--seed',
      '7',
      '--repetitions',
      '1',
      '--history',
      'none',
    );
    const { signal } = new AbortController();
    const storage = await openStorage(results, {}, { notice: () => {}, signal });
    const strategies = openStrategies();
    const { client, ...source } = openSource({ storage, strategies, signal, notice: () => {} });
    const [{ folder: only }] = (await client.listSimulations({})).simulations;
    const compared: number[] = [];
    const compareSimulations: typeof client.compareSimulations = (asked) => {
      compared.push(asked.contestants!.length);
      return client.compareSimulations(asked);
    };
    const counted = { client: { ...client, compareSimulations }, ...source };
    const { contestants } = await gatherExportData(
      counted,
      SERVER,
      [only],
      signal,
      assert.unreachable,
    );
    assert.equal(
      compared,
      factors.map(() => 1),
    );
    assert.ok(contestants.every(({ alone }) => alone !== null));
  }));

test('reports what cannot be exported, and writes no file', () =>
  inFolder({}, async (folder) => {
    const ring = Array.from({ length: 20_001 }, (_, i) => `${i} ${(i + 1) % 20_001}\n`);
    await inFolder({ 'large.txt': ring.join('') }, (graphs) =>
      run(
        folder,
        join(graphs, 'large.txt'),
        '--algorithm',
        'default',
        '--seed',
        '1',
        '--repetitions',
        '1',
        '--max-rounds',
        '2',
      ),
    );
    const results = join(folder, 'results');
    const output = join(folder, 'page.html');
    const asks: [args: string[], says: RegExp][] = [
      [
        [results, '--output', output],
        /large-default-\w+ has runs on the graph large with 20001 nodes, but an exported page supports at most 20000/,
      ],
      [[results, 'other', '--output', output], /there is no simulation other in /],
      [[folder, '--output', output], /there is no simulation in /],
      [[results], /required option '--output <file>' not specified/],
    ];
    for (const [args, says] of asks) {
      const { code, stderr } = await gossip('page', 'export', ...args);
      assert.match(stderr, says);
      assert.is(code, 2);
    }
    assert.is(existsSync(output), false);
  }));

test.run();
