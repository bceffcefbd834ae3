import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  filesBelow,
  gossip,
  gossipWith,
  graphYaml,
  inFolder,
  KARATE,
  simulationYaml,
} from '../command.fixture.ts';

/** Runs a command with its own results. Returns its output and the folders of its simulations. */
async function simulated(folder: string, ...args: string[]) {
  const results = join(folder, `results-${readdirSync(folder).length}`);
  const said = await gossip(...args, '--results', results);
  assert.is(said.code, 0, said.stderr);
  const folders = readdirSync(results).filter((name) => !name.endsWith('.json'));
  return { ...said, results, folders: folders.sort() };
}

const run = (folder: string, flags: string) =>
  simulated(folder, 'run', KARATE, '--repetitions', '2', '--history=none', ...flags.split(' '));

function study(folder: string, fields: string) {
  const file = join(folder, 'karate.yaml');
  writeFileSync(file, `graphs: ${KARATE}\nrepetitions: 2\n${fields}\n`);
  return simulated(folder, 'study', file);
}

const namesOf = (folders: readonly string[]) => folders.map((folder) => folder.slice(7, -9)).sort();
const idsOf = (folders: readonly string[]) => folders.map((folder) => folder.slice(-8)).sort();

const SAME: readonly [flags: string, fields: string, names: string][] = [
  [
    '--loss 0,0.1 --fan-out 1..2',
    'fanOut: 1..2\nfaults: {loss: [0, 0.1]}',
    'fanout-1-loss-0-1-default fanout-1-loss-0-default fanout-2-loss-0-1-default fanout-2-loss-0-default',
  ],
  ['--protocol push,pull', 'protocol: [push, pull]', 'pull-default push-default'],
  [
    '--crash 0@2,0@3,0.1@2,0.1@3',
    'faults: {crash: {share: [0, 0.1], at: 2..3}}',
    'crash-0-default crash-share-0-1-at-2-default crash-share-0-1-at-3-default',
  ],
  [
    '--partition 0,3@1-4',
    'faults: {partition: {count: [0, 3], from: 1, until: 4}}',
    'partition-0-default partition-count-3-from-1-until-4-default',
  ],
  [
    '--until coverage=0.5,fixed=2',
    'until: [{coverage: 0.5}, {fixed: 2}]',
    'until-coverage-0-5-default until-fixed-2-default',
  ],
  ['--max-rounds 2,9', 'maxRounds: [2, 9]', 'maxrounds-2-default maxrounds-9-default'],
  [
    '--aggregate minimum,mean --tolerance 0.1,0.2',
    'aggregate: [minimum, mean]\ntolerance: [0.1, 0.2]',
    'mean-tolerance-0-1-default mean-tolerance-0-2-default minimum-default',
  ],
  [
    '--start random,source --sources 1..2',
    'start: [random, source]\nsources: 1..2',
    'random-default source-sources-1-default source-sources-2-default',
  ],
  [
    '--schedule shuffled,asynchronous --clock 1,degree',
    'schedule: [shuffled, asynchronous]\nclock: {rate: [1, degree]}',
    'asynchronous-clock-1-default asynchronous-clock-degree-default shuffled-default',
  ],
  [
    '--algorithm default,weighted_factor --favor inside,outside --factor 2..3',
    'algorithm: [default, weighted_factor]\nfavor: [inside, outside]\nfactor: 2..3',
    'default weighted-factor-inside weighted-factor-outside',
  ],
  [
    '--measure-decimals 1,2',
    'measureDecimals: [1, 2]',
    'measuredecimals-1-default measuredecimals-2-default',
  ],
];
for (const [flags, fields, names] of SAME) {
  test(`${flags} gives the same simulations as a study`, () =>
    inFolder({}, async (folder) => {
      const { folders } = await run(folder, `${flags} --seed 1`);
      assert.is(namesOf(folders).join(' '), names);
      assert.equal((await study(folder, fields)).folders, folders);
    }));
}

test('each combination has the id of a command with its values, and a fault of 0 that of none', () =>
  inFolder({}, async (folder) => {
    const singles: string[] = [];
    for (const flags of ['', ' --loss 0.1', ' --crash 3@2 --loss 0', ' --crash 3@2 --loss 0.1'])
      singles.push(...(await run(folder, `--seed 4${flags}`)).folders);
    const { folders } = await run(folder, '--seed 4 --loss 0,0.1 --crash 0,3@2');
    assert.equal(idsOf(folders), idsOf(singles));
  }));

test('studies keep the folders that released versions gave them', () =>
  inFolder({}, async (folder) => {
    const { folders } = await study(
      folder,
      'algorithm: default\nstart: source\nredraw: graph\ninterest: [{k: 1}, {after: blind, k: 2}]\nfaults: [{}, {churn: {pause: {mean: 1}, session: {mean: 9}}}]',
    );
    assert.equal(folders, [
      'karate-blind-counter-2--default-d2b69c58',
      'karate-blind-counter-2-churn-session-mean-9-distribution-exponential-pause-mean-1-distribution-exponential-default-bff56b75',
      'karate-feedback-counter-1--default-dbdfa443',
      'karate-feedback-counter-1-churn-session-mean-9-distribution-exponential-pause-mean-1-distribution-exponential-default-6a385603',
    ]);
  }));

