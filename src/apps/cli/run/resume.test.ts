import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE, startGossip, wordsOf } from '../command.fixture.ts';

const ALGORITHMS = ['--algorithm', 'default,default_memory'];
const RUN = [
  'run',
  KARATE,
  '--repetitions',
  '6',
  '--format',
  'csv',
  '--name',
  'club',
  ...ALGORITHMS,
];

/** Returns all files without timestamps. */
function results(folder: string): Record<string, string> {
  const files = Object.entries(filesBelow(folder));
  return Object.fromEntries(
    files.map(([path, text]) => [path, text.replace(/"timestamp": "[\d-]{19}"/, '')]),
  );
}

/** Removes files, as if the simulation had been killed before it wrote them. */
function remove(folder: string, pattern: RegExp): void {
  const paths = Object.keys(filesBelow(folder)).filter((path) => pattern.test(path));
  assert.ok(paths.length > 0);
  for (const path of paths) rmSync(join(folder, path));
}

test('--resume completes a simulation with its seed, and writes the same files', () =>
  inFolder({}, async (folder) => {
    const whole = await gossip(...RUN, '--results', folder);
    const expected = results(folder);
    remove(
      folder,
      /default-[0-9a-f]{8}.*(runs\.csv|averaged_result\.json|run-[356]\/.*_run\.json)$/,
    );
    // One run was interrupted while it was written, and one simulation had not started.
    remove(folder, /default-[0-9a-f]{8}.*run-5\//);
    remove(folder, /default-memory-/);
    const { code, stdout, stderr } = await gossip(...RUN, '--resume', '--results', folder);
    assert.is(code, 0, stderr);
    assert.is(stdout, whole.stdout);
    assert.match(stderr, /3 of 12 runs, which were already finished/);
    assert.equal(results(folder), expected);
  }));

test('--resume requires --seed if several simulations match', () =>
  inFolder({}, async (folder) => {
    const args = [...RUN, '--results', folder];
    for (const seed of ['4', '9']) await gossip(...args, '--seed', seed);
    const { code, stdout, stderr } = await gossip(...args, '--resume');
    assert.equal([code, stdout], [2, '']);
    assert.match(
      stderr,
      /^gossip: --resume: .* has results of club-default, club-default-memory for /m,
    );
    assert.match(stderr, /for several seeds \(4, 9\); choose one with --seed\n$/);
    const said = await gossip(...args, '--resume', '--seed', '9');
    assert.is(said.code, 0, said.stderr);
    assert.match(said.stderr, /12 of 12 runs, which were already finished/);
    // Only one of the two seeds was used for all simulations.
    remove(folder, /default-[0-9a-f]{8}.*\/manifest\.json$/);
    await gossip(
      'run',
      KARATE,
      '--repetitions',
      '6',
      '--name',
      'club',
      '--seed',
      '9',
      '--results',
      folder,
    );
    const both = await gossip(...args, '--resume');
    assert.match(both.stderr, /12 of 12 runs, which were already finished/);
  }));

test('--resume rejects a simulation with another name, spec, graph or seed', () =>
  inFolder({ 'path.txt': '0 1\n1 2\n' }, async (folder) => {
    const args = ['run', KARATE, '--name', 'club', '--results', join(folder, 'results')];
    const none = await gossip(...args, '--resume');
    assert.is(none.code, 2);
    assert.match(
      none.stderr,
      /results has no stored results of club-default to resume; run the command without --resume/,
    );
    await gossip(...args, '--repetitions', '2', '--algorithm', 'default_memory');
    await gossip(...args, '--repetitions', '2', '--seed', '5');
    const before = results(folder);
    const others = [
      [...args, '--repetitions', '3'],
      [...args, '--repetitions', '2', '--seed', '6'],
      ['run', join(folder, 'path.txt'), '--repetitions', '2', ...args.slice(2)],
    ];
    for (const other of others) {
      const { code, stderr } = await gossip(...other, '--resume');
      assert.is(code, 2);
      assert.match(
        stderr,
        /\(a stored simulation with the same name has a different spec, different graphs or a different seed/,
      );
    }
    const { code, stderr } = await gossip(...args, '--resume', '--from', 'manifest.json');
    assert.is(code, 2);
    assert.match(stderr, /--resume cannot be combined with --from/);
    assert.equal(results(folder), before);
  }));

test('if a table now reads differently, the refusal names a --from that finishes the stored runs', () =>
  inFolder({ 'ms.csv': 'site,a,b\na,1,20\nb,20,1\n' }, async (folder) => {
    const stored = join(folder, 'results');
    const table = join(folder, 'ms.csv');
    const flags = '--nodes 8 --protocol flood --items 1 --repetitions 3 --seed 1'.split(' ');
    const args = ['run', ...flags, '--latency', table, '--results', stored];
    await gossip(...args);
    const complete = results(stored);
    remove(stored, /runs\.csv$|_run\.json$|\.jsonl$/);
    assert.not.equal(results(stored), complete);
    writeFileSync(table, 'site,a,b\na,1,10\nb,10,1\n');
    const { stderr } = await gossip(...args, '--resume');
    const finished = await gossip(...wordsOf(/gossip (run --from .*)/.exec(stderr)[1]));
    assert.is(finished.code, 0, finished.stderr);
    assert.equal(results(stored), complete);
  }));

slow(test)('two processes can run the same simulation at once and write the same files', () =>
  inFolder({}, async (folder) => {
    const args = ['run', KARATE, '--repetitions', '100', '--format', 'csv', ...ALGORITHMS];
    args.push('--seed', '2', '--results');
    const shared = join(folder, 'shared');
    const ends = await Promise.all([
      startGossip(...args, shared).ended,
      startGossip(...args, shared).ended,
      startGossip(...args, join(folder, 'alone')).ended,
    ]);
    for (const { code, stdout, stderr } of ends) {
      assert.is(code, 0, stderr);
      assert.is(stdout, ends[2].stdout);
    }
    assert.equal(results(shared), results(join(folder, 'alone')));
  }),
);

test('--resume does not take a folder without a manifest for another simulation', () =>
  inFolder({}, async (folder) => {
    await gossip(...RUN, '--seed', '1', '--results', folder);
    remove(folder, /manifest\.json$/);
    const { code, stderr } = await gossip(...RUN, '--seed', '1', '--resume', '--results', folder);
    assert.is(code, 2);
    assert.match(
      stderr,
      `${folder} has no stored results of club-default, club-default-memory to resume; run the command without --resume`,
    );
  }));

test.run();
