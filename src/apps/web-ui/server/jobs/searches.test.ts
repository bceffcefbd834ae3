import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Client, Code, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { BestService, type Search } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { JobState, SimulationService } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { slow } from '../../../../base/slow.fixture.ts';
import { createDirectoryStorage } from '../../../../storage/directory.ts';
import { gossip, inFolder } from '../../../cli/command.fixture.ts';
import { groupSimulations } from '../../web/views/simulations/answers/groups.ts';
import { withServer } from '../server.fixture.ts';
import type { ServerOptions } from '../server.ts';
import { endless, file, PARTS, refused, simulationYaml } from './jobs.fixture.ts';

const OFFICES = readFileSync('testing/data/best/offices.csv', 'utf8');
const NO_LIMITS = { nodes: 0, runs: 0, atOnce: 1, waiting: 0 };

type BestClient = Client<typeof BestService>;

function withClients(
  options: Partial<ServerOptions>,
  use: (best: BestClient, simulations: Client<typeof SimulationService>) => Promise<void>,
): Promise<void> {
  return withServer(options, (baseUrl) => {
    const transport = createGrpcTransport({ baseUrl });
    return use(createClient(BestService, transport), createClient(SimulationService, transport));
  });
}

/** Starts a server on a folder that outlasts it. */
function serving(results: string, use: Parameters<typeof withClients>[1]): Promise<void> {
  return withClients({ results, storage: createDirectoryStorage(results) }, use);
}

function onOffices(settings: object = {}) {
  return {
    files: [file('offices.csv', OFFICES)],
    settings: JSON.stringify({ seed: 1, ...settings }),
  };
}

/** Watches a search until it meets a condition or ends. */
async function watchUntil(best: BestClient, id: string, isReached = (_: Search) => false) {
  const watching = new AbortController();
  try {
    for await (const { searches } of best.watchSearches({}, { signal: watching.signal })) {
      const search = searches.find((listed) => listed.id === id)!;
      if (isReached(search) || search.state > JobState.PLAYING) return search;
    }
    throw new Error('the stream has ended');
  } finally {
    watching.abort();
  }
}

slow(test)('a search has the answer, the simulations and the commands of gossip best', () =>
  withClients({}, async (best, simulations) => {
    const conditions = { runningFor: 5, faults: { crash: { share: 0.1, at: 1 } } };
    const { id } = await best.startSearch(onOffices(conditions));
    const search = await watchUntil(best, id);
    assert.is(search.state, JobState.FINISHED, search.problem);
    const found = await best.getSearchAnswer({ id });
    const { headline, tables } = JSON.parse(found.answer);

    const { yaml } = await best.getSearchGraph({ id });
    await inFolder({ [search.graphFile]: yaml }, async (folder) => {
      const [, ...words] = search.command.split(' ');
      const args = words.map((word) => (word === search.graphFile ? join(folder, word) : word));
      const { stdout } = await gossip(...args, '--results', folder, '--format', 'json');
      const expected = JSON.parse(stdout);
      assert.is(headline[0], expected.headline[0]);
      const numbersOf = ({ rows }) => rows.map((cells) => cells.slice(1));
      assert.equal(numbersOf(tables[0]), numbersOf(expected.tables[0]));
      assert.equal(
        found.folders,
        expected.finalists.map(({ folder }) => folder),
      );
      const flagsOf = (command = '') => command.match(/--(?!results)[\w-]+ \S+/g)!.sort();
      assert.equal(flagsOf(found.command), flagsOf(expected.command));
      assert.equal(flagsOf(found.clusterCommand), flagsOf(expected.clusterCommand));
      assert.equal(readdirSync(join(folder, '_searches')), [`${id}.json`]);
    });
    const stored = (await simulations.listSimulations({})).simulations;
    assert.equal(stored.map(({ folder }) => folder).sort(), found.folders.toSorted());
  }),
);

test('searches and simulations wait for each other, and a search can be canceled', () =>
  withClients({ limits: { ...NO_LIMITS, waiting: 2 } }, async (best, simulations) => {
    const { jobs } = await simulations.startSimulations({ files: [PARTS, endless('first')] });
    const { id } = await best.startSearch({ examples: ['gnutella'], settings: '{"seed": 1}' });
    const queued = await watchUntil(best, id, () => true);
    assert.equal([queued.state, queued.before], [JobState.WAITING, 1]);
    const behind = await simulations.startSimulations({ files: [PARTS, endless('second')] });
    assert.is(behind.jobs[0].before, 2);
    assert.is((await refused(best.startSearch(onOffices()))).code, Code.ResourceExhausted);
    assert.is((await refused(simulations.cancelSimulation({ id }))).code, Code.NotFound);

    await simulations.cancelSimulation({ id: jobs[0].id });
    await watchUntil(best, id, ({ percent }) => percent > 0);
    await best.cancelSearch({ id });
    assert.is((await watchUntil(best, id)).state, JobState.CANCELED);
    assert.is((await refused(best.getSearchAnswer({ id }))).code, Code.FailedPrecondition);
    assert.is((await refused(best.getSearchAnswer({ id: 'other' }))).code, Code.NotFound);
  }));

