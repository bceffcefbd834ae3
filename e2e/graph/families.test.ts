/**
 * Compares graphs of our random families with those of networkx. families/reference.py measured 200 graphs of each
 * case, and families/networkx.json has the results. This test draws 20 of each. With GOSSIP_GRAPHS=200, it draws 200,
 * and networkx draws new ones too.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { normalQuantile } from '../../src/base/statistics/normal.ts';
import type { FamilyParameters } from '../../src/graph/generators/index.ts';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { drawNumbers, NAMES, type Numbers } from './families/draw-numbers.ts';
import { rankDistance } from './families/rank-distance.ts';

interface Case {
  family: string;
  parameters: FamilyParameters;
  numbers: Numbers;
}

const count = Number(process.env.GOSSIP_GRAPHS ?? 20);
const cases: Case[] = JSON.parse(readFileSync(referenceFile(), 'utf8'));
/** The significance level of all comparisons together (Bonferroni), and the resulting maximum distance of each. */
const LEVEL = 0.001;
const LIMIT = normalQuantile(1 - LEVEL / 2 / (cases.length * NAMES.length));

function referenceFile(): string {
  if (process.env.GOSSIP_GRAPHS === undefined)
    return join(import.meta.dirname, 'families/networkx.json');
  const file = join(temporaryFolder(), 'networkx.json');
  // networkx.json has the default seed, 1.
  python('e2e/graph/families/reference.py', file, '2');
  return file;
}

for (const { family, parameters, numbers } of cases) {
  test(`${family} ${JSON.stringify(parameters)}: graphs have the same measures as those of networkx`, () => {
    const ours = drawNumbers(family, parameters, count);
    const wrong = NAMES.map(
      (name) => `${name}: ${rankDistance(ours[name], numbers[name]).toFixed(1)}`,
    ).filter((line) => Math.abs(Number(line.split(' ')[1])) > LIMIT);
    assert.equal(wrong, [], 'absolute difference between the ranks, in standard deviations');
  });
}

test('the comparison detects a wrong parameter', () => {
  const { parameters, numbers } = cases.find(({ family }) => family === 'holme-kim')!;
  const wrong = drawNumbers('holme-kim', { ...parameters, triangleProbability: 0.3 }, count);
  assert.ok(rankDistance(wrong.transitivity, numbers.transitivity) < -LIMIT);
});

test.run();
