import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sampleOf } from '../../../../analysis/compare/data/sample.fixture.ts';
import { answerMessage } from '../../../../analysis/compare/output/message.ts';
import { GetAnswerRequestSchema } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { spellLabel } from '../labels.ts';
import { chartAnswer } from './answer-chart.ts';

const ROUNDS = [4, 5, 6, 5, 4, 6];

/** Returns the chart for two strategies, of which `fast` has these speed-ups, each on its own graph. */
function chartOf(speedUps, changes = {}) {
  const samples = speedUps.flatMap((speedUp, index) => [
    sampleOf(
      'default',
      ROUNDS.map((rounds) => rounds * speedUp),
      { graph: `g${index}` },
    ),
    sampleOf('fast', ROUNDS, { graph: `g${index}` }),
  ]);
  const response = answerMessage(samples, create(GetAnswerRequestSchema), spellLabel);
  return chartAnswer(JSON.parse(response.answers[0]), { ...response, ...changes });
}

const textsOf = ({ rows }) => rows.map(({ label, text, remark }) => [label, text, remark]);

test('on one graph, the chart has the rounds, with the speed-up beside them', () => {
  const chart = chartOf([2]);
  assert.equal(textsOf(chart), [
    ['fast', '5.00', '2.00× as fast'],
    ['default', '10.00', 'baseline'],
  ]);
  assert.equal([chart.heads.name, chart.heads.axis], ['Strategy', 'rounds']);
});

test('on a few graphs, it has the mean speed-up over all of them, and says that its bars are ranges', () => {
  const chart = chartOf([9, 1, 3]);
  assert.equal(textsOf(chart), [
    ['fast', '3.00×', '1.00 to 9.00'],
    ['default', '1.00×', 'baseline'],
  ]);
  assert.equal(chart.rows[0].interval, { low: 1, high: 9 });
  assert.equal([chart.heads.axis, chart.heads.bars], ['speed-up on 3 graphs', 'range']);
});

test('on enough graphs, its bars are confidence intervals', () => {
  const { rows, heads } = chartOf([2, 3, 4, 2, 3, 4, 2, 3, 4]);
  assert.ok(rows[0].interval.low > 2 && rows[0].interval.high < 4);
  assert.equal([rows[0].remark, heads.bars], ['2.00 to 4.00', undefined]);
});

test('an outcome that is not a time gets no speed-ups', () => {
  const chart = chartOf([2, 3], { question: { outcome: 'max_load', by: '' } });
  assert.equal(
    chart.rows.map(({ label, remark }) => [label, remark.includes('×')]),
    ['fast · g0', 'default · g0', 'fast · g1', 'default · g1'].map((label) => [label, false]),
  );
});

test('a quantile has a chart, and only times have leaders', () => {
  const samples = [
    sampleOf(
      'default',
      ROUNDS.map((rounds) => 2 * rounds),
    ),
    sampleOf('fast', ROUNDS),
  ];
  const request = create(GetAnswerRequestSchema, { question: { outcome: 'rounds:median' } });
  const response = answerMessage(samples, request, spellLabel);
  const { heads, rows } = chartAnswer(JSON.parse(response.answers[0]), response);
  assert.equal([heads.value, rows.map(({ value }) => value)], ['median', [5, 10]]);
  assert.equal(
    chartOf([2]).rows.map(({ isLeader }) => isLeader),
    [true, false],
  );
  const outcomes = [{ name: 'rounds', label: 'load', unit: 'exchanges' }];
  assert.not.ok(chartOf([2], { outcomes }).rows.some(({ isLeader }) => isLeader));
});

test('there is no chart of an outcome that the runs do not have', () => {
  assert.is(chartOf([2], { outcomes: [] }), null);
});

test.run();
