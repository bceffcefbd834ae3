/** Published figures for rumors in which nodes lose interest, and for rumors that spread to all nodes. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../graph/generators/index.ts';
import type { Interest } from '../model/node/interest.ts';
import { behaviorWith, hostOf, mean, RUMOR, runsOf, standardError } from './theory.fixture.ts';

const NODES = 1000;
const GRAPH = complete(NODES);
const RUNS = runsOf(20, 1000);

/** Residue, traffic and t_last, in the digits that were published. */
type Row = readonly [residue: string, traffic: string, last: string];

// Demers et al.: "Epidemic algorithms for replicated database maintenance", PODC 1987, tables 1 to 3.
const TABLES: [name: 'push' | 'pull', Omit<Interest, 'k'>, readonly Row[]][] = [
  [
    'push',
    { after: 'feedback', by: 'counter' },
    [
      ['0.18', '1.7', '16.8'],
      ['0.037', '3.3', '16.9'],
      ['0.011', '4.5', '17.4'],
      ['0.0036', '5.6', '17.5'],
      ['0.0012', '6.7', '17.7'],
    ],
  ],
  [
    'push',
    { after: 'blind', by: 'coin' },
    [
      ['0.96', '0.04', '38'],
      ['0.20', '1.6', '33'],
      ['0.060', '2.8', '32'],
      ['0.021', '3.9', '32'],
      ['0.008', '4.9', '32'],
    ],
  ],
  [
    'pull',
    { after: 'feedback', by: 'counter' },
    [
      ['0.031', '2.7', '17.6'],
      ['0.00058', '4.5', '15.4'],
      ['0.000004', '6.1', '14.0'],
    ],
  ],
];

/** Executes synchronous runs, and returns residue, traffic and t_last of each. */
async function measure(name: 'push' | 'pull', interest: Interest): Promise<number[][]> {
  const host = await hostOf({
    ...RUMOR,
    graph: GRAPH,
    schedule: 'synchronous',
    behavior: behaviorWith(name, interest),
  });
  const runs: number[][] = [];
  for (let repetition = 1; repetition <= RUNS; repetition++) {
    let { converged, holding } = await host.reset(repetition);
    let last = 0;
    let rumors = 0;
    for (let round = 1; !converged; round++) {
      const simulated = await host.runRound(round);
      if (simulated.holding > holding) last = round;
      ({ converged, holding } = simulated);
      rumors += simulated.rumors;
    }
    runs.push([1 - holding / NODES, rumors / NODES, last]);
  }
  return runs;
}

for (const [name, rule, rows] of TABLES) {
  for (const [index, row] of rows.entries()) {
    const interest = { ...rule, k: index + 1 };
    test(`K_1000, ${name}, ${rule.after}, ${rule.by} ${interest.k}`, async () => {
      const runs = await measure(name, interest);
      for (const [column, published] of row.entries()) {
        const sample = runs.map((run) => run[column]);
        const measured = mean(sample);
        const rounding = 0.5 * 10 ** -(published.split('.')[1]?.length ?? 0);
        // The paper does not say how many runs its figures are means of. They are taken for means of 100.
        // A residue of almost 0 may be missing in a sample, so its error is at least that of a Poisson number.
        const least = column === 0 ? Math.sqrt(Number(published) / NODES / RUNS) : 0;
        const error = Math.max(standardError(sample), least) * Math.sqrt(1 + RUNS / 100);
        const distance = Math.abs(measured - Number(published));
        assert.ok(distance <= rounding + 3 * error, `${published}: ${measured} +- ${error}`);
      }
    });
  }
}

// Pittel: "On spreading a rumor", SIAM J. Appl. Math. 47 (1987): log2 n + ln n + O(1) rounds. The O(1) is granted as two
// rounds. theory.test.ts has the same for push-pull.
test('K_n, synchronous push: a rumor takes log2 n + ln n rounds within two rounds', async () => {
  for (const n of [100, NODES]) {
    const graph = n === NODES ? GRAPH : complete(n);
    const behavior = behaviorWith('push');
    const host = await hostOf({ ...RUMOR, graph, schedule: 'synchronous', behavior });
    const rounds: number[] = [];
    for (let repetition = 1; repetition <= runsOf(30, 3000); repetition++) {
      let { converged } = await host.reset(repetition);
      let round = 0;
      while (!converged) ({ converged } = await host.runRound(++round));
      rounds.push(round);
    }
    const expected = Math.log2(n) + Math.log(n);
    assert.ok(Math.abs(mean(rounds) - expected) < 2, `${mean(rounds)} for ${expected}, n = ${n}`);
  }
});

test.run();
