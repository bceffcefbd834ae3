/** Limits on made-up rows, so that each objection stands alone. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { scenarioOf } from '../../../../simulator/evidence/scenario.fixture.ts';
import { withAddedOutcomes } from '../../../../simulator/record/outcomes.ts';
import { sampleOf } from '../../data/sample.fixture.ts';
import { evaluateRequirement, findAccepted } from '../choice/evaluate.ts';
import { parseRequirement } from '../choice/requirement.ts';

const GOOD_RUN = {
  converged: true,
  value: null,
  duration_ms: 100_000,
  delivered: 1,
  published: 1,
  mean_ms: 100,
  max_ms: 200,
  delivery_histogram: '200=180',
  delivered_to_survivors: 1,
  owed_deliveries: 180,
  held_at_end: 1,
  caught_up: 1,
  catch_up_ms: 500,
  node_hours: 0.25,
  false_deaths: 0,
  false_deaths_per_restart: 0,
  longest_exclusion_ms: 0,
  ended_in_fault: 0,
  ended_split: 0,
  queued_midway: 0,
  queued_at_last: 0,
};
const RESTART = { restart: { count: 1, from: '10s', until: '20s' } };

/** Judges the first limit on 100 runs of a membership protocol. The first `count` runs have the cells of `changes`. */
function judge(limits, changes = {}, { count = 100, faults = RESTART, settings = {}, kind } = {}) {
  const declared = { views: 'full', hasReturns: true, kinds: [], counters: {} };
  const scenario = scenarioOf(faults, declared, settings);
  const runs = Array.from({ length: 100 }, (_, run) => ({
    ...GOOD_RUN,
    ...(run < count && changes),
  }));
  const timedKind = { ...withAddedOutcomes(scenario.timedKind), ...kind };
  const sample = { ...sampleOf('default', []), ...scenario, timedKind, planned: 100, runs };
  const requirements = limits.split(' ').map((text) => parseRequirement(text, [sample]));
  return evaluateRequirement([sample], requirements[0], 0.05, findAccepted(requirements));
}
const outcome = (...given) => {
  const { verdict, objection } = judge(...given);
  return objection?.reason ?? verdict;
};

const SPLIT = { converged: false, ended_split: 1 };

test('a split prevents a pass of any limit, but no failure', () => {
  for (const limit of ['mean_ms<=1s', 'held_at_end>=0.9', 'catch_up_ms<=1min']) {
    assert.equal([outcome(limit), outcome(limit, SPLIT)], ['meets', 'bad-end'], limit);
    assert.is(outcome(`${limit} converged>=0.5`, SPLIT), 'meets', limit);
  }
  assert.ok(judge('false_deaths<=5', SPLIT).objection.isCollapse);
  assert.is(outcome('mean_ms<=10ms', SPLIT), 'fails');
});

test('only a lower limit on converged accepts a split, and a rare one is mentioned', () => {
  assert.is(outcome('mean_ms<=1s converged<=0.5', SPLIT), 'bad-end');
  assert.is(outcome('mean_ms<=1s delivered>=0.5', SPLIT), 'bad-end');
  const { verdict, provisos } = judge('mean_ms<=1s', SPLIT, { count: 5 });
  assert.is(verdict, 'meets');
  assert.match(provisos[0], '5 of 100 runs ended split');
});

test('a limit on the end state neither passes nor fails inside a fault', () => {
  const faults = { partition: { share: 0.5, from: '10s', until: '10min' } };
  for (const converged of [true, false])
    assert.is(outcome('converged>=0.9', { converged, ended_in_fault: 1 }, { faults }), 'cut-short');
  assert.is(outcome('delivered>=0.9', { ended_in_fault: 1 }, { faults }), 'meets');
});

