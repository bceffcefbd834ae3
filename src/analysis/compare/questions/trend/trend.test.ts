import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { runsOf } from '../../../../simulator/engine/theory.fixture.ts';
import { settingValues } from '../../../../simulator/model/setting-values.ts';
import { simulationSpec } from '../../../../simulator/model/settings.ts';
import { captionOf, conclusionsOf, tablesOf, warningsOf } from '../../answer.fixture.ts';
import { sampleOf } from '../../data/sample.fixture.ts';
import { compare, parseStatistic } from '../../index.ts';
import { formatComparisonCsv } from '../../output/csv.ts';

const ROUNDS = [10, 12, 11, 13, 10, 14, 12, 11, 12, 15];
/** The sum of ROUNDS is 120. */
const times = (factor) => ROUNDS.map((rounds, run) => factor * rounds + (run % 2 ? 0.25 : -0.25));

/** Returns a sample with these fields of a spec. */
function sample(fields, rounds = ROUNDS, more = {}) {
  const { algorithm = 'default', parameters = {}, ...rest } = fields;
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...rest });
  const one = sampleOf(algorithm, rounds, more);
  const faults = JSON.stringify(fields.faults ?? {});
  return {
    ...one,
    folder: JSON.stringify(fields),
    settings: settingValues(spec),
    parameterValues: parameters,
    conditions: { ...one.conditions, fields: { faults }, origin: more.origin },
  };
}

const pointsOf = ({ trend }) =>
  trend.panels.flatMap(({ title, lines }) =>
    lines.map(({ name, points }) => [
      title,
      name,
      ...points.map(({ at, value }) => `${at}: ${value}`),
    ]),
  );

const LOSS = [
  sample({ protocol: 'push' }, times(2)),
  sample({ protocol: 'pull' }, times(1)),
  sample({ protocol: 'push', faults: { loss: 0.3 } }, times(3)),
  sample({ protocol: 'pull', faults: { loss: 0.3 } }, times(2.5)),
];

test('draws rounds against a fault, and says which is fastest and which degrades least', () => {
  const comparison = compare(LOSS);
  assert.equal(pointsOf(comparison), [
    ['', 'pull', '0: 12', '0.3: 30'],
    ['', 'push', '0: 24', '0.3: 36'],
  ]);
  const [lead, values, robustness] = conclusionsOf(comparison);
  assert.is(lead, 'For both values of loss, pull is fastest: 12.00 to 30.00 rounds.');
  assert.match(
    values,
    'With pull, the mean number of rounds rises from 12.00 without loss to 30.00',
  );
  assert.match(
    robustness,
    'With loss 0.3, relative to the mean rounds without loss, push degrades least, with a ratio of 1.50 (',
  );
  const [{ head, rows }, ...more] = tablesOf(comparison);
  assert.equal(head, ['protocol', 'loss 0', 'loss 0.3', 'ratio (loss 0.3 / loss 0)']);
  assert.equal([rows.map((row) => row[3].slice(0, 4)), more], [['2.50', '1.50'], []]);
  assert.is(tablesOf(compare(LOSS, { details: true })).length, 3);
});

test('names the fastest once, unless the trend is about something else', () => {
  const leads = (question) =>
    conclusionsOf(compare(LOSS, { ...question, details: true })).filter((text) =>
      text.includes(' is fastest'),
    );
  assert.equal(leads({}), ['For both values of loss, pull is fastest: 12.00 to 30.00 rounds.']);
  assert.is(leads({ outcome: 'rounds:median' }).length, 2);
});

test('CSV has what was asked for, and otherwise the ranking that programs expect', () => {
  const linesOf = (question) => formatComparisonCsv(compare(LOSS, question)).trimEnd().split('\n');
  assert.match(linesOf({})[0], /^graph,graph_hash,algorithm,/);
  assert.equal(linesOf({ by: 'loss', details: true }), linesOf({}));
  const [head, first, ...others] = linesOf({ outcome: 'rounds:median' });
  assert.is(
    head,
    'protocol,loss,runs,unfinished,rounds:median,rounds:median_low,rounds:median_high',
  );
  // Of 10 values, the second and the ninth enclose the median.
  assert.equal([first, others.length], ['pull,0,10,0,11.75,9.75,14.25', 3]);
  const verdicts = linesOf({ require: ['rounds:median<=20'] }).map((line) => line.split(','));
  assert.equal(
    verdicts.map((cells) => [...cells.slice(0, 2), ...cells.slice(-2)].join(' ')),
    [
      'loss protocol verdict chosen',
      '0 pull meets true',
      '0 push undecided false',
      '0.3 pull fails false',
      '0.3 push fails false',
    ],
  );
});

