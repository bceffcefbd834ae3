import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError, type Strategy, simulate } from '../apps/library/index.ts';
import uniform from './builtin/default.ts';
import type { View } from './strategy.ts';

async function run(changes: Partial<Strategy>): Promise<unknown> {
  const strategies = { own: { ...uniform, ...changes } };
  const options = { algorithm: 'own', strategies, seed: 1, repetitions: 1 };
  return simulate('a b\nb c', options).then(
    () => null,
    (error) => error,
  );
}

const numbers = { node: 0, neighbor: 0, told: 1 };
const read = (view: View) => void view.measures.hubScore[0];
const CASES: [string, Partial<Strategy>][] = [
  ['"weigh" reads the undeclared measure "hubScore"', { weigh: read }],
  [
    '"weigh" reads the undeclared attribute "age"',
    { weigh: (view) => void view.attributes.age[0] },
  ],
  [
    '"weigh" reads the undeclared edge attribute "x"',
    { weigh: (view) => void view.edgeAttributes.x[0] },
  ],
  ['"weigh" reads the undeclared measure', { weigh: read, learning: { numbers, hear() {} } }],
  ['"begin" reads the undeclared measure', { learning: { numbers, begin: read } }],
  ['"tell" reads the undeclared measure', { learning: { numbers, tell: read } }],
  ['"hear" reads the undeclared measure', { learning: { numbers, hear: read } }],
];
for (const [message, changes] of CASES) {
  test(`reports that ${message}`, async () => {
    const error = await run(changes);
    assert.instance(error, GossipError);
    assert.match((error as Error).message, message);
  });
}

test('a strategy may test whether it has a measure, and keeps its other errors', async () => {
  assert.is(
    await run({ weigh: (view, _, out) => void out.fill(view.measures.hubScore?.[0] ?? 1) }),
    null,
  );
  const thrown = new TypeError('mine');
  assert.is(
    await run({
      weigh() {
        throw thrown;
      },
    }),
    thrown,
  );
});

test.run();
