import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { gossip, inFolder, KARATE } from '../command.fixture.ts';
import { renderAnswers } from '../terminal/answer.ts';
import { measuresAnswer } from './measured-graphs.ts';

const ring = (count: number) =>
  Array.from({ length: count }, (_, node) => `${node} ${(node + 1) % count}\n`).join('');
const RINGS = { 'a.txt': ring(9), 'b.txt': ring(12) };
const MEASURED = ['--with-measures', 'diameter,density'];

async function said(folder: string, ...args: string[]): Promise<string> {
  const results = join(folder, 'results');
  const usual = ['--results', results, '--seed', '1', '--repetitions', '2'];
  const { code, stdout, stderr } = await gossip('run', ...args, ...usual);
  assert.is(code, 0, stderr);
  return stdout;
}

test('prints the measures as a table with a row for each graph', () =>
  inFolder(RINGS, async (folder) => {
    const one = await said(folder, KARATE, ...MEASURED, '--explain');
    assert.match(one, /^karate +5 +0\.13904\n\ndiameter: longest distance/m);
    const [a, b] = Object.keys(RINGS).map((file) => join(folder, file));
    const several = await said(folder, a, b, ...MEASURED);
    assert.not.match(several, 'longest distance');
    assert.match(several, /^graph +diameter +density\n/m);
    assert.match(several, /^a .* 4 +0\.25$/m);
    assert.match(several, /^b .* 6 +0\.18182$/m);
  }));

test('adds the measures of the graph to each row of JSON and CSV', () =>
  inFolder(RINGS, async (folder) => {
    const args = [...Object.keys(RINGS).map((file) => join(folder, file)), ...MEASURED];
    const { rows } = JSON.parse(await said(folder, ...args, '--format', 'json'));
    const found = rows.map((row: Record<string, number>) => [row.diameter, row.density]);
    assert.equal(found, [
      [4, 1 / 4],
      [6, 2 / 11],
      [null, null],
    ]);
    const csv = (await said(folder, ...args, '--format', 'csv')).trimEnd().split('\n');
    // They follow the columns of the stored table.
    const place = csv[0].split(',').indexOf('betweenness_sample') + 1;
    const ends = csv.map((line) => line.split(',').slice(place, place + 2));
    const nine = ['4', `${1 / 4}`];
    const twelve = ['6', `${2 / 11}`];
    assert.equal(ends, [['diameter', 'density'], nine, nine, twelve, twelve]);
    // The stored table does not depend on the output flags of the command.
    const { folder: stored } = JSON.parse(await said(folder, ...args, '--format', 'json'))
      .simulations[0];
    assert.not.match(readFileSync(join(folder, 'results', stored, 'runs.csv'), 'utf8'), 'diameter');
  }));

test('rejects an unknown measure before any run', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const wrong = ['--with-measures', 'densty', '--results', results];
    const { code, stderr } = await gossip('run', KARATE, ...wrong);
    assert.is(code, 2);
    assert.match(stderr, '--with-measures: unknown measure "densty"; did you mean density?');
    assert.is(existsSync(results), false);
  }));

test('prints measures with their errors, in several tables if the columns do not fit', () => {
  const found = new Map([
    ['density', { value: 0.25, error: 0, remark: null }],
    ['averagePathLength', { value: 4.56789012, error: 0.01234, remark: null }],
  ]);
  const answer = measuresAnswer({
    measures: [...found.keys()],
    findings: new Map([['b', found]]),
    ofRuns: new Map(),
  });
  assert.match(renderAnswers([answer]), /^b +0\.25 +4\.5679 ± 0\.012$/m);
  assert.is(renderAnswers([answer], { width: 25 }).match(/^graph/gm).length, 2);
});

slow(test)('prints a notice about estimates for JSON and CSV, which have no errors', () =>
  inFolder({ 'large.txt': ring(25_000).replace(/.*\n$/, '') }, async (folder) => {
    const args = ['--repetitions', '1', '--max-rounds', '1', '--results', join(folder, 'results')];
    const measured = ['--with-measures', 'averagePathLength', '--format', 'csv'];
    const { stderr } = await gossip('run', join(folder, 'large.txt'), ...args, ...measured);
    assert.match(
      stderr,
      /^gossip: large: values shown with an error bound are estimated from \d+ of 25000/m,
    );
    assert.match(stderr, /^gossip: large: estimated: averagePathLength ± \d+/m);
  }),
);

test.run();