test('names no winner where the runs show no difference', () => {
  const noisy = ROUNDS.toReversed();
  const [lead, robustness] = conclusionsOf(
    compare([
      sample({ protocol: 'push' }),
      sample({ protocol: 'pull' }, noisy),
      sample(
        { protocol: 'push', faults: { loss: 0.1 } },
        noisy.map((rounds) => rounds + 1),
      ),
      sample(
        { protocol: 'pull', faults: { loss: 0.1 } },
        ROUNDS.map((rounds) => rounds + 2),
      ),
    ]),
  );
  assert.match(lead, 'pull and push may each be the fastest');
  assert.match(
    robustness,
    /push has the best ratio, 1\.08 \(.*\), but the difference from pull \(1\.17\) is not significant\.$/,
  );
});

test('says that runs are too few for a test, and how many it needs', () => {
  const [lead] = conclusionsOf(compare(LOSS, { outcome: 'rounds:p90' }));
  // 0.9 ** 36 is the first power below 0.025.
  assert.match(
    lead,
    'pull is fastest in these runs: 14.35 to 35.50 rounds, but a significance test needs at least 36 runs.',
  );
});

test('ranks ratios without any spread as they are, and gives them no interval', () => {
  const reaching = (protocol, loss, reached) => {
    const one = sample({ protocol, faults: { loss } });
    return { ...one, runs: one.runs.map((run) => ({ ...run, reached })) };
  };
  const samples = [
    reaching('pull', 0, 1),
    reaching('pull', 0.3, 0),
    reaching('push', 0, 1),
    reaching('push', 0.3, 1),
  ];
  const comparison = compare(samples, { outcome: 'reached' });
  assert.match(
    conclusionsOf(comparison).at(-1),
    /in these runs, .* push degrades least, with a ratio of 1\.00\.$/,
  );
  assert.equal(
    tablesOf(comparison)[0].rows.map((row) => row.at(-1)),
    ['0.00', '1.00'],
  );
});

test('counts runs once that a simulation with more repetitions has too', () => {
  const first = { ...sample({ protocol: 'pull' }, times(1).slice(0, 6)), folder: 'first' };
  assert.equal(compare([first, ...LOSS]).trend, compare(LOSS).trend);
  const other = { ...sample({ protocol: 'pull' }, times(2).slice(0, 6)), folder: 'other' };
  assert.is(compare([other, ...LOSS], { by: 'loss' }).trend.ofLines.at(-1).name, 'folder');
});

test('gives the same trend in any order of the samples', () => {
  assert.equal(compare(LOSS.toReversed()).trend, compare(LOSS).trend);
});

test('lets protocols on the axis compete, and names the only one that finishes', () => {
  assert.match(
    conclusionsOf(compare(LOSS, { by: 'protocol' }))[0],
    'For both values of loss, pull is fastest: 12.00 to 30.00 rounds.',
  );
  const stopped = sample({ protocol: 'push', faults: { loss: 0.3 } }, [...ROUNDS, 0]);
  assert.match(
    conclusionsOf(compare(LOSS.with(2, stopped))).join(' '),
    /^With push \(loss 0\.3\), 1 of \d+ runs did not converge\. For both values of loss, among the rows with a comparable value, pull is fastest/,
  );
});

test('keeps the ranking as the answer if only algorithms differ', () => {
  const samples = [sample({}), sample({ algorithm: 'other' }, times(2))];
  assert.is(compare(samples).trend, undefined);
  const comparison = compare(samples, { outcome: 'messages_per_node' });
  const [{ rows }, ...more] = tablesOf(comparison);
  assert.equal(
    [rows.map(([name, value, ratio]) => [name, value.slice(0, 5), ratio.slice(0, 4)]), more],
    [
      [
        ['default', '24.00', '1'],
        ['other', '48.00', '2.00'],
      ],
      [],
    ],
  );
  assert.match(
    conclusionsOf(comparison)[0],
    'default has the lowest mean number of messages per node',
  );
});

