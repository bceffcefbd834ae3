import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Code } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Job, JobState, type Run } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { slow } from '../../../../base/slow.fixture.ts';
import { parseRunsCsv } from '../../../../simulator/results/index.ts';
import { createDirectoryStorage } from '../../../../storage/index.ts';
import { filesBelow, gossip } from '../../../cli/command.fixture.ts';
import { createHistoryDecoder } from '../../replay/history-decoder.ts';
import { reader } from '../stored/reading.fixture.ts';
import {
  ended,
  endless,
  file,
  openJobs,
  PARTS,
  refused,
  type Started,
  simulationYaml,
  withJobs,
} from './jobs.fixture.ts';

const RING = file(
  'ring.txt',
  Array.from({ length: 60 }, (_, i) => `${i} ${(i + 1) % 60}\n`).join(''),
);

/** Shared by all tests, since starting the thread that reads files takes longer than most tests. */
const started = openJobs();
test.after(() => started.end());

async function start({ client }: Started, ...files: ReturnType<typeof file>[]): Promise<Job[]> {
  return (await client.startSimulations({ files })).jobs;
}

/** Resolves when a job is in this state. */
async function inState({ client }: Started, id: string, state: JobState): Promise<Job[]> {
  for await (const { jobs } of client.watchServer({})) {
    if (jobs.some((job) => job.id === id && job.state === state)) return jobs;
  }
  return assert.unreachable('the stream has ended') as never;
}

test('stores the same results as gossip run', async () => {
  const yaml = simulationYaml('both', 'ring', 'repetitions: 4', 'factor: [1, 2]', 'seed: 5');
  const files = {
    'ring.txt': RING,
    'both.yaml': file('both.yaml', `${yaml}  algorithm: weighted_factor\n`),
  };
  const [job] = await start(started, ...Object.values(files));
  assert.equal([job.state, job.runs, job.finished, job.before], [JobState.MEASURING, 8, 0, 0]);
  const last = await ended(started, job.id);
  assert.equal([last.state, last.finished, last.problem], [JobState.FINISHED, 8, '']);
  const folder = join(started.results, '..', 'again');
  const paths = Object.entries(files).map(([name, { content }]) => {
    const path = join(started.results, '..', name);
    writeFileSync(path, content);
    return path;
  });
  const { code, stderr } = await gossip('run', ...paths, '--results', folder);
  assert.is(code, 0, stderr);
  const without = (files: Record<string, string>) =>
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [
        path,
        text
          .replaceAll(/\d{4}(-\d\d){5}/g, 'then')
          .replaceAll(JSON.stringify(join(started.results, '..', 'ring.txt')), '"ring.txt"'),
      ]),
    );
  assert.equal(without(filesBelow(started.results)), without(filesBelow(folder)));
  assert.ok(existsSync(join(started.results, job.folder, 'runs.csv')));
});

test('followers receive each run once, and valid rounds, until the end', async () => {
  const yaml = simulationYaml('long', 'ring', 'repetitions: 300', 'seed: 2', 'schedule: random');
  const [job] = await start(started, RING, file('long.yaml', yaml));
  const follow = async () => {
    const decoder = createHistoryDecoder();
    const runs: Run[] = [];
    const shown: string[] = [];
    for await (const { runs: over, part } of started.client.followSimulation({ id: job.id })) {
      runs.push(...over);
      if (part === undefined) continue;
      decoder.add(part);
      const { place, nodes } = decoder.beginning!;
      assert.equal([nodes, place!.folder, place!.graph], [60, job.folder, 'ring']);
      const { round, holding } = decoder.rounds.at(-1)!;
      shown.push(`${place!.run} ${round} ${holding === nodes}`);
    }
    return { runs, shown };
  };
  const [first, second] = await Promise.all([follow(), follow()]);
  const csv = readFileSync(join(started.results, job.folder, 'runs.csv'));
  const rows = [...parseRunsCsv(csv, 'runs.csv')];
  for (const { runs, shown } of [first, second]) {
    const reported = runs.map(({ run, rounds, maxLoad }) => [run, rounds, maxLoad]);
    const key = ([run]: (number | undefined)[]) => run!;
    assert.equal(
      reported.toSorted((a, b) => key(a) - key(b)),
      rows.map((row) => [row.run, row.num_rounds, row.max_load]),
    );
    // The last round shown must exist, and must hold the final values if it is the run's last.
    for (const line of shown) {
      const [run, round, isFinal] = line.split(' ');
      const { num_rounds } = rows[Number(run) - 1];
      assert.ok(Number(round) <= num_rounds!, line);
      assert.is(isFinal === 'true', Number(round) === num_rounds, line);
    }
  }
  assert.ok(first.shown.length + second.shown.length > 0, 'no round was shown');
  // Late followers receive the final state.
  const late = await ended(started, job.id);
  assert.equal([late.state, late.finished], [JobState.FINISHED, 300]);
});