test('lists in maps vary, but a field whose one value is a list does not', () =>
  inFolder({}, async (folder) => {
    const namesBy = async (fields: string) => namesOf((await study(folder, fields)).folders);
    assert.equal(await namesBy('start: source\ninterest: {k: 1..2}'), [
      'feedback-counter-1-default',
      'feedback-counter-2-default',
    ]);
    assert.equal(await namesBy('faults: {crash: {nodes: [1, 2], at: 2}}'), ['default']);
    assert.equal(await namesBy('faults: {crash: {nodes: [[1, 2], [3]], at: 2}}'), [
      'crash-nodes-1-2-at-2-default',
      'crash-nodes-3-at-2-default',
    ]);
    const flags = '--start source --source 1,2 --interest blind,coin,2';
    assert.equal(namesOf((await run(folder, flags)).folders), ['default']);
  }));

test('all combinations share a drawn seed, have rows that differ, and resume', () =>
  inFolder({}, async (folder) => {
    const flags = '--protocol push,pull --loss 0,0.1 --fan-out 1..2';
    const { stdout, stderr, results, folders } = await run(folder, `${flags} --format json`);
    const { simulations, rows } = JSON.parse(stdout);
    assert.is(new Set(simulations.map(({ seed }) => seed)).size, 1);
    assert.is(new Set(rows.map((row) => JSON.stringify([row.behavior, row.faults]))).size, 8);
    assert.match(stderr, `Results: 8 folders in ${results}\n`);
    for (const one of folders.slice(1)) rmSync(join(results, one), { recursive: true });
    const again = await gossip(
      'run',
      KARATE,
      '--repetitions',
      '2',
      '--history=none',
      ...flags.split(' '),
      '--resume',
      '--results',
      results,
    );
    assert.equal(readdirSync(results).sort(), folders);
    assert.match(again.stdout, /^pull +2 +0\.1 /m);
  }));

test('lists override Simulation resources, and 0 removes their fault', () =>
  inFolder(
    {
      'star.yaml': graphYaml('star', ['0 1 2 3', '1', '2', '3']),
      'sim.yaml': simulationYaml('sim', 'faults: {loss: 0.1, crash: {count: 2, at: 1}}'),
    },
    async (folder) => {
      const files = ['star.yaml', 'sim.yaml'].map((file) => join(folder, file));
      const { stdout } = await simulated(
        folder,
        'run',
        ...files,
        '--crash',
        '0,1@2',
        '--format',
        'json',
      );
      assert.equal(
        JSON.parse(stdout).rows.map(({ simulation, faults }) => [simulation, faults]),
        [
          ['sim-crash-0', 'loss 0.1'],
          ['sim-crash-count-1-at-2', 'loss 0.1, crash (count 1, at 2)'],
        ],
      );
    },
  ));

test('a comma in the name of an attribute makes no list', () =>
  inFolder(
    {
      'pair.json': JSON.stringify({
        nodes: [0, 1].map((id) => ({ id, 'calls, daily': id + 1 })),
        links: [{ source: 0, target: 1 }],
      }),
    },
    async (folder) => {
      const flags = ['--schedule', 'asynchronous', '--clock', 'calls, daily'];
      const { folders } = await simulated(folder, 'run', join(folder, 'pair.json'), ...flags);
      assert.is(folders.length, 1);
    },
  ));

test('a warning about an algorithm is printed once for all combinations', () =>
  inFolder({}, async (folder) => {
    const { stderr } = await run(
      folder,
      '--algorithm betweenness_weighted --weighting-param-a 0 --factor 2,3 --fan-out 1..3',
    );
    assert.is(stderr.match(/--factor has no effect/g)?.length, 1);
  }));

test('refuses lists that make no sense, and stores nothing', () =>
  inFolder({}, async (folder) => {
    for (const [flags, message] of [
      [
        '--repetitions 5,10',
        '--repetitions: it takes one value: raising the number of repetitions only adds runs and keeps the earlier runs the same',
      ],
      [
        '--visualize true,false',
        '--visualize: it takes one value: writing pictures does not affect the runs',
      ],
      ['--loss 0.1,0.10', '--loss 0.1 is given twice'],
      ['--fan-out 1..3,2', '--fan-out 2 is given twice'],
      ['--protocol push,', 'It has an empty item'],
      ['--loss 0..0.3', 'for fractional values, use a list'],
      ['--fan-out 1..3?', 'remove the "?"'],
      ['--fan-out 0..3', 'from 1 to 1000'],
      ['--seed 1..1000000000000', 'more than 10000 values'],
      ['--interest blind,coin,1..4', 'To compare several rules'],
      [
        '--seed 1..1000 --fan-out 1..1000 --max-rounds 1..1000',
        'more than 10000 simulations (--seed: 1000, --fan-out: 1000, --max-rounds: 1000)',
      ],
    ]) {
      const { code, stderr } = await gossip(
        'run',
        KARATE,
        ...flags.split(' '),
        '--results',
        folder,
      );
      assert.is(code, 2, flags);
      assert.match(stderr, message);
    }
    assert.equal(filesBelow(folder), {});
    const { stderr } = await gossipWith({ SIMULATION: 'a' }, 'runner', '--max-rounds', '1,2');
    assert.match(
      stderr,
      '--max-rounds must be one number, because node services run a single simulation',
    );
  }));

test.run();
