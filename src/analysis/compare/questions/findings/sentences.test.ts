// What the headlines of all forms of answers must say, on stored rows.
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { captionOf, headlineOf, saidOf, summaryOf, warningsOf } from '../../answer.fixture.ts';
import { members, sampleOf, timed } from '../../data/sample.fixture.ts';
import { compare } from '../../index.ts';
import { judgeComparison } from '../comparison.ts';

const ROUNDS = [10, 12, 11, 13, 10, 14, 12, 11, 12, 15];
/** A sample whose runs take about `factor` times as long as ROUNDS, whose mean is 12. */
const algorithm = (name, factor, more = {}) =>
  sampleOf(
    name,
    ROUNDS.map((rounds, run) => factor * rounds + ((run + name.length) % 2 ? 0.25 : -0.25)),
    more,
  );
const withNodes = (nodes, sample) => ({
  ...sample,
  folder: `${sample.folder}-${nodes}`,
  conditions: {
    ...sample.conditions,
    graph: `${nodes} nodes`,
    sha256: `${nodes} nodes`,
    nodes,
    isNetwork: true,
  },
});
const withRuns = (sample, change) => ({
  ...sample,
  runs: sample.runs.map((run) => ({ ...run, ...change })),
});
const withLeaves = (sample) => ({
  ...sample,
  timedKind: { ...sample.timedKind, addedOutcomes: ['leaves', 'leaves_known', 'mistaken_leaves'] },
});
const countWords = (sentences) => sentences.join(' ').split(' ').length;

test('an answer that rests on one random start says so, in every form', () => {
  const SCOPE = /; this rests on one random start \(--redraw run tries many\)\.$/;
  const questions = [
    {},
    { outcome: 'messages' },
    { require: ['rounds<=20'] },
    { require: ['rounds<=2'] },
  ];
  const starts = [
    [{ start: 'random', redraw: 'graph' }, true],
    [{ start: 'source', source: 'random', redraw: 'graph' }, true],
    [{ start: 'random', redraw: 'run' }, false],
    [{ start: 'source', source: 'max-degree', redraw: 'graph' }, false],
    [{ start: 'values', redraw: 'graph' }, false],
  ];
  for (const [settings, isOneDraw] of starts) {
    const inRounds = [algorithm('default', 2, { settings }), algorithm('fast', 1, { settings })];
    const inTime = [timed('a', { time: 100, ...settings }), timed('b', { time: 400, ...settings })];
    for (const { timedKind } of inTime) timedKind.isBroadcast = false;
    const headlines = questions.map((question) => headlineOf(compare(inRounds, question)));
    for (const [answer] of [...headlines, summaryOf(inTime).headline])
      assert.is(SCOPE.test(answer), isOneDraw, answer);
  }
});

test('a test over five graphs covers their starts, but one for each graph does not', () => {
  const settings = { start: 'random', redraw: 'graph' };
  const over = (graphs) =>
    [...graphs].flatMap((graph, at) => [
      algorithm('default', 2 + at / 10, { graph, settings }),
      algorithm('fast', 1, { graph, settings }),
    ]);
  assert.match(headlineOf(compare(over('abc')))[0], 'this rests on one random start per graph');
  assert.match(
    headlineOf(compare(over('abcde')))[0],
    /^Over 5 graphs, fast is fastest: .* on single graphs\.$/,
  );
});

test('the explanation says if communities come from one draw', () => {
  const explain = (hasDetectedCommunities) => {
    const inputs = {
      sha256: 'ring',
      attributes: [],
      others: [],
      files: {},
      hasDetectedCommunities,
    };
    return captionOf(compare([algorithm('default', 2), algorithm('fast', 1, { inputs })])).join(
      ' ',
    );
  };
  assert.match(explain(true), 'one draw of the Louvain method');
  assert.not.match(explain(false), 'Louvain');
});

