/** Selects the outcomes that are relevant to a set of timed runs. Tables, trends and reports all use this selection. */

import {
  changesAddresses,
  hasEndingFault,
  hasRollout,
  readFaults,
} from '../../../../simulator/evidence/faults.ts';
import { readWorkload } from '../../../../simulator/evidence/timeline.ts';
import { hasOutcome, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import { isMeaningful } from '../protocol-descriptions.ts';
import type { Sample } from '../samples.ts';

/** The outcomes that are informative for a set of timed samples. */
export interface MainOutcomes {
  /** The outcome that the samples are ranked by. */
  readonly ranked: OutcomeName;
  /** All relevant outcomes, including `ranked`, in table order. An individual sample may lack some of them. */
  readonly shown: readonly OutcomeName[];
}

/**
 * Selects the outcomes for timed samples. The samples are ranked by the first outcome in this list that applies to all
 * of them:
 * 1. the time until views agree, if nodes return with a new address
 * 2. the time until all nodes know of a crash, if all protocols have full views
 * 3. the time to catch up, if members join after the last item
 * 4. the mean delivery time of items
 * 5. the time until all nodes know of a crash, with full or partial views
 * 6. the time until all nodes know of a leave
 * 7. the time until views agree after a fault
 * 8. false deaths, if there were any
 * 9. traffic
 */
export function mainOutcomes(
  samples: readonly Pick<Sample, 'timedKind' | 'settings' | 'faultSpec' | 'runs'>[],
): MainOutcomes {
  type Test = (sample: (typeof samples)[number]) => boolean;
  const hasItems: Test = ({ timedKind }) => !timedKind?.isWithoutItems;
  const isFull: Test = ({ timedKind }) => timedKind?.views === 'full';
  const isPartial: Test = ({ timedKind }) => timedKind?.views === 'partial';
  const hasViews: Test = (sample) => isFull(sample) || isPartial(sample);
  const hasCrashes: Test = (sample) =>
    hasViews(sample) && sample.runs.some(({ crashes }) => crashes);
  const hasLeaves: Test = ({ timedKind }) => timedKind?.hasLeaves === true;
  const hasStages: Test = (sample) => isFull(sample) && hasCrashes(sample);
  const hasDeaths: Test = (sample) =>
    hasViews(sample) && sample.runs.some(({ false_deaths }) => false_deaths);
  const hasUnhealthy: Test = (sample) =>
    hasViews(sample) && sample.runs.some((run) => run.healthy_deaths !== run.false_deaths);
  const catchesUp: Test = (sample) =>
    hasViews(sample) &&
    hasOutcome(sample, 'catch_up_ms') &&
    sample.runs.some((run) => run.catch_up_ms !== null);
  const joinsLate: Test = (sample) =>
    readFaults(sample).some(
      ({ kind, from }) => kind === 'join' && from > readWorkload(sample).lastItem,
    );
  const when = (test: Test, ...names: OutcomeName[]) => (samples.some(test) ? names : []);
  const rankings: [OutcomeName, all: Test, some: Test][] = [
    ['agreed_ms', isFull, changesAddresses],
    ['all_dead_ms', isFull, hasCrashes],
    ['catch_up_ms', catchesUp, joinsLate],
    ['mean_ms', hasItems, hasItems],
    ['all_dead_ms', hasViews, hasCrashes],
    ['all_left_ms', hasLeaves, hasLeaves],
    ['agreed_ms', isFull, hasEndingFault],
    ['false_deaths', isFull, hasDeaths],
  ];
  const ranking = rankings.find(([, all, some]) => samples.every(all) && samples.some(some));
  return {
    ranked: ranking?.[0] ?? 'bytes_per_s',
    shown: [
      ...when(hasItems, 'delivered', 'mean_ms'),
      ...when(catchesUp, 'catch_up_ms'),
      ...when(
        (sample) => hasStages(sample) && isMeaningful(sample, 'first_suspect_ms'),
        'first_suspect_ms',
      ),
      ...when(hasStages, 'first_dead_ms'),
      ...when(hasCrashes, 'all_dead_ms', 'detected'),
      ...when(hasLeaves, 'all_left_ms', 'mistaken_leaves'),
      ...when(hasEndingFault, 'agreed_ms'),
      ...when(
        (sample) => isFull(sample) && isMeaningful(sample, 'false_suspicions'),
        'false_suspicions',
      ),
      ...when(isFull, 'false_deaths'),
      ...when(hasUnhealthy, 'healthy_deaths'),
      ...when(isPartial, 'view_size', 'largest_part'),
      'bytes_per_s',
    ],
  };
}

/**
 * Whether samples test rolling restarts on a failure detector, with no other crash to detect. A rollout should go
 * unnoticed, so its answer is about false deaths, and not about speed.
 */
export function isAboutRollouts(
  samples: readonly Pick<Sample, 'timedKind' | 'faultSpec'>[],
): boolean {
  if (!samples.every(({ timedKind }) => timedKind?.views === 'full')) return false;
  const others = samples.flatMap(readFaults).filter(({ rollout }) => !rollout);
  return (
    samples.some(hasRollout) &&
    !others.some(({ kind }) => ['crash', 'churn', 'restart'].includes(kind))
  );
}

/** Returns the speed and traffic outcomes for timed plans or samples, without looking at their runs. */
export function typicalOutcomes(kinds: readonly Pick<Sample, 'timedKind'>[]): [string, string] {
  return kinds.some(({ timedKind }) => timedKind?.isWithoutItems)
    ? ['all_dead_ms', 'bytes_per_s']
    : ['mean_ms', 'bytes_per_item'];
}
