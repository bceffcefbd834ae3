/** Live runs on real processes. Nothing here depends on how fast or how punctual they are. */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { childrenOf } from '../../../hosts/executor/processes.fixture.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const ON = ['--on', 'processes', '--processes', '2'];
const TEN = ['--nodes', '10', '--peers', '4', '--items', '1'];
const SHORT = [
  ...TEN,
  '--live',
  '--protocol',
  'flood',
  '--duration',
  '100ms',
  '--repetitions',
  '2',
];

/** Runs a command that must succeed and leave no process behind. Returns what it has said on standard error. */
async function simulate(results: string | null, ...flags: string[]): Promise<string> {
  const where = results === null ? [] : ['--results', results];
  const before = childrenOf(process.pid);
  const { code, stderr } = await gossip('run', ...flags, ...ON, ...where);
  assert.is(code, 0, stderr);
  assert.equal(childrenOf(process.pid), before);
  return stderr;
}

function rowsOf(folder: string): Record<string, string>[] {
  const [header, ...lines] = filesBelow(folder)
    ['runs.csv'].trim()
    .split('\n')
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  return lines.map((cells) => Object.fromEntries(header.map((name, at) => [name, cells[at]])));
}

/** Leaves a simulation of two runs as an interruption does after the first. Returns the files that are left. */
function withoutSecondRun(folder: string): Record<string, string> {
  for (const path of Object.keys(filesBelow(folder))) {
    if (/runs\.csv$|runs-2-2|run-2\//.test(path)) rmSync(join(folder, path));
  }
  return filesBelow(folder);
}

function assertCompleted(folder: string, before: Record<string, string>): void {
  const after = filesBelow(folder);
  for (const path of Object.keys(before)) assert.is(after[path], before[path], path);
  assert.is(rowsOf(folder).length, 2);
}

test('flooding delivers to all, with exactly the copies and bytes of the prediction', () =>
  inFolder({}, async (results) => {
    const flags = [...TEN, '--protocol', 'flood', '--duration', '5s', '--repetitions', '1'];
    assert.match(await simulate(results, ...flags, '--live'), '1 live run takes 5 s');
    const memory = join(results, 'memory');
    await gossip('run', ...flags, '--results', memory);
    const [[measured], [predicted]] = [results, memory].map((place) =>
      rowsOf(join(place, readdirSync(place).sort()[0])),
    );
    // A host that stands still for seconds may leave the flood unfinished.
    if (Number(measured.lateness_max_ms) > 500) return assert.is(measured.is_late, '1');
    assert.is(measured.delivered, '1');
    // Of 2 m - (n - 1) copies, n - 1 are first ones.
    assert.is(Number(measured.duplicates), (2 * 20 - 9 - 9) / 10);
    assert.ok(Number(measured.bytes_per_item) > (31 * 200) / 10);
    assert.is(measured.bytes_per_item, predicted.bytes_per_item);
  }));

slow(test)('a repeat has a folder of its own, and --resume completes the latest one', () =>
  inFolder({}, async (results) => {
    await simulate(results, ...SHORT, '--seed', '1');
    const [earlier] = readdirSync(results);
    const unfinished = withoutSecondRun(join(results, earlier));
    // Measurements are ordered to the second.
    await sleep(1010 - (Date.now() % 1000));
    await simulate(results, ...SHORT, '--seed', '1');
    const latest = join(results, readdirSync(results).find((name) => name !== earlier)!);
    const before = withoutSecondRun(latest);
    const said = await simulate(results, ...SHORT, '--resume');
    assert.match(said, '1 live run takes 1 s');
    assert.match(said, 'skipped 1 of 2 runs');
    assertCompleted(latest, before);
    const again = await simulate(results, ...SHORT, '--resume', '--seed', '1');
    assert.match(again, 'skipped 2 of 2 runs');
    assert.not.match(again, 'plus the time');
    assert.is(readdirSync(results).length, 2);
    assert.equal(filesBelow(join(results, earlier)), unfinished);
  }),
);

slow(test)('--from completes a measurement in its folder, and begins another one elsewhere', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const other = join(folder, 'other');
    await simulate(results, ...SHORT);
    const [name] = readdirSync(results);
    const before = withoutSecondRun(join(results, name));
    const from = ['--from', join(results, name, 'manifest.json')];
    assert.match(await simulate(null, ...from), 'skipped 1 of 2 runs');
    assertCompleted(join(results, name), before);
    assert.match(await simulate(other, ...from), '2 live runs take');
    assert.is(readdirSync(other).length, 1);
    assert.is.not(readdirSync(other)[0], name);
  }),
);

slow(test)(
  'a rolling restart and a burst of loss run live, and their trace gives the same outcomes',
  () =>
    inFolder({}, async (results) => {
      const faults = '--rolling-restart all@0s:batch=2:down=1s:wait=1s:leave=true --loss 0.1@1s-2s';
      const flags = `--nodes 6 --protocol swim --warm-up 500ms --duration 11s --repetitions 1 ${faults}`;
      await simulate(results, ...flags.split(' '), '--live');
      const [{ leaves, crashes, all_left_ms: time }] = rowsOf(
        join(results, readdirSync(results)[0]),
      );
      assert.equal([leaves, crashes, Number(time) > 0], ['6', '0', true]);
      assert.is((await gossip('verify', results)).stdout, '1 of 1 equal\n');
    }),
);

const THROWS = `export default {
  summary: 'throws',
  start() { throw new Error('out of order'); },
  publish() {},
  receive() {},
};`;

slow(test)('a protocol that throws gives one error, and its run is not executed again', () =>
  inFolder({ 'protocols/broken.ts': THROWS }, async (folder) => {
    const code = ['--protocol', 'broken', '--protocols', join(folder, 'protocols')];
    const where = [...ON, '--results', join(folder, 'results')];
    const before = childrenOf(process.pid);
    const said = await gossip('run', ...TEN, '--live', ...code, ...where);
    assert.is(said.code, 2, said.stderr);
    assert.is(said.stderr.match(/out of order/g)?.length, 1, said.stderr);
    assert.match(said.stderr, 'broken.ts');
    assert.not.match(said.stderr, 'retrying the run');
    assert.equal(childrenOf(process.pid), before);
  }),
);

test.run();
