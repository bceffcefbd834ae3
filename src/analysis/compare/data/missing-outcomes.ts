/** Explains why runs lack an outcome, and how to get it. */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import {
  EXAMPLE_FAULTS,
  hasAnyFault,
  hasEndingFault,
  hasFault,
  hasRecoveries,
  hasReturns,
} from '../../../simulator/evidence/faults.ts';
import {
  hasOutcome,
  isPooled,
  OUTCOME,
  OUTCOMES,
  type OutcomeName,
  TIMED_OUTCOME_LIST,
} from '../../../simulator/record/outcomes.ts';
import { questionError } from './parse-statistic.ts';
import { explainInapplicable } from './protocol-descriptions.ts';
import type { ComparedRun, Sample } from './samples.ts';
import {
  findSource,
  isAboutReturns,
  isShareReachingAll,
  type Kinds,
  listSources,
  SHARE_ROUNDING_NODE_COUNT,
  type Statistic,
  TIMED_SOURCES,
  valuesIn,
} from './statistic.ts';
import { hasTrait } from './traits.ts';

/**
 * Explains why it is not always known whether runs reached all nodes. The text starts in lowercase, so it can follow a
 * colon.
 */
export const explainUnknownReach = (): string =>
  `with ${SHARE_ROUNDING_NODE_COUNT.toLocaleString('en-US')} or more nodes, the stored share of reached nodes is rounded too coarsely to show a single missed node, so it is not always known whether a run reached all nodes`;

/**
 * Checks that at least one run of the samples has the outcome.
 *
 * @throws GossipError `input`, naming the option `field`, if no run has the outcome
 */
export function checkOutcome(
  samples: readonly Sample[],
  statistic: Statistic,
  field: string,
): void {
  if (!valuesIn(samples, statistic).every(Number.isNaN)) return;
  // A limit on runs that were owed nothing is undecided, and no mistake.
  const { read } = findSource(statistic);
  const isRecorded = (sample: Sample) => sample.runs.some((run) => read(run, sample) === null);
  if (field === 'require' && statistic.subject.startsWith('delivery') && samples.some(isRecorded))
    return;
  const inapplicable = samples
    .map((sample) => explainInapplicable(sample, statistic.outcome))
    .find(Boolean);
  if (inapplicable)
    throw questionError(field, statistic.name, `${inapplicable.problem}: ${inapplicable.fix}`);
  const isUnseen = isShareReachingAll(statistic) && listSources(samples).has('reached_all');
  const why = isUnseen
    ? `${explainUnknownReach()}; use reached`
    : (explainUnrecorded(samples, statistic) ?? explainMissingOutcome(statistic, samples));
  throw questionError(field, statistic.name, why);
}

/**
 * Infers from a sample's runs that its graph is disconnected. Without faults, nothing else cuts a run off, or makes it
 * store `reached` unasked. With faults, the runs cannot tell, and this returns false.
 */
export function isDisconnected(sample: Sample): boolean {
  const isSign = (run: ComparedRun) =>
    run.cut_off || (run.reached != null && !sample.settings.until);
  return !hasAnyFault(sample) && sample.runs.some(isSign);
}

/** Explains why runs in rounds have no column for an outcome, although others of their kind can. Null if they have it. */
export function explainUnrecorded(
  samples: readonly Sample[],
  statistic: Statistic,
): Message | null {
  const { read } = findSource(statistic);
  const lacking = samples.filter(
    (sample) => !sample.timedKind && sample.runs.some((run) => read(run, sample) === undefined),
  );
  const { isAddedTo } = OUTCOMES.find(({ name }) => name === statistic.outcome) ?? {};
  if (lacking.some((sample) => isAddedTo?.(sample.settings, isDisconnected(sample))))
    return STORED_BEFORE;
  return lacking.length > 0 && hasTrait(statistic, 'outbreak size')
    ? 'only sir, si and cascade have this outcome: use "reached", which is a share of the nodes'
    : null;
}