test('growing queues prevent a pass on times, but steady ones and a single burst do not', () => {
  const growing = { queued_midway: 8, queued_at_last: 16 };
  const calm = { faults: {} };
  assert.is(outcome('mean_ms<=1s', growing, calm), 'growing-queues');
  assert.is(outcome('mean_ms<=10ms', growing, calm), 'fails');
  assert.is(outcome('delivered>=0.9', growing, calm), 'meets');
  assert.is(outcome('mean_ms<=1s', { queued_midway: 14, queued_at_last: 16 }, calm), 'meets');
  assert.is(outcome('mean_ms<=1s', { queued_midway: 0.1, queued_at_last: 1 }, calm), 'meets');
  const burst = { ...calm, settings: { item_interval_ms: 0 } };
  assert.is(outcome('mean_ms<=1s', growing, burst), 'meets');
});

test('queues that grow slowly prevent a pass if the items exceed an uplink', () => {
  const slow = { queued_midway: 2, queued_at_last: 2.7, busiest_bytes_per_s: 100_000 };
  const at = (upload_mbit) => ({ faults: {}, settings: { upload_mbit } });
  assert.is(outcome('mean_ms<=1s', slow, at(0.5)), 'growing-queues');
  assert.is(outcome('mean_ms<=1s', slow, at(100)), 'meets');
});

test('older runs show growing queues by the peak of a queue', () => {
  const description = { outcomes: { queue_peak: { proviso: 'it may grow' } } };
  const older = {
    faults: {},
    kind: { addedOutcomes: [], peakCounters: ['queue_peak'], description },
  };
  assert.is(outcome('mean_ms<=1s', { queue_peak: 19 }, older), 'growing-queues');
  assert.is(outcome('mean_ms<=1s', { queue_peak: 2 }, older), 'meets');
});

test('items that survivors got and lost again do not meet a limit on what they are owed', () => {
  const limit = 'delivered_to_survivors>=0.9';
  assert.is(outcome(limit, { held_at_end: 0.4 }), 'forgotten');
  assert.is(outcome(limit, { held_at_end: 0.95 }), 'meets');
  assert.is(outcome(`${limit} held_at_end>=0.3`, { held_at_end: 0.4 }), 'meets');
  assert.is(outcome('held_at_end>=0.9', { held_at_end: 0.4 }), 'fails');
});

test('catching up is no pass if there was little left to catch up on', () => {
  for (const limit of ['catch_up_ms<=1min', 'caught_up>=0.5']) {
    assert.is(outcome(limit, { held_at_end: 0.4 }), 'forgotten');
    assert.is(outcome(`${limit} held_at_end>=0.3`, { held_at_end: 0.4 }), 'meets');
  }
});

test('updates that went with their source are no loss, and older runs say what they cannot show', () => {
  const limit = 'delivered_to_survivors>=0.9';
  const updates = { kind: { hasUpdates: true } };
  assert.is(outcome(limit, { held_at_end: 0, superseded: 0 }, updates), 'meets');
  const kind = { addedOutcomes: ['delivered_to_survivors', 'owed_deliveries'] };
  assert.match(judge(limit, {}, { kind }).provisos.join(), 'before Gossip recorded held_at_end');
});

test('a node that never catches up fails a limit only if the run has lasted that long', () => {
  const never = { caught_up: 0, catch_up_ms: null };
  assert.is(outcome('catch_up_ms<=1min', never), 'fails');
  assert.is(outcome('catch_up_ms<=5min', never), 'cut-short');
});

test('long waits dilute a rate of false deaths, but not their number per restart', () => {
  const faults = { rollingRestart: { at: '0s', wait: '30min' } };
  const rollout = { faults, settings: { max_duration_ms: 17e6 } };
  const deaths = {
    duration_ms: 17e6,
    node_hours: 50,
    false_deaths: 0.2,
    false_deaths_per_restart: 1,
  };
  assert.match(judge('false_deaths<=0.5', deaths, rollout).objection.problem, 'waits of 1800s');
  assert.is(outcome('false_deaths_per_restart<=0.5', deaths, rollout), 'fails');
  assert.is(outcome('false_deaths_per_restart<=2', deaths, rollout), 'meets');
});

test.run();
