import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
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
        assert.match(stderr, `${flag.replace('=', ' "')}": `);
      }
    }
    assert.equal(filesBelow(results), {});
  }));

test.run();