/**
 * Checks whether at least one sample has the faults that a statistic needs; for example, a detection time needs a
 * crash. Uses only the settings, so it works before anything is simulated.
 */
export function hasFaultsFor(statistic: Statistic, samples: () => readonly Sample[]): boolean {
  const { subject } = statistic;
  if (isAboutReturns(statistic))
    return samples().some(subject === 'alarms' ? hasRecoveries : hasReturns);
  if (subject === 'agreement') return samples().some(hasEndingFault);
  const crashes = (sample: Sample) => hasFault(sample, 'crash', 'churn', 'restart');
  return subject !== 'detection' || samples().some(crashes);
}

/** How to get an outcome that stored runs lack. */
export const RUN_AGAIN = msg`repeat the original command without ${setting('resume')} or ${setting('from')}, with another ${setting('results')} folder`;

const STORED_BEFORE = msg`these runs were stored before Gossip recorded this outcome: ${RUN_AGAIN}`;

/** Explains why the runs lack a statistic's outcome, and how to obtain it. */
export function explainMissingOutcome(statistic: Statistic, kinds: Kinds): Message {
  const { outcome } = statistic;
  const hasItems = kinds.some(({ timedKind }) => !timedKind?.isWithoutItems);
  if (!listSources(kinds).has(outcome)) {
    return TIMED_SOURCES.has(outcome)
      ? msg`these runs are round-based, but this outcome needs a timed simulation: run them with ${setting({ latency: '50ms' })}, or use an outcome such as "rounds"`
      : `these runs are timed, but this outcome exists only in round-based runs: use an outcome such as ${hasItems ? '"mean_ms", "delivered" or "bytes_per_item"' : '"false_deaths" or "bytes_per_s"'}`;
  }
  const { exists, isAdded, derive } = TIMED_OUTCOME_LIST.find(({ name }) => name === outcome) ?? {};
  const applicable = kinds.filter(
    ({ timedKind }) => timedKind && (derive ? hasItems : (exists?.(timedKind) ?? isAdded)),
  );
  if (applicable.length > 0) {
    if (!applicable.some((kind) => hasOutcome(kind, outcome))) return STORED_BEFORE;
    if (derive || isPooled(OUTCOME[outcome as OutcomeName]))
      return msg`no item was published in these runs, because its source was down: choose another ${setting('source')}`;
    if (hasTrait(statistic, 'while publishing'))
      return msg`these runs publish all their items at once, or end at once: raise ${setting('itemInterval')}, or use bytes_per_item`;
    if (statistic.subject === 'holdings')
      return msg`no node that joins or comes back in these runs lacks an item that another still holds: publish items before that, use a ${setting('duration')} that outlasts it, and see held_at_end for items that all nodes have lost`;
    if (isAboutReturns(statistic))
      return msg`no node comes back in these runs: add ${setting('faults.rollingRestart')} or ${setting('faults.restart')}, and use a ${setting('duration')} that outlasts it`;
    if (statistic.dimension === 'hops')
      return 'hop counts are undefined in these runs, since nodes received items from relays that did not have those items themselves';
    if (statistic.subject === 'leaves')
      return msg`no node leaves in these runs while another is running to notice it: let fewer nodes leave at once or, if the runs end before the first leave, use a longer ${setting('duration')}`;
    return statistic.subject === 'detection'
      ? msg`no node crashes in these runs while another is running to notice it: add a crash that spares some nodes and comes before the runs end, such as ${EXAMPLE_FAULTS.crash}`
      : msg`no fault ends during these runs: add a fault that ends, such as ${EXAMPLE_FAULTS.partition}, or use a longer ${setting('duration')}`;
  }
  if (hasTrait(statistic, 'deadline') && hasItems)
    return msg`these runs have no deadline: add one, such as ${setting({ deadline: '4s' })}`;
  const needed = OUTCOME[outcome as OutcomeName]?.existsWith;
  return msg`these runs do not have this outcome${needed ? msg`, which needs ${needed}` : ''}`;
}
