import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render } from '../../base/errors/index.ts';
import { spellFlag } from '../model/notation/to-flags.ts';
import { findBadEnd, listBadEnds } from './bad-ends.ts';
import { countEvidence, findMissingEvidence } from './evidence.ts';
import { scenarioOf } from './scenario.fixture.ts';

/** Observes 100 runs of a question about views, of which the first `count` ended in a state. */
function observe(faults, { state = 'isSplit', count = 0, ...question } = {}) {
  const runs = Array.from({ length: 100 }, (_, run) => ({
    end: 100_000,
    views: 10,
    ending: { isInFault: false, isSplit: false, isWrong: false, [state]: run < count },
  }));
  return { ...scenarioOf(faults), runs, ...question };
}

test('a fault counts each node once, whatever its name holds', () => {
  for (const nodes of [['New York'], ['a+b, c'], ['a', 'a']]) {
    const { faults } = countEvidence(observe({ crash: { nodes, at: '2s' } }));
    assert.equal(faults, [{ kind: 'crash', scheduled: 100, applied: 100 }]);
  }
});

test('a fault is idle only if its own nodes are gone', () => {
  const after = (nodes) => ({
    crash: { nodes: ['New York'], at: '2s' },
    pause: { nodes, from: '5s', until: '6s' },
  });
  assert.is(findMissingEvidence(observe(after(['New York']))).reason, 'missed-fault');
  assert.is(findMissingEvidence(observe(after(['York']))), null);
});

test('a random fault must be expected to strike three times over all runs', () => {
  // One node is exposed for 100 runs of 100 s.
  const strike = (times) => {
    const lengths = (mean) => ({ distribution: 'exponential', mean });
    const churn = { count: 1, session: lengths(`${10_000 / times}s`), pause: lengths('1s') };
    return findMissingEvidence(observe({ churn }));
  };
  assert.is(strike(2.5).reason, 'missed-fault');
  assert.is(strike(3.2), null);
});

for (const state of ['isSplit', 'isWrong']) {
  test(`over 5 % of runs with ${state} prevent a pass, unless a limit accepts that`, () => {
    assert.is(findBadEnd(observe({}, { state, count: 6 })).reason, 'bad-end');
    assert.is(findBadEnd(observe({}, { state, count: 100, accepts: { [state]: true } })), null);
    const rare = observe({}, { state, count: 5 });
    assert.equal([findBadEnd(rare), listBadEnds(rare)], [null, [state]]);
  });
}

test('runs that end inside a fault are no evidence of their end, and the fix outlasts the fault', () => {
  const inFault = { state: 'isInFault', count: 100, isAboutEnd: true };
  const fixes = [
    [{ partition: { share: 0.5, from: '10s', until: '10min' } }, 'use --duration 11min'],
    [{ leave: { count: 1, at: '10s', grace: '170s' } }, 'use --duration 4min'],
    [{ crash: { count: 1, at: '0s', recover: '1min' } }, 'use --duration 11min'],
  ];
  for (const [faults, fix] of fixes) {
    const objection = findMissingEvidence(observe(faults, inFault));
    assert.equal([objection.reason, render(objection.fix, spellFlag)], ['cut-short', fix]);
    assert.is(findMissingEvidence(observe(faults, { ...inFault, isAboutEnd: false })), null);
  }
  const few = observe(fixes[2][0], { ...inFault, count: 5 });
  assert.equal([findMissingEvidence(few), countEvidence(few).runs], [null, 95]);
});

test.run();
