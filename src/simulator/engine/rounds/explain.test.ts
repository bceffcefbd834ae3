import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { graphFromEdges } from '../../../graph/csr.ts';
import type { Graph } from '../../../graph/graph.ts';
import { reverseEdges } from '../../../graph/graph.ts';
import type { ChoiceSettings } from '../../../strategies/partners/choice.ts';
import { createChoice, pickOne } from '../../../strategies/partners/choice.ts';
import { remember } from '../../../strategies/partners/memory.ts';
import { explainPick } from './explain.ts';

const ROUNDS = 40;

/** A node with many neighbors (enough for rejection), and these in pairs. */
function wheel(degree: number): Graph {
  const from: number[] = [];
  const to: number[] = [];
  for (let node = 1; node <= degree; node++) {
    from.push(0, node);
    to.push(node, (node % degree) + 1);
  }
  return graphFromEdges(degree + 1, Uint32Array.from(from), Uint32Array.from(to));
}

function settings(graph: Graph, given: Partial<ChoiceSettings>): ChoiceSettings {
  const draw = sequence(deriveKey([graph.nodeCount]));
  const weights = Float64Array.from(graph.neighbors, () => Math.max(0, draw() - 0.2));
  return { weights, memory: 'none', priorPartnerFactor: 0.01, ...given };
}

const CASES: Readonly<
  Record<string, { given: Partial<ChoiceSettings>; says: RegExp; draws: number[] }>
> = {
  uniform: { given: { weights: null }, says: / neighbors = /, draws: [1] },
  'fixed weights': {
    given: {},
    says: /the pick stays with this neighbor|the pick goes to the alias,/,
    draws: [1],
  },
  memory: {
    given: { memory: 'complex' },
    says: /sum of the weights|accepted|all weights are 0/,
    draws: [1, 2, 4, 6, 8, 9],
  },
  'memory that leaves no weight': {
    given: { memory: 'plain', priorPartnerFactor: 0 },
    says: /sum of the weights|accepted|all weights are 0/,
    draws: [1, 2, 4, 6, 8, 9],
  },
};

for (const [what, { given, says, draws }] of Object.entries(CASES)) {
  test(`explains the pick that was made: ${what}`, () => {
    const derivations: string[] = [];
    for (const degree of [5, 100]) {
      const graph = wheel(degree);
      const choice = createChoice(graph, settings(graph, given), () => reverseEdges(graph));
      for (let round = 1; round <= ROUNDS; round++) {
        const key = deriveKey([round]);
        const slots = Array.from({ length: graph.nodeCount }, (_, node) =>
          pickOne(choice, node, node, key),
        );
        for (let node = 0; node < graph.nodeCount; node++) {
          const row = (weights: Float64Array) =>
            weights.slice(graph.offsets[node], graph.offsets[node + 1]);
          const weights = row(choice.memory?.weights ?? new Float64Array(graph.neighbors.length));
          const pick = { initiator: node, weights, counter: node, key, ordinal: 0 };
          const explained = explainPick(
            choice,
            { rule: { kind: 'one' } },
            pick,
            (of) => `node ${of}`,
          );
          const partner = graph.neighbors[slots[node]];
          assert.is(explained.partner, partner);
          assert.ok(draws.includes(explained.draws.length), explained.derivation);
          assert.ok(explained.draws.every((draw) => draw >= 0 && draw < 1));
          assert.match(explained.derivation, says);
          assert.match(explained.derivation, `(node ${partner})`);
          derivations.push(explained.derivation);
        }
        if (choice.memory === null) continue;
        for (const [node, slot] of slots.entries()) remember(choice.memory, node, slot);
      }
    }
    if (given.memory !== undefined) {
      assert.ok(
        derivations.some((text) => text.includes(': accepted')),
        'by rejection',
      );
      assert.ok(
        derivations.some((text) => text.includes('drawn again; ')),
        'after a rejection',
      );
    }
    if (given.priorPartnerFactor === 0) {
      assert.ok(derivations.some((text) => text.includes('all weights are 0')));
    }
  });
}

test('explains a pick of the highest weights, with ties and with several partners', () => {
  const graph = wheel(4);
  const choice = createChoice(graph, settings(graph, { weights: null }), () => reverseEdges(graph));
  const explain = (picked: number[], partner: number) => {
    const ofStrategy = Float64Array.of(2, 5, 2, 1);
    const weights = Object.assign(Float64Array.from(picked), { ofStrategy });
    const pick = { initiator: 0, partner, weights, counter: 0, key: deriveKey([1]), ordinal: 0 };
    return explainPick(choice, { rule: { kind: 'highest' } }, pick, (node) => `n${node}`)
      .derivation;
  };
  assert.is(explain([0, 1, 0, 0], 2), 'n2 had the highest weight among 4 neighbors');
  assert.match(explain([0, 1, 1, 0], 3), /^n3 had one of the 2 highest .*the tie with 1 other by/);
  assert.not.match(explain([1, 1, 1, 0], 3), 'tie');
  assert.is(explain([1, 1, 1, 1], 4), 'all 4 neighbors are partners in each turn');
});

test.run();
