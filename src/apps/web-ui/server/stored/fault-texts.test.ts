import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { faultSpec } from '../../../../simulator/model/faults/fault-spec.ts';
import { describeFaults } from './fault-texts.ts';

const crashAt = (seconds: number) => ({ crash: { count: 1, at: `${seconds}s` } });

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
    [
      {
        rollingRestart: {
          at: '1s',
          batch: '25%',
          down: '5s',
          wait: '2s',
          stagger: '1s',
          address: 'new',
        },
      },
      'rolling restart at 1 s in batches of 25 %, down 5 s, 2 s apart (stagger 1 s) (new address)',
    ],
    [{ leave: { count: 3, at: '1s', grace: '2s' } }, 'leave of 3 nodes at 1 s (grace 2 s)'],
    [
      { rollingRestart: { at: '10s', leave: true } },
      'rolling restart at 10 s in batches of 1, down 5 s, 30 s apart with leaves',
    ],
    [
      { schedule: [{ loss: { probability: 0.3, from: '10s', until: '20s' } }, crashAt(1)] },
      'crash of 1 node at 1 s',
      '30 % loss from 10 s until 20 s',
    ],
    [
      { schedule: Array.from({ length: 2000 }, (_, at) => crashAt(at)) },
      'schedule of 2,000 faults (crash)',
    ],
  ])
    assert.equal(describeFaults(faultSpec.parse(faults)), texts);
});

test.run();
