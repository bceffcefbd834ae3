/** Excludes late runs from all comparisons. A live run is late if a host was too busy to keep up with real time. */
import { GossipError, inputError, msg, withPlace } from '../../../base/errors/index.ts';
import type { Experiment } from './claim.ts';
import type { Sample } from './samples.ts';

/**
 * Returns the name of the measurement that a live sample belongs to. A measurement is the set of live runs of one
 * command. Different measurements may have used different hosts.
 */
export function measurementOf({ settings }: Pick<Sample, 'settings'>): string {
  return String(settings.measurement ?? 'unnamed');
}

/** Checks whether a sample's runs were measured live, on real clocks and sockets. */
export function isLive({ timedKind }: Pick<Experiment, 'timedKind'>): boolean {
  return timedKind?.isLive === true;
}

/** Returns a one-element list with the sample minus its late runs, or an empty list if all its runs were late. */
export function withoutLate(sample: Sample): Sample[] {
  if (!isLive(sample)) return [sample];
  const runs = sample.runs.filter((run) => !run.is_late);
  const lateRuns = sample.runs.length - runs.length;
  return runs.length === 0 ? [] : [{ ...sample, runs, lateRuns }];
}

/** Says how many runs were late, such as "2 of 5 runs were late". */
export function lateText(late: number, runs: number): string {
  if (late === runs && runs <= 2) return runs === 1 ? 'The run was late' : 'Both runs were late';
  return `${late === runs ? 'All' : `${late} of`} ${runs} runs ${late === 1 ? 'was' : 'were'} late`;
}

/**
 * Calls `compare` on the samples without their late runs. If any runs were excluded, a sentence that says so is added
 * to the result, or to the error that `compare` throws.
 *
 * @throws GossipError `input` if all runs were late
 */
export function leavingOutLate<Result>(
  samples: readonly Sample[],
  compare: (onTime: readonly Sample[]) => Result,
): Result & { readonly late?: string } {
  const live = samples.filter(isLive).flatMap(({ runs }) => runs);
  const count = live.filter((run) => run.is_late).length;
  if (count === 0) return compare(samples) as Result & {};
  const onTime = samples.flatMap(withoutLate);
  const late = `Left out ${count} of ${live.length} live runs, since their hosts were too busy to keep up with real time.`;
  if (onTime.length === 0)
    throw inputError(
      'there is nothing to compare: in all runs, hosts were too busy to keep up with real time',
    );
  try {
    return { ...compare(onTime), late };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    throw inputError(msg`${withPlace(error)}\n${late}`, { cause: error });
  }
}