test('finds the best also if more is better, and none if neither is', () => {
  const reaching = (algorithm, factor) => {
    const one = sample({ algorithm });
    const runs = one.runs.map((run) => ({ ...run, reached: (factor * run.num_rounds) / 32 }));
    return { ...one, runs };
  };
  const samples = [reaching('default', 1), reaching('far', 2)];
  assert.match(
    conclusionsOf(compare(samples, { outcome: 'reached' }))[0],
    'far has the highest mean',
  );
  assert.not.match(conclusionsOf(compare(samples, { outcome: 'useful' }))[0], /highest|lowest/);
});

test('uses the runs without a fault as the control of each of its variants', () => {
  const crash = (share, at, factor) => sample({ faults: { crash: { share, at } } }, times(factor));
  const samples = [sample({}, times(1)), crash(0.1, 2, 2), crash(0.2, 2, 3), crash(0.2, 5, 4)];
  assert.equal(pointsOf(compare(samples)), [
    ['', 'crash at 2', '0: 12', '0.1: 24', '0.2: 36'],
    ['', 'crash at 5', '0: 12', '0.2: 48'],
  ]);
  const { panels } = compare([...samples, sample({ faults: { loss: 0.1 } })], {
    by: 'loss',
    panels: ['crash_share'],
  }).trend;
  assert.equal(
    panels.map(({ lines }) => lines.map(({ name }) => name)),
    [['without crash at'], ['crash at 2'], ['crash at 2', 'crash at 5']],
  );
});

test('has no mean if a run did not converge, but a median', () => {
  const samples = [sample({}), sample({ faults: { loss: 0.5 } }, [...ROUNDS, 0])];
  const comparison = compare(samples);
  assert.equal(
    tablesOf(comparison)[0].rows[0][1],
    '≥20.00 (1 of 11 did not converge: 0.2 to 41.3 %)',
  );
  assert.match(warningsOf(comparison)[0], 'no complete result for loss 0.5');
  assert.equal(pointsOf(compare(samples, { outcome: 'rounds:median' })), [
    ['', '', '0: 12', '0.5: 12'],
  ]);
  assert.equal(pointsOf(compare(samples, { outcome: 'rounds:p95' }))[0][3], '0.5: null');
  const [all, most] = tablesOf(compare(samples, { outcome: 'converged' }))[0].rows[0];
  assert.equal([all, most], ['100 % (69.2 to 100)', '90.9 % (58.7 to 99.77)']);
});

test('says that runs were alike instead of an interval of width 0', () => {
  const comparison = compare([sample({}, [6, 6, 6, 6, 6]), sample({ faults: { loss: 0.1 } })]);
  assert.is(tablesOf(comparison)[0].rows[0][0], '6.00 (all alike)');
});

const generated = (graph, nodeCount, factor, family = 'ring') =>
  sample({}, times(factor), {
    graph,
    origin: { family, parameters: { nodeCount }, seed: graph.charCodeAt(0) },
  });

test('pools graphs that differ only in their seed', () => {
  const samples = [
    generated('a', 10, 1),
    generated('b', 10, 2),
    generated('c', 20, 3),
    generated('d', 40, 4),
  ];
  const comparison = compare(samples);
  assert.equal(pointsOf(comparison), [['', '', '10: 18', '20: 36', '40: 48']]);
  assert.match(
    captionOf(comparison).join(' '),
    '4 graphs of the family ring (node count 10, 20 and 40)',
  );
  assert.is(pointsOf(compare(samples, { by: 'graph' }))[0].length, 2 + 4);
});

test('pools graphs that are too many for panels, unless panels are asked for', () => {
  const samples = Array.from({ length: 13 }, (_, index) => {
    const graph = String.fromCharCode(97 + index);
    const origin = { family: 'ring', parameters: { probability: index / 13 }, seed: index };
    return [0, 0.1].map((loss) =>
      sample({ faults: { loss } }, times(index + 1), { graph, origin }),
    );
  }).flat();
  const comparison = compare(samples);
  assert.equal(pointsOf(comparison), [['', '', '0: 84', '0.1: 84']]);
  assert.match(captionOf(comparison).join(' '), '130 runs on 13 graphs');
  assert.is(compare(samples, { panels: ['probability'] }).trend.panels.length, 13);
});