test('a ranking of algorithms gives the leaders, their speed-up, their load and the best local one', () => {
  const global = (name) =>
    withRuns(algorithm(name, 1, { knows: 'the whole graph' }), { max_load: 9 });
  const samples = [
    algorithm('default', 3),
    algorithm('memory', 2.5),
    algorithm('popular', 2, { knows: 'its neighbors' }),
    global('central'),
    global('hubs'),
  ];
  const [lead] = headlineOf(compare(samples));
  const [tradeOff] = warningsOf(compare(samples));
  assert.match(
    lead,
    /^On ring, central and hubs may each be the fastest: 12\.00 rounds, and the first is 3\.00 \(.*\) times as fast as default\.$/,
  );
  assert.match(
    tradeOff,
    /^With the leaders, the busiest node has 9\.0 exchanges per round \(3\.0 with default\), and each node must know the whole graph; without that knowledge, popular is fastest: 24\.00 rounds, 1\.50 \(/,
  );
});

test('a significant difference comes before the ties', () => {
  const samples = [8, 16, 32].flatMap((nodes) =>
    [members('swim', { time: nodes === 32 ? 8500 : 7000 }), members('butt', { time: 7000 })].map(
      (sample) => withNodes(nodes, sample),
    ),
  );
  for (const [answer] of [headlineOf(compare(samples)), summaryOf(samples).headline])
    assert.match(
      answer,
      /^On 32 nodes, butt has the lowest mean time .*, with no significant difference elsewhere\.$/,
    );
});

test('a difference that only one of many cases barely shows does not lead', () => {
  const barely = ROUNDS.map((rounds, run) => rounds + (run < 4 ? 1 : 0));
  const samples = [...'abcd'].flatMap((graph) => [
    sampleOf('default', graph === 'a' ? barely : ROUNDS, { graph }),
    sampleOf('other', ROUNDS, { graph }),
  ]);
  assert.match(
    headlineOf(compare(samples))[0],
    /^On all 4 graphs, no row is significantly faster than other/,
  );
});

test('the traffic of the winner is in the headline, with its range over the sizes', () => {
  const samples = [16, 32].flatMap((nodes) => [
    withNodes(nodes, withRuns(members('swim', { time: 9000 }), { bytes_per_s: 200 })),
    withNodes(
      nodes,
      withRuns(members('butt', { time: 7000 }), { bytes_per_s: nodes === 16 ? 4800 : 6800 }),
    ),
  ]);
  for (const [answer, cost] of [headlineOf(compare(samples)), summaryOf(samples).headline]) {
    assert.match(answer, /^At both sizes, butt has the lowest mean time/);
    assert.is(cost, 'Nodes send 24 to 34 times as many bytes with butt as with swim.');
  }
});

test('a great gap that may be chance comes with the repetitions that decide it', () => {
  const leaving = (loss, mistaken, repetitions) => {
    const sample = members('swim', { loss, of: () => ({ leaves: 1, mistaken_leaves: mistaken }) });
    return { ...withLeaves(sample), planned: repetitions, runs: sample.runs.slice(0, repetitions) };
  };
  const gap = (repetitions) =>
    summaryOf([leaving(0, 0, repetitions), leaving(0.1, 1, repetitions)]).text;
  assert.match(
    gap(5),
    /is 0 % without loss and 100 % with loss 0\.1, which may be chance: about 10 repetitions would decide it\./,
  );
  assert.match(gap(10), /rises from 0 % without loss to 100 % with loss 0\.1\./);
});

test('a sweep over several settings gives the best row and the setting that matters most', () => {
  const samples = [0, 0.1].flatMap((loss) =>
    [1, 3].flatMap((probe) =>
      [2, 4].map((mult) => ({
        ...members('swim', { loss, time: 2000 * probe + 500 * mult + 1000 * loss }),
        folder: `${loss} ${probe} ${mult}`,
        parameters: `${probe} ${mult}`,
        parameterValues: { probeInterval: `${probe}s`, suspicionMult: mult },
      })),
    ),
  );
  for (const headline of [headlineOf(compare(samples)), summaryOf(samples).headline]) {
    assert.match(
      headline[0],
      /^For both values of loss, probe interval 1s \(suspicion mult 2\) has the lowest/,
    );
    assert.is(headline[1], 'Near the best row, probe interval matters most.');
    assert.ok(countWords(headline) <= 45, headline.join(' '));
  }
  assert.match(
    saidOf(compare(samples)),
    /matters most: 3\.\d+ s with probe interval 1s, but 7\.\d+ s with/,
  );
});

test('a single row is named by its protocol', () => {
  const name = (algorithmName, protocol) => {
    const sample = algorithm(algorithmName, 1);
    return headlineOf(compare([{ ...sample, behavior: { ...sample.behavior, protocol } }]))[0];
  };
  assert.match(name('default', 'push-sum'), /^On ring, push-sum takes 12\.00 /);
  assert.match(name('fast', 'push-sum'), /^On ring, push-sum with fast takes /);
  assert.match(name('fast', 'push-pull'), /^On ring, fast takes /);
});

test('a choice reports the failures that a run does', () => {
  const failures = {
    'share of leaves taken for a failure': { leaves: 1, mistaken_leaves: 1 },
    'share of leaves known to all': { leaves: 1, leaves_known: 0.5 },
    'number of false deaths': { false_deaths: 2 },
  };
  for (const [noun, outcomes] of Object.entries(failures)) {
    const samples = ['a', 'b'].map((protocol) =>
      withLeaves(members(protocol, { of: () => outcomes })),
    );
    assert.match(summaryOf(samples).text, noun);
    const [, failure] = headlineOf(compare(samples, { require: ['bytes_per_s<=1kB'] }));
    assert.match(
      failure,
      new RegExp(`^But with the chosen combination, .*${noun}.*; to set a limit, add --require`),
    );
  }
});

test('a row that lacks a graph meets no limit, and is not compared over all graphs', () => {
  for (const origin of [undefined, { family: 'tree', parameters: {} }]) {
    const samples = [...'abcdef'].flatMap((graph, at) =>
      [
        algorithm('default', 3 + at / 10, { graph }),
        algorithm('memory', 2, { graph }),
        ...(graph === 'f' ? [] : [algorithm('hubs', 1, { graph })]),
      ].map((sample) => ({ ...sample, conditions: { ...sample.conditions, origin } })),
    );
    assert.is(judgeComparison(compare(samples, { require: ['rounds<=18'] })), 'undecided');
    const whole = samples.filter(({ conditions }) => conditions.graph !== 'f');
    assert.is(judgeComparison(compare(whole, { require: ['rounds<=18'] })), 'meets');
    assert.match(
      headlineOf(compare(samples))[0],
      /^Over 6 graphs, among the rows with a comparable value, memory is fastest/,
    );
    assert.match(
      saidOf(compare(samples)),
      'leaves out what lacks a speed-up on at least one of them: hubs.',
    );
  }
});

test.run();