slow(test)('another server has the answer, the conditions and the finalists of a search', () =>
  inFolder({}, async (results) => {
    let before: Search;
    await serving(results, async (best) => {
      const { id } = await best.startSearch(onOffices({ 'faults.loss': 0.1 }));
      before = await watchUntil(best, id);
    });
    await serving(results, async (best, simulations) => {
      const { id, conditions, headline } = before;
      assert.equal(await watchUntil(best, id), before);
      assert.equal([conditions[0], conditions.at(-1)], ['10 % loss', 'seed 1']);
      assert.is(
        JSON.parse((await best.getSearchAnswer({ id })).answer).headline.join(' '),
        headline,
      );
      const stored = (await simulations.listSimulations({})).simulations;
      assert.equal([...new Set(stored.map(({ search }) => search))], [id]);
      assert.is(groupSimulations(stored).length, 1);
    });
  }),
);

test('opens a search of format 1, and reports an invalid one beside it', () =>
  inFolder({}, async (results) => {
    cpSync('testing/data/results/search-1', results, { recursive: true });
    writeFileSync(join(results, '_searches', `${'0'.repeat(16)}.json`), '{"format": 2}');
    await serving(results, async (best, simulations) => {
      const listed = await simulations.listSimulations({});
      assert.match(`${listed.problems}`, /^results\/_searches\/0+\.json .*upgrade Gossip/);
      const { id, state, headline, command } = await watchUntil(best, listed.simulations[0].search);
      assert.is(state, JobState.FINISHED);
      assert.match(headline, /^On friends, /);
      assert.match(command, /^gossip best friends.yaml .*--loss 0.1 --effort 0.0001 --seed 1$/);
      assert.is((await best.getSearchAnswer({ id })).folders.length, listed.simulations.length);
      assert.match((await best.getSearchGraph({ id })).yaml, 'kind: Graph');
      assert.is((await refused(best.getSearchGraph({ id: '../x' }))).code, Code.NotFound);
    });
  }));

slow(test)('a search that is canceled in its new runs names no winner, and can run again', () =>
  withClients({}, async (best, simulations) => {
    const { id } = await best.startSearch({ examples: ['gnutella'], settings: '{"seed": 1}' });
    const { percent } = await watchUntil(best, id, ({ hasFinalists }) => hasFinalists);
    assert.ok(percent > 60 && percent < 95, `the trials take most of the time, not ${percent} %`);
    // By then, the finalists have some runs.
    await watchUntil(best, id, (search) => search.percent > percent + (100 - percent) / 2);
    await best.cancelSearch({ id });
    const canceled = await watchUntil(best, id);
    assert.equal([canceled.state, canceled.headline], [JobState.CANCELED, '']);
    assert.ok(canceled.mayRestart);
    const partial = (await simulations.listSimulations({})).simulations;
    assert.ok(partial.filter(({ finished }) => finished > 0).length > 1);
    assert.equal(groupSimulations(partial), []);

    await best.restartSearch({ id });
    assert.match((await watchUntil(best, id)).headline, /^On gnutella, /);
    assert.is(groupSimulations((await simulations.listSimulations({})).simulations).length, 1);
  }),
);

test('a search keeps the limits of nodes and runs', () =>
  withClients({ limits: { ...NO_LIMITS, nodes: 40, runs: 100 } }, async (best) => {
    const { code, text } = await refused(best.startSearch(onOffices()));
    assert.is(code, Code.ResourceExhausted);
    assert.match(text, 'the graph offices has 48 nodes: at most 40');
    assert.match(text, 'simulations of up to 1000 runs: at most 100');
  }));

test('a check says what was read, and refuses what gossip best refuses', () =>
  withClients({}, async (best) => {
    const { id, read } = await best.startSearch({ ...onOffices(), onlyCheck: true });
    assert.is(id, '');
    assert.match(read[0], '48 nodes');
    const withSimulation = [PARTS, file('own.yaml', simulationYaml('own', 'parts'))];
    for (const [request, expected] of [
      [onOffices({ algorithm: 'untold' }), 'the search chooses algorithms'],
      [onOffices({ protocol: 'swim' }), 'not for epidemics or timed protocols'],
      [onOffices({ 'faults.loss': [0, 0.1] }), 'give one value for'],
      [onOffices({ 'faults.loss': 2 }), 'spec.faults.loss'],
      [onOffices({ effort: 1000 }), 'effort'],
      [{ examples: ['karate', 'gnutella'] }, 'give one instead of 2 graphs'],
      [{ files: withSimulation }, 'the Simulation own sets its own algorithm'],
    ] as const) {
      const { code, text } = await refused(best.startSearch(request));
      assert.is(code, Code.InvalidArgument, text);
      assert.match(text, expected);
    }
  }));

test('a search that cannot compare anything fails with its reason', () =>
  withClients({}, async (best) => {
    const { id } = await best.startSearch(onOffices({ maxRounds: 1 }));
    const { state, problem } = await watchUntil(best, id);
    assert.is(state, JobState.FAILED);
    assert.match(problem, /did not finish in 1 round.*raise "Round limit"/);
  }));

test('starting, watching and canceling a search need the token', () =>
  withClients({ token: 'the-token-of-this-test' }, async (best) => {
    assert.is((await refused(best.startSearch(onOffices()))).code, Code.Unauthenticated);
    const headers = { 'gossip-token': 'the-token-of-this-test' };
    const { id } = await best.startSearch(onOffices(), { headers });
    assert.is((await refused(best.cancelSearch({ id }))).code, Code.Unauthenticated);
    assert.is((await refused(watchUntil(best, id))).code, Code.Unauthenticated);
    await best.cancelSearch({ id }, { headers });
    assert.is((await refused(best.restartSearch({ id }))).code, Code.Unauthenticated);
  }));

test.run();
