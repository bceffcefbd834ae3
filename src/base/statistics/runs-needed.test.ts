import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { normalQuantile } from './normal.ts';
import { pairedMeans, ratioProbability, separateMeans } from './ratio-test.ts';
import { runsNeeded } from './runs-needed.ts';
import { seededDraw } from './seeded-draw.fixture.ts';

test('finds the difference in nine of ten studies with the estimated number of runs', () => {
  const draw = seededDraw(11);
  // Half of the spread is common to both runs of a pair.
  const study = (runs: number) => {
    const common = Array.from({ length: runs }, () => normalQuantile(draw()));
    const rounds = (center: number) =>
      common.map((value) => center + value + normalQuantile(draw()));
    return [rounds(10.5), rounds(10)] as const;
  };
  for (const meansOf of [pairedMeans, separateMeans]) {
    const runs = runsNeeded(meansOf(...study(5000)), 0.05, 0.01)!;
    let found = 0;
    for (let trial = 0; trial < 400; trial++) {
      const [slow, fast] = study(runs);
      // For separate samples, one comes from another study.
      const other = meansOf === pairedMeans ? fast : study(runs)[1];
      if (ratioProbability(meansOf(slow, other))! < 0.01) found++;
    }
    assert.ok(found / 400 > 0.85 && found / 400 < 0.96, `${found} of 400 with ${runs} runs`);
  }
});

test('needs fewer runs for larger differences and more for stricter tests, and returns null without spread', () => {
  const means = pairedMeans([9, 4, 7, 8, 6, 9], [4, 5, 6, 3, 5, 4]);
  const needed = runsNeeded(means, 0.05, 0.05)!;
  assert.ok(runsNeeded(means, 0.1, 0.05)! < needed && needed < runsNeeded(means, 0.05, 0.01)!);
  assert.is(runsNeeded(pairedMeans([2, 3, 4], [1, 2, 3]), 0.05, 0.05), null);
  assert.is(runsNeeded(means, 1e-6, 0.05), null);
});

test.run();
