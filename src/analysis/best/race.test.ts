import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, unit } from '../../base/random/index.ts';
import { race } from './race.ts';

/** Races entrants whose runs are their `mean` with uniform noise of ±1. Each run costs 1. */
async function raceOf(entrants, { budget = 1e7, seed = 1 } = {}) {
  const runsOf = new Map();
  const { k0, k1 } = deriveKey([seed]);
  const result = await race(entrants, budget, {
    draw: async (alive, runs) =>
      alive.map((entrant) => {
        runsOf.set(entrant, runs);
        if (runs >= entrant.failsAt) return null;
        const noise = (run) => 2 * unit(k0, k1, run, entrants.indexOf(entrant)) - 1;
        return Array.from({ length: runs }, (_, run) => entrant.mean + noise(run));
      }),
    cost: () => 1,
    level: ({ level = 0 }) => level,
  });
  return { ...result, winner: entrants.indexOf(result.winner), runs: [...runsOf.values()] };
}

const withMeans = (...means) => means.map((mean) => ({ mean }));

test('finds an entrant that is 3 % faster than 50 others, and drops hopeless ones at once', async () => {
  const entrants = withMeans(...Array(50).fill(10), 9.7, 20);
  for (let seed = 1; seed <= 10; seed++) {
    const { winner, unresolved, runs } = await raceOf(entrants, { seed });
    assert.equal([winner, unresolved, runs.at(-1)], [50, 0, 8], `seed ${seed}`);
  }
});

test('within 1 %, the lower level wins', async () => {
  const winnerWith = async (mean) => (await raceOf([{ mean: 100, level: 1 }, { mean }])).winner;
  assert.equal([await winnerWith(100.5), await winnerWith(103)], [1, 0]);
});

test('stays within its budget, and counts the entrants that it could not rule out', async () => {
  const { unresolved, runs } = await raceOf(withMeans(...Array(20).fill(5)), { budget: 400 });
  assert.ok(runs.reduce((sum, count) => sum + count) <= 400);
  assert.ok(unresolved > 0);
});

test('an entrant that fails cannot win, even after it has removed the winner', async () => {
  const failing = { mean: 5, failsAt: 16 };
  const { winner } = await raceOf([{ mean: 20 }, { mean: 10 }, failing, { ...failing }]);
  assert.is(winner, 1);
});

/** Races entrants that are functions from a run to its rounds, or to null if it fails. Returns the runs of each. */
async function raceExactly(entrants, budget, levels = []) {
  const runsOf = entrants.map(() => 0);
  const { winner } = await race(entrants, budget, {
    draw: async (alive, runs) =>
      alive.map((entrant) => {
        const index = entrants.indexOf(entrant);
        runsOf[index] = Math.max(runsOf[index], runs);
        const rounds = Array.from({ length: runs }, (_, run) => entrant(run));
        return rounds.includes(null) ? null : rounds;
      }),
    cost: () => 1,
    level: (entrant) => levels[entrants.indexOf(entrant)] ?? 0,
  });
  return { winner: entrants.indexOf(winner), runs: runsOf };
}

test('entrants return when the leader that removed them fails, within the same budget', async () => {
  const entrants = [() => 10, (run) => (run < 15 ? 8 : null), (run) => (run % 2 ? 2 : 26)];
  for (const budget of [100, 1000, 1e6]) {
    const { winner, runs } = await raceExactly(entrants, budget);
    assert.is(winner, 0);
    assert.ok(runs.reduce((sum, count) => sum + count) <= budget, `${runs}`);
  }
});

test('a slightly slower rival stays in the race only if it would win a tie', async () => {
  // In the first eight runs, it is slower by 1.05 %, which is within their noise of 1 %. Later, it is as fast.
  const rival = (run) => (run < 8 ? 1010.5 + (run % 2 ? 2 : -2) : 1000);
  const raceWith = (levels) => raceExactly([() => 1000, rival], 1e4, levels);
  assert.is((await raceWith([1, 0])).winner, 1);
  assert.equal(await raceWith([0, 1]), { winner: 0, runs: [8, 8] });
  assert.equal(await raceExactly([() => 1000, () => 1000], 1e4), { winner: 0, runs: [8, 8] });
});

test.run();