test('does not pool different parts of one graph', () => {
  const simulated = (kind, factor) => {
    const one = generated('a', 10, factor);
    return {
      ...one,
      conditions: { ...one.conditions, sha256: kind, connection: { played: kind } },
    };
  };
  const { trend } = compare([simulated('largest', 1), simulated('joined', 2)], {
    outcome: 'rounds',
  });
  assert.equal(
    trend.panels.map(({ title }) => title),
    ['ring (largest part)', 'ring (parts joined)'],
  );
});

test('measures a graph that lacks the parameter on the axis, or leaves it out', () => {
  const samples = [
    generated('a', 10, 1),
    generated('b', 20, 2),
    sample({}, times(3), { graph: 'file' }),
  ];
  const measured = new Map(Object.entries({ a: 10, b: 20, file: 34 }));
  assert.equal(pointsOf(compare(samples, { by: 'nodeCount', measured })), [
    ['', 'files', '34: 36'],
    ['', 'ring', '10: 12', '20: 24'],
  ]);
  const comparison = compare(samples, { by: 'nodeCount' });
  assert.equal(pointsOf(comparison), [['', '', '10: 12', '20: 24']]);
  assert.is(warningsOf(comparison)[0], 'Left out for lack of a value for "nodeCount": file.');
});

test('splits lines by seed only if nothing else tells samples apart', () => {
  const other = sample({ faults: { loss: 0.1 } }, times(2), { seed: 2 });
  assert.equal(pointsOf(compare([sample({}), other])), [['', '', '0: 12', '0.1: 24']]);
  assert.equal(pointsOf(compare([sample({}), sample({}, times(3), { seed: 2 }), other])), [
    ['', 'seed 1', '0: 12'],
    ['', 'seed 2', '0: 36', '0.1: 24'],
  ]);
});

test('never mixes samples that differ in any setting, and drops none', () => {
  const optional = (...values) => fc.constantFrom(undefined, ...values);
  const churn = (mean) => ({ session: { mean }, pause: { mean: 2 } });
  const fields = fc.record({
    protocol: optional('push'),
    fanOut: optional(2),
    communities: optional('planted'),
    interest: optional({ k: 1 }, { k: 2, by: 'coin' }),
    maxRounds: fc.constantFrom(50, 99),
    until: optional({ coverage: 0.5 }, { fixed: 9 }),
    faults: fc.record({
      loss: optional(0.1),
      crash: optional({ share: 0.1, at: 2 }, { share: 0.1, rate: 0.1 }, { count: 1, at: 2 }),
      churn: optional(churn(3), churn(5), { ...churn(3), share: 0.5 }),
    }),
  });
  const lists = fc.uniqueArray(fields, { minLength: 2, maxLength: 12, selector: JSON.stringify });
  fc.assert(
    fc.property(lists, (list) => {
      const samples = list.map((one, index) => sample(one, [index + 1]));
      const { trend } = compare(samples, { outcome: 'rounds' });
      const points = trend.panels.flatMap(({ lines }) => lines.flatMap((line) => line.points));
      assert.ok(points.every(({ runs }) => runs === 1));
      assert.is(new Set(points.map(({ value }) => value)).size, list.length);
      const variables = [...trend.ofLines, ...trend.ofPanels];
      assert.not(variables.some(({ name }) => name === 'folder'));
      for (const { lines } of trend.panels)
        assert.is(new Set(lines.map(({ name }) => name)).size, lines.length);
    }),
    { seed: 37, numRuns: runsOf(60, 300) },
  );
});

test('refuses a question that the runs cannot answer, with a fix', () => {
  for (const [question, message] of [
    [
      { by: 'los' },
      "{ by: 'los' }: this is not the name of a varying setting or of a graph measure; use loss",
    ],
    [{ by: 'fanOut' }, 'all runs have the value 1; use protocol or loss'],
    [{ by: 'loss', panels: ['loss'] }, 'this variable is already the horizontal axis'],
    [{ outcome: 'round' }, 'there is no such outcome; use rounds'],
    [{ outcome: 'rounds:p100' }, 'rounds:median, or rounds:p90'],
    [{ outcome: 'converged:median' }, 'a share of runs has no quantiles'],
    [{ outcome: 'time50' }, 'these runs do not have this outcome'],
  ])
    assert.throws(
      () => compare(LOSS, question),
      (error) => error.message.includes(message),
      message,
    );
  assert.is(parseStatistic('num_rounds:p50').name, 'rounds:median');
});

test.run();