test('runs one simulation at a time, and queues others, which can be canceled', async () => {
  const jobs = await start(started, PARTS, endless('a'), endless('b'), endless('c'));
  assert.equal(
    jobs.map(({ name, state, before }) => [name, state, before]),
    [
      ['a', JobState.MEASURING, 0],
      ['b', JobState.WAITING, 1],
      ['c', JobState.WAITING, 2],
    ],
  );
  const [a, b, c] = jobs.map(({ id }) => id);
  await inState(started, a, JobState.PLAYING);
  await started.client.cancelSimulation({ id: b });
  const after = await inState(started, b, JobState.CANCELED);
  assert.equal(
    after.filter(({ id }) => [a, b, c].includes(id)).map(({ id, before }) => [id, before]),
    [
      [a, 0],
      [c, 1],
      [b, 0],
    ],
  );
  const following = ended(started, a);
  await started.client.cancelSimulation({ id: a });
  assert.is((await following).state, JobState.CANCELED);
  await inState(started, c, JobState.PLAYING);
  await started.client.cancelSimulation({ id: c });
  await started.client.cancelSimulation({ id: c });
  const names = started.jobs.list().map(({ name }) => name);
  assert.equal(names.slice(-3), ['a', 'b', 'c']);
  assert.is((await refused(started.client.cancelSimulation({ id: 'x' }))).code, Code.NotFound);
  const nobody = started.client.followSimulation({ id: 'x' })[Symbol.asyncIterator]();
  assert.is((await refused(nobody.next())).code, Code.NotFound);
});

slow(test)('does not run the same simulation twice', async () => {
  const sim = file('a.yaml', simulationYaml('a', 'ring', 'repetitions: 3', 'seed: 1'));
  const [first] = await start(started, RING, sim);
  const [same] = await start(started, RING, sim);
  assert.is(same.id, first.id);
  await ended(started, first.id);
  const runs = join(started.results, first.folder, 'runs.csv');
  const before = readFileSync(runs, 'utf8');
  const [again] = await start(started, RING, sim);
  assert.is.not(again.id, first.id);
  const last = await ended(started, again.id);
  assert.equal([last.state, last.finished, last.folder], [JobState.FINISHED, 3, first.folder]);
  assert.is(readFileSync(runs, 'utf8'), before);
  assert.ok([...started.jobs.graphs.values()].some(({ name }) => name === 'ring'));
});

slow(test)('a canceled simulation reports only runs in completed blocks', async () => {
  // Runs with so many possible rounds are stored without history.
  const lines = ['repetitions: 50000', 'maxRounds: 1000000', 'seed: 2'];
  const [job] = await start(
    started,
    RING,
    file('long.yaml', simulationYaml('l', 'ring', ...lines)),
  );
  for await (const { job: now } of started.client.followSimulation({ id: job.id })) {
    if (now!.finished === 0) continue;
    await started.client.cancelSimulation({ id: job.id });
    break;
  }
  const { finished } = await ended(started, job.id);
  const storage = createDirectoryStorage(started.results);
  const { simulations } = await reader(storage).listSimulations({});
  const stored = simulations.find(({ folder }) => folder === job.folder)!;
  assert.equal([stored.finished, stored.runs], [finished, 50_000]);
  const files = Object.keys(filesBelow(join(started.results, job.folder)));
  assert.ok(files.some((path) => path.endsWith('.jsonl')));
});

test('reports why a simulation failed', async () => {
  const files = [RING, file('a.yaml', simulationYaml('fails', 'ring', 'seed: 1'))];
  const [{ folder }] = (await started.client.startSimulations({ files, onlyCheck: true })).jobs;
  writeFileSync(join(started.results, folder), 'a file where a folder should be');
  const [job] = await start(started, ...files);
  const { state, problem } = await ended(started, job.id);
  assert.is(state, JobState.FAILED);
  assert.match(problem, /results/);
  assert.not.match(problem, / {4}at /);
  assert.is(started.notices.length, 1);
});

test('lists recently finished simulations', async () => {
  const names = Array.from({ length: 24 }, (_, i) => `n${i}`);
  const jobs = await start(started, PARTS, ...names.map(endless));
  for (const { id } of jobs.slice(1)) await started.client.cancelSimulation({ id });
  const seen = started.jobs.list().map(({ name }) => name);
  assert.equal(seen, ['n0', ...names.slice(-20)]);
  assert.is(started.jobs.graphs.size, 1);
  await started.client.cancelSimulation({ id: jobs[0].id });
});

// Must be the last test, since it stops the shared jobs.
test('stopping cancels all simulations and closes all streams', async () => {
  const [a, b] = await start(started, PARTS, endless('x'), endless('y'));
  const followed = ended(started, a.id);
  const watched = (async () => {
    for await (const _ of started.client.watchServer({}));
  })();
  await inState(started, a.id, JobState.PLAYING);
  await started.jobs.stop();
  const states = new Map(started.jobs.list().map(({ id, state }) => [id, state]));
  assert.equal([states.get(a.id), states.get(b.id)], [JobState.CANCELED, JobState.CANCELED]);
  assert.is((await refused(start(started, PARTS, endless('c')))).code, Code.Unavailable);
  const isThere = ({ folder }: Job) => existsSync(join(started.results, folder));
  assert.equal([isThere(a), isThere(b)], [true, false]);
  await watched;
  assert.is((await followed).state, JobState.CANCELED);
});

slow(test)('a job on a graph in parts stores what was left out, in the folder that it names', () =>
  withJobs({}, async (own) => {
    const [job] = await start(own, PARTS, file('a.yaml', simulationYaml('a', 'parts', 'seed: 1')));
    assert.is((await ended(own, job.id)).state, JobState.FINISHED);
    const runs = filesBelow(own.results)[`${job.folder}/runs.csv`];
    assert.match(runs, /,left_out_nodes\n.*,2\n$/);
  }),
);

test.run();
