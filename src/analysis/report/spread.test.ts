import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createSpreadCollector } from './spread.ts';

test('the band has the 10th to 90th percentile per round, with the last value of finished runs', () => {
  const collector = createSpreadCollector();
  for (let run = 0; run <= 10; run++) collector.add({ holding: [1, 10 + run, 50] });
  collector.add({ holding: [1, 15, 40, 50] });
  const spread = collector.spread()!;
  assert.is(spread.kind, 'holding');
  assert.equal(spread.rounds, [0, 1, 2, 3]);
  assert.equal(spread.median, [1, 15, 50, 50]);
  assert.ok(Math.abs(spread.low[1] - 11.1) < 1e-9);
  assert.ok(Math.abs(spread.high[1] - 18.9) < 1e-9);
});

test('keeps all early rounds and few later rounds of long runs', () => {
  const collector = createSpreadCollector();
  const spread = Array.from({ length: 100_001 }, (_, round) => 1 / (round + 1));
  collector.add({ spread });
  const { rounds, median } = collector.spread()!;
  assert.ok(rounds.length < 300);
  assert.equal(rounds.slice(0, 51), [...Array(51).keys()]);
  assert.ok(rounds.at(-1)! >= 100_000);
  assert.ok(rounds.every((round, index) => median[index] === spread[Math.min(round, 100_000)]));
});

test('a delivery curve pools the histograms, so it crosses each share at the quantile of the table', () => {
  const collector = createSpreadCollector();
  // The stored curves also count items that were never published, as all of those of the last run.
  for (const delivery_histogram of ['2=6', '2=1 4=2 >100=1', ''])
    collector.add({ delivery: [0], delivery_histogram });
  const { shares, isPooled, low } = collector.spread()!;
  const at = (time: number) => shares[16 * Math.log2(time)];
  assert.equal([isPooled, at(1), at(2), shares[31], at(4)], [true, 0, 0.7, 0.7, 0.9]);
  assert.is(shares.length, 33);
  assert.ok(low.at(-1)! > 0.75);
});

test('collects 150,000 runs', () => {
  const collector = createSpreadCollector();
  for (let run = 0; run < 150_000; run++) collector.add({ holding: [1, 2] });
  assert.equal(collector.spread()!.median, [1, 2]);
});

test('there is no band if a run has no curve', () => {
  const collector = createSpreadCollector();
  assert.is(collector.spread(), null);
  collector.add({ holding: [1, 2] });
  collector.add({});
  assert.is(collector.spread(), null);
});

test('the states of an epidemic cover its large outbreaks, until the last node stops', () => {
  const collector = createSpreadCollector();
  const small = { converged: true, final_size: 1, holding: [1], activeNodes: [1, 0] };
  const large = { converged: true, final_size: 50, holding: [1, 50], activeNodes: [1, 49, 20, 0] };
  for (const run of [small, small, small, large, large]) collector.add(run);
  const { reached, active, stopped, largeOutbreaks } = collector.spread().states;
  assert.is(largeOutbreaks, 2);
  assert.equal(reached.median, [1, 50, 50, 50]);
  assert.equal(active.median, [1, 49, 20, 0]);
  assert.equal(stopped.median, [0, 1, 30, 50]);
});

test.run();
