import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { faultSpec } from '../../../../model/faults/fault-spec.ts';
import { describeFaults } from './fault-texts.ts';

test('faults read as words, and lose nothing', () => {
  for (const [faults, ...texts] of [
    [{}],
    [{ loss: 0.07, crash: { share: 0.1, at: 2 } }, '7 % loss', 'crash of 10 % in round 2'],
    [
      { crash: { count: 1, at: '10s', recover: '5s', amnesia: true } },
      'crash of 1 node at 10 s for 5 s with amnesia',
    ],
    [
      { churn: { session: { mean: 50 }, pause: { mean: 5, distribution: 'pareto', shape: 2 } } },
      'churn (up 50 rounds, down 5 rounds, distribution pareto, shape 2)',
    ],
    [
      { partition: { nodes: ['a, (b', 4], from: 1, until: 4, oneWay: true } },
      'partition of nodes a, (b 4 from round 1 until round 4 one way',
    ],
    [{ crash: { nodes: 3, at: 1 } }, 'crash of node 3 in round 1'],
    [{ join: { count: 2, at: '1s', contact: 'a' } }, 'join of 2 nodes at 1 s contact a'],
  ])
    assert.equal(describeFaults(faultSpec.parse(faults)), texts);
});

test.run();
