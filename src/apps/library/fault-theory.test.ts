/** Numbers of the theory of epidemics and of gossip-based averaging under faults. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Row, type SimulateOptions, simulate } from './index.ts';

/** `.ci/run long-theory` executes larger graphs and many more runs, which take minutes, and allows only errors of 1 to 5 %. */
const IS_LONG = process.env.GOSSIP_RUNS === 'full';

/** Returns a complete graph as text. */
function completeGraph(nodes: number): string {
  const lines: string[] = [];
  for (let a = 0; a < nodes; a++) for (let b = a + 1; b < nodes; b++) lines.push(`${a} ${b}`);
  return lines.join('\n');
}

function mean(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0) / numbers.length;
}

function varianceOf(numbers: readonly number[]): number {
  const center = mean(numbers);
  return mean(numbers.map((number) => (number - center) ** 2));
}

/** Checks a mean. The tolerance must be at least 3 standard errors, so that the test can tell a wrong rule. */
function checkMean(numbers: readonly number[], expected: number, tolerance: number, what: string) {
  const measured = mean(numbers);
  const error = Math.sqrt(varianceOf(numbers) / numbers.length);
  assert.ok(3 * error < tolerance * expected, `${what}: standard error ${error} of ${expected}`);
  const ratio = measured / expected;
  assert.ok(Math.abs(ratio - 1) < tolerance, `${what}: ${measured}, ${ratio} of ${expected}`);
}

// The informed nodes are a pure birth process. An informed initiator needs one message, an uninformed one needs two.
const SPEEDS = {
  push: (arrives: number) => arrives,
  pull: (arrives: number) => arrives ** 2,
  'push-pull': (arrives: number) => arrives + arrives ** 2,
};
for (const nodes of IS_LONG ? [100, 1000] : [100]) {
  for (const [protocol, speed] of Object.entries(SPEEDS)) {
    for (const loss of [0.1, 0.5]) {
      test(`K_${nodes}, asynchronous ${protocol}, loss ${loss}: all nodes are informed in the expected time`, async () => {
        const { rows } = await simulate(completeGraph(nodes), {
          protocol,
          faults: { loss },
          schedule: 'asynchronous',
          start: 'source',
          seed: 3,
          repetitions: IS_LONG ? 4000 : 250,
        });
        let harmonic = 0;
        for (let known = 1; known < nodes; known++) harmonic += 1 / known;
        const expected = (2 * ((nodes - 1) / nodes) * harmonic) / speed(1 - loss);
        checkMean(
          rows.map((row) => row.time100 as number),
          expected,
          IS_LONG ? 0.01 : 0.04,
          protocol,
        );
      });
    }
  }
}

/**
 * In Jelasity, Montresor, Babaoglu (2005), an exchange fails as a whole with probability q, and the variance falls by
 * (1/e)^(1 - q) per round. Here each message is lost with probability p. An exchange with both messages takes as much
 * variance away as there, and one whose reply is lost takes half of that, since only the partner moves. Together:
 * (1/e)^((1 - p)^2 + p (1 - p) / 2) = (1/e)^((1 - p) (1 - p / 2)).
 */
for (const loss of [0.1, 0.5]) {
  test(`K_n, averaging, loss ${loss}: the variance falls as derived from lost messages`, async () => {
    const rounds = 5;
    const { rounds: runs } = await simulate(completeGraph(300), {
      aggregate: 'mean',
      schedule: 'random',
      redraw: 'run',
      faults: { loss },
      rounds: true,
      until: { fixed: rounds },
      seed: 1,
      repetitions: IS_LONG ? 1000 : 60,
    });
    const factors = runs.map((values) => {
      const variances = values.map((of) => varianceOf([...of]));
      return mean(variances.slice(1).map((after, round) => after / variances[round]));
    });
    checkMean(
      factors,
      Math.exp(-(1 - loss) * (1 - loss / 2)),
      IS_LONG ? 0.01 : 0.04,
      `loss ${loss}`,
    );
  });
}

/**
 * The variance over runs of the mean of the nodes that survive, if a share f of them crashes before each round. In the
 * paper, nodes choose only survivors, and each round multiplies the variance of the values by 1/e. Here a request to a
 * node that is down is lost, so that round i multiplies it by (1/e)^((1 - f)^i).
 */
test('K_n, averaging with crashes: the error of the survivors is that of the theory', async () => {
  const nodes = 300;
  const rounds = 5;
  const share = 0.1;
  const { rows } = await simulate(completeGraph(nodes), {
    aggregate: 'mean',
    schedule: 'random',
    redraw: 'run',
    faults: { crash: { rate: share } },
    until: { fixed: rounds },
    seed: 1,
    repetitions: IS_LONG ? 10_000 : 800,
  });
  const start = (101 ** 2 - 1) / 12;
  let expected = 0;
  let spread = start;
  let left = 1;
  for (let round = 1; round <= rounds; round++) {
    left *= 1 - share;
    expected += (share * spread) / (nodes * left);
    spread *= Math.exp(-left);
  }
  const measured = mean(rows.map((row) => ((row.value as number) - startMeanOf(row)) ** 2));
  const ratio = measured / expected;
  assert.ok(Math.abs(ratio - 1) < (IS_LONG ? 0.05 : 0.15), `${measured}, ${ratio} of ${expected}`);
});

/** Returns the mean of the start values, from the balance of a run. */
function startMeanOf(row: Row): number {
  const { sum_up, sum_down, sum_missing, nodes } = row as Row & Record<string, number>;
  return (sum_up + sum_down + sum_missing) / nodes;
}

test('under loss, flow updating finds the true mean, and push-sum and plain means do not', async () => {
  const errorsOf = async (protocol: string) => {
    const options: SimulateOptions = {
      protocol,
      aggregate: 'mean',
      faults: { loss: 0.1 },
      schedule: 'shuffled',
      until: { fixed: 300 },
      redraw: 'run',
      seed: 1,
      repetitions: 20,
    };
    // A lost message is repaired when the same two nodes meet again, so they have few neighbors.
    const edges = [1, 2, 7].flatMap((step) =>
      Array.from({ length: 50 }, (_, node) => `${node} ${(node + step) % 50}`),
    );
    const { rows } = await simulate(edges.join('\n'), options);
    return rows.map((row) => Math.abs((row.value as number) - startMeanOf(row)));
  };
  assert.ok(Math.max(...(await errorsOf('flow-updating'))) < 1e-6);
  for (const protocol of ['push-sum', 'push-pull']) {
    assert.ok(mean(await errorsOf(protocol)) > 0.1, protocol);
  }
});

test.run();
