import { test } from 'uvu';
import * as assert from 'uvu/assert';
import type { Aggregate } from '../model/index.ts';
import { colorRun } from './coloring.ts';
import { LIGHT_NODE_COLORS, shadeColor } from './colors.ts';
import { drawLegend } from './legend.ts';

const { informed, news, uninformed } = LIGHT_NODE_COLORS;
const shade = (index: number) => shadeColor(LIGHT_NODE_COLORS, index);

function color(aggregate: Aggregate, ...rounds: number[][]) {
  const values = rounds.map((round) => Float64Array.from(round));
  const coloring = colorRun(values, { aggregate, tolerance: 0.01 });
  const texts = drawLegend(coloring, null).elements.matchAll(/>([^<]+)<\/text>/g);
  return { ...coloring, legend: Array.from(texts, ([, text]) => text) };
}

test('small values differ as much as large ones, and the minimum is amber before it is plum', () => {
  const run = color('minimum', [1, 5, 8, 15, 9000], [1, 1, 5, 8, 15]);
  assert.equal(run.colorsAt(0), [news, shade(0), shade(85), shade(170), shade(255)]);
  assert.equal(run.colorsAt(1), [informed, news, shade(0), shade(85), shade(170)]);
  assert.equal(run.legend, ['5', '8', '15', '9000', 'holds the minimum, 1', 'just got it']);
});

test('the maximum is that of the start values, even if the run loses it', () => {
  const run = color('maximum', [1, 5, 8], [5, 5, 5]);
  assert.equal([0, 1].map(run.holding), [1, 0]);
  assert.equal(run.legend, ['1', '5', 'holds the maximum, 8', 'just got it']);
});

test('for the mean, nodes within the tolerance are plum', () => {
  const run = color('mean', [0, 0, 0, 100], [25.5, 24.5, 20, 30]);
  assert.equal(run.colorsAt(1), [informed, informed, shade(51), shade(77)]);
  assert.equal(run.legend, ['0', '100', 'within 1 of the mean, 25']);
});

test('a rumor has no scale', () => {
  const run = color('minimum', [0, 1, 1], [0, 0, 1]);
  assert.equal(run.colorsAt(1), [informed, news, uninformed]);
  assert.equal(run.legend, ['does not know (1)', 'knows (0)', 'just learned']);
});

test('the scale covers values that a custom protocol makes up', () => {
  assert.equal(color('minimum', [0, 1], [0, 7]).levels, [1, 7]);
  assert.equal(color('mean', [0, 1], [-3, 0.5]).levels, [-3, 0, 1]);
});

test('supports equal values and the largest possible values', () => {
  const equal = color('minimum', [7, 7], [7, 7]);
  assert.equal(equal.colorsAt(1), [informed, informed]);
  assert.equal(equal.legend, ['holds the minimum, 7', 'just got it']);
  assert.is(color('mean', [0.1, 0.1, 0.1]).holding(0), 3);
  const extreme = color('maximum', [-1e308, 1e308, 1.5e308]);
  assert.equal(extreme.colorsAt(0), [shade(0), shade(255), news]);
});

test.run();
