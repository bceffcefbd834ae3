import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ring } from '../../../graph/generators/index.ts';
import { faults } from '../configuration.fixture.ts';
import { createFaults, type Faults } from './faults.ts';

const NODES = 9;

function readRound(of: Faults, round: number) {
  const { isDown, isRestarted, drawFate } = of.ofRound(round);
  return Array.from({ length: NODES }, (_, node) => [
    isDown(node),
    isRestarted(node),
    drawFate(node, node, (node + 1) % NODES),
  ]);
}

test('the faults of a round do not depend on the rounds that were asked for before', () => {
  const rounds = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 12 });
  fc.assert(
    fc.property(faults, rounds, fc.maxSafeNat(), (settings, asked, seed) => {
      const create = () =>
        createFaults({ graph: ring(NODES), faults: settings, seed, graphWords: [1] })!;
      const inOrder = create();
      const inAnyOrder = create();
      inOrder.begin(2);
      inAnyOrder.begin(2);
      const expected = Array.from({ length: 12 }, (_, index) => readRound(inOrder, index + 1));
      for (const round of asked) assert.equal(readRound(inAnyOrder, round), expected[round - 1]);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('a node that comes back without its state forgets it even if another outage still keeps it down', () => {
  const nodes = { kind: 'nodes', nodes: [0] } as const;
  const fixed = (rounds: number) => ({ kind: 'fixed', rounds }) as const;
  const outage = (first: number, down: number, forgets: boolean) => ({
    nodes,
    first: fixed(first),
    down: fixed(down),
    up: fixed(Infinity),
    forgets,
  });
  const outages = [outage(0, 2, true), outage(1, 4, false)];
  const settings = { loss: 0, outages, partitions: [] };
  const faults = createFaults({ graph: ring(3), faults: settings, seed: 1, graphWords: [] })!;
  faults.begin(1);
  const rounds = Array.from({ length: 7 }, (_, index) => faults.ofRound(index + 1));
  assert.equal(
    rounds.map(({ isDown }) => isDown(0)),
    [true, true, true, true, true, false, false],
  );
  assert.is(rounds.filter(({ isRestarted }) => isRestarted(0)).length, 1);
});

test.run();
