import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { captureOutput } from '../command.fixture.ts';
import { summarizeTimings } from './answer.ts';
import { createNewsAnswer, printNews } from './print.ts';

const HEALTHY = { seed: 1, down: [], reachable: [0, 1, 2, 3], sources: [0] };
const SLOW = [6, 6.2, 5.8, 6.1, 5.9];
const FAST = [3, 3.2, 2.9, 3.1, 2.8];

/** @param times for each algorithm, the periods of the only piece of each start */
function summarize(times, { missed = 0, scenario = HEALTHY, before = [], parameters = {} } = {}) {
  const algorithms = Object.entries(times).map(([algorithm, all]) => ({
    algorithm,
    parameters,
    starts: all.map((periods) => ({
      pieces: [{ age: 40, periods }],
      turns: { taken: 1000 - missed, missed },
      predicted: 5,
    })),
  }));
  const scenarios = [...before, ...algorithms[0].starts.map(() => ({ ...scenario }))];
  const source = { name: 'four', graph: complete(4) };
  return summarizeTimings({ source, seed: 1, periodMs: 200, processes: 4, scenarios, algorithms });
}

const listHeadline = (news) => createNewsAnswer(news).headline;

test('has an interval from two starts on', () => {
  assert.is(summarize({ default: [4] }).algorithms[0].interval, null);
  const { low, high } = summarize({ default: [4, 4.2] }).algorithms[0].interval;
  assert.equal([low.toFixed(2), high.toFixed(2)], ['2.83', '5.37']);
});

test('compares with default, and claims only what the intervals support', () => {
  const close = [5, 6.8, 5.1, 6.6, 5.5];
  const [time, faster] = listHeadline(summarize({ fast: FAST, default: SLOW, close }));
  assert.is(
    time,
    'On four, news reached all 4 nodes in 6.00 periods with default; 5.00 were predicted.',
  );
  assert.match(faster, /^fast was 2\.00 times as fast as default \(95 % CI 1\.\d\d to 2\.\d\d\)/);
  const [, unclear] = listHeadline(summarize({ default: SLOW, close }));
  assert.match(unclear, 'No algorithm was clearly faster than default: a larger --news');
  assert.match(listHeadline(summarize({ a: FAST, b: SLOW }))[1], 'b was slower than a: 0.50 times');
});

test('names only the fastest of many algorithms, and has each speed-up in its table', async () => {
  const scale = (factor) => FAST.map((periods) => factor * periods);
  const news = summarize({ default: SLOW, fair: scale(1.5), fast: FAST, slow: scale(3) });
  const { headline, tables } = createNewsAnswer(news);
  assert.is(headline.length, 2);
  assert.match(headline[1], /^fast was 2\.00 times as fast/);
  const at = tables[0].columns.findIndex(({ id }) => id === 'speed_up');
  assert.equal(
    tables[0].rows.map((cells) => cells[at].lines[0]),
    ['-', '1.33', '2.00', '0.67'],
  );
  assert.not.match((await captureOutput(async () => printNews(news))).stdout, '--explain');
});

test('compares nothing with under five starts', () => {
  const answer = summarize({ default: SLOW.slice(1), fast: FAST.slice(1) });
  assert.is(answer.algorithms[1].speedUp.interval, null);
  assert.is(listHeadline(answer)[1], 'To compare algorithms, use --news 5 or more.');
});

test('says only that turns were missed, if over 1 % were', () => {
  const headlineWith = (missed) =>
    listHeadline(summarize({ default: SLOW, fast: FAST }, { missed })).join();
  assert.not.match(headlineWith(10), 'missed');
  assert.match(headlineWith(12), /^The nodes missed up to 1\.2 % of their turns, [^.]*\.$/);
});

test('says when survivors are cut off', async () => {
  const scenario = { ...HEALTHY, down: [2], reachable: [0, 1] };
  const answer = summarize({ default: SLOW }, { scenario });
  assert.equal(answer.starts[0], { down: ['2'], cutOff: ['3'], sources: ['0'] });
  const { stdout } = await captureOutput(async () => printNews(answer));
  assert.match(stdout, 'news reached all connected survivors');
  assert.match(stdout, 'In 5 starts, that cut off up to 1 survivor.');
});

test('reports the starts that leave nobody to tell, and times only the others', () => {
  const before = [{ seed: 1, down: [0, 1], reachable: [], sources: [] }];
  const scenario = { ...HEALTHY, down: [2, 3], reachable: [0, 1] };
  const answer = summarize({ default: [4, 6] }, { scenario, before });
  assert.equal(listHeadline(answer), [
    'On four, news could reach nobody in 1 of 3 starts, because no two survivors were neighbors.',
    'In the rest, news reached all 2 surviving nodes in 5.00 periods with default; 5.00 were predicted.',
  ]);
  assert.equal(answer.starts[0], { down: ['0', '1'], cutOff: ['2', '3'], sources: [] });
  assert.equal(
    answer.algorithms[0].pieces.map((pieces) => pieces[0]?.periods),
    [undefined, 4, 6],
  );
});

test('names the favored side', async () => {
  const parameters = { factor: 3, favor: 'inside' };
  const answer = summarize({ weighted_factor: SLOW }, { parameters });
  assert.match((await captureOutput(async () => printNews(answer))).stdout, ', favor inside,');
});

test.run();
