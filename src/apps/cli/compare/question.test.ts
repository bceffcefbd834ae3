import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { filesBelow, gossip, inFolder, KARATE } from '../command.fixture.ts';

const STUDY = `graphs:
  - generate: {family: watts-strogatz, nodeCount: 30, neighbors: 4, probability: [0, 0.5, 1]}
protocol: [push, pull]
start: source
repetitions: 5
outcome: rounds:median
by: transitivity
`;

test("a study's fields ask the question, flags override them, and stored results give the same answer", () =>
  inFolder({ 'study.yaml': STUDY }, async (folder) => {
    const results = join(folder, 'results');
    const trendOf = async (...args) => {
      const { code, stdout, stderr } = await gossip(...args, '--format', 'json');
      assert.is(code, 0, stderr);
      return JSON.parse(stdout).trend;
    };
    const study = ['study', join(folder, 'study.yaml'), '--results', results];
    const trend = await trendOf(...study);
    assert.equal([trend.statistic.name, trend.by.name], ['rounds:median', 'transitivity']);
    // In a ring lattice with 4 neighbors, half of all paths of two edges close a triangle.
    assert.is(trend.by.levels.at(-1), 0.5);
    const stored = await trendOf('compare', results, '--outcome=rounds:p50', '--by=transitivity');
    const linesOf = ({ panels }) =>
      panels[0].lines.toSorted((a, b) => a.name.localeCompare(b.name));
    assert.equal(linesOf(stored), linesOf(trend));
    assert.equal((await trendOf(...study, '--by', 'probability')).by.levels, [0, 0.5, 1]);
  }));

const LOSS = `graphs:
  - generate: {family: barabasi-albert, nodeCount: 1000, newEdges: 3, seed: 1, name: ba}
  - generate: {family: watts-strogatz, nodeCount: 1000, neighbors: 6, probability: 0.1, seed: 1, name: ws}
protocol: [push, pull, push-pull]
fanOut: 1..3
faults: {loss: [0, 0.1, 0.3]}
start: source
redraw: graph
schedule: synchronous
repetitions: 20
figures: figures
`;

slow(test)(
  'a study of loss gives one figure of rounds against loss, and says which protocol degrades least',
  () =>
    inFolder({ 'loss.yaml': LOSS }, async (folder) => {
      const study = join(folder, 'loss.yaml');
      const results = join(folder, 'results');
      const { stdout } = await gossip('study', study, '--results', results, '--explain');
      // By pandas, the mean rounds are 70.30 and 49.55 on ba, and 44.95 and 33.15 on ws.
      assert.match(
        stdout,
        /push degrades least at fan-out 1, with a ratio of 1\.42 \(.*?\) on barabasi-albert and 1\.36 /,
      );
      assert.equal(readdirSync(join(folder, 'figures')).sort(), [
        'captions.md',
        'captions.tex',
        'rounds-by-loss-2-columns.pdf',
        'rounds-by-loss-2-columns.svg',
      ]);
    }),
);

test('a question that cannot be answered is refused before any run', () =>
  inFolder({ 'study.yaml': STUDY }, async (folder) => {
    const results = join(folder, 'results');
    for (const command of [
      ['study', join(folder, 'study.yaml')],
      ['compare', KARATE, '--protocol', 'push,pull'],
    ]) {
      for (const flag of ['--by=loss', '--panels=protcol', '--outcome=speed']) {
        const { code, stderr } = await gossip(...command, flag, '--results', results);
        assert.is(code, 2);
        assert.match(stderr, `${flag.replace('=', ' ')}: `);
      }
    }
    assert.equal(filesBelow(results), {});
  }));

test('reports all problems of the question in a study, each with its line', () => {
  const wrong = STUDY.replace('rounds:median', 'time100').replace('transitivity', 'lost');
  return inFolder({ 'study.yaml': `${wrong}require: rounds<20, reached>0.9\n` }, async (folder) => {
    const { code, stderr } = await gossip('study', join(folder, 'study.yaml'), '--dry-run');
    assert.is(code, 2);
    assert.match(
      stderr,
      /line 6.*time100": these runs do not have this outcome, which needs "schedule: asynchronous"/,
    );
    assert.match(
      stderr,
      /line 7.*lost": this is not the name of a varying setting or of a graph measure/,
    );
    assert.match(stderr, /line 8.*write a list as \[rounds<20, reached>0.9\]/);
  });
});

test('a combination that stops at the limit of rounds is not the cheapest', () =>
  inFolder({}, async (results) => {
    const { stdout } = await gossip(
      'compare',
      KARATE,
      '--protocol',
      'push,push-pull',
      '--loss',
      '0.6',
      '--max-rounds',
      '15',
      '--start',
      'numbers',
      '--seed',
      '1',
      '--minimize',
      'messages',
      '--results',
      results,
    );
    assert.match(stdout, /^push +≥510\.00 \(30 of 30 did not converge/m);
    assert.not.match(stdout, 'push has the lowest');
  }));

test.run();
