/** Which outcomes answer what runs in time were played for. Tables, trends and reports all choose by this. */
import type { OutcomeName } from '../../../simulation/record/outcomes.ts';
import { hasEndingFault } from '../../results/faults.ts';
import { isMeaningful } from '../described.ts';
import type { Sample } from '../samples.ts';

/** The outcomes that say something about some samples in time. */
export interface MainOutcomes {
  /** What they are ranked by. */
  readonly ranked: OutcomeName;
  /** All that matter, `ranked` among them, in the order of a table. Some of the samples may lack one. */
  readonly shown: readonly OutcomeName[];
}

/**
 * Chooses the outcomes of samples in time. They are ranked by the first of these that all of them can have: with full
 * views the time until a crash is known to all, the mean time of items, that time with any views, the time until views
 * agree after a fault, false deaths if there were any, and else their traffic.
 */
export function mainOutcomes(
  samples: readonly Pick<Sample, 'timedKind' | 'settings' | 'runs'>[],
): MainOutcomes {
  type Test = (sample: (typeof samples)[number]) => boolean;
  const hasItems: Test = ({ timedKind }) => !timedKind?.isWithoutItems;
  const isFull: Test = ({ timedKind }) => timedKind?.views === 'full';
  const isPartial: Test = ({ timedKind }) => timedKind?.views === 'partial';
  const hasViews: Test = (one) => isFull(one) || isPartial(one);
  const hasCrashes: Test = (one) => hasViews(one) && one.runs.some(({ crashes }) => crashes);
  const hasStages: Test = (one) => isFull(one) && hasCrashes(one);
  const hasDeaths: Test = (one) =>
    hasViews(one) && one.runs.some(({ false_deaths }) => false_deaths);
  const hasUnhealthy: Test = (one) =>
    hasViews(one) && one.runs.some((run) => run.healthy_deaths !== run.false_deaths);
  const when = (test: Test, ...names: OutcomeName[]) => (samples.some(test) ? names : []);
  const rankings: [OutcomeName, all: Test, some: Test][] = [
    ['all_dead_ms', isFull, hasCrashes],
    ['mean_ms', hasItems, hasItems],
    ['all_dead_ms', hasViews, hasCrashes],
    ['agreed_ms', isFull, hasEndingFault],
    ['false_deaths', isFull, hasDeaths],
  ];
  const ranking = rankings.find(([, all, some]) => samples.every(all) && samples.some(some));
  return {
    ranked: ranking?.[0] ?? 'bytes_per_s',
    shown: [
      ...when(hasItems, 'delivered', 'mean_ms'),
      ...when((one) => hasStages(one) && isMeaningful(one, 'first_suspect_ms'), 'first_suspect_ms'),
      ...when(hasStages, 'first_dead_ms'),
      ...when(hasCrashes, 'all_dead_ms', 'detected'),
      ...when(hasEndingFault, 'agreed_ms'),
      ...when((one) => isFull(one) && isMeaningful(one, 'false_suspicions'), 'false_suspicions'),
      ...when(isFull, 'false_deaths'),
      ...when(hasUnhealthy, 'healthy_deaths'),
      ...when(isPartial, 'view_size', 'largest_part'),
      'bytes_per_s',
    ],
  };
}

/** Returns the outcomes of speed and of traffic for timed plans or samples, whatever their runs show. */
export function typicalOutcomes(kinds: readonly Pick<Sample, 'timedKind'>[]): [string, string] {
  return kinds.some(({ timedKind }) => timedKind?.isWithoutItems)
    ? ['all_dead_ms', 'bytes_per_s']
    : ['mean_ms', 'bytes_per_item'];
}
