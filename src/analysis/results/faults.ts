/** What the settings of a simulation in time imply about its faults. Settings have the names of their columns. */
import type { TimedKind } from '../../simulation/record/timed-outcomes.ts';

interface Played {
  readonly settings: Readonly<Record<string, unknown>>;
}

/** The faults other than loss, by their field in `faults`. */
export const FAULTS = ['crash', 'churn', 'partition', 'pause', 'restart', 'slow', 'join'] as const;

type Fault = (typeof FAULTS)[number];

/** Checks whether a simulation has one of these faults. */
export function hasFault({ settings }: Played, ...faults: Fault[]): boolean {
  return Object.keys(settings).some((name) => faults.some((fault) => name.startsWith(`${fault}_`)));
}

/** Returns what happens to nodes that are not healthy, such as "slow" and "cut off". */
export function troublesOf(played: Played): string[] {
  return [
    hasFault(played, 'slow') && 'slow',
    hasFault(played, 'pause') && 'paused',
    hasFault(played, 'partition') && 'cut off',
    hasFault(played, 'crash', 'churn', 'restart', 'join') && 'down',
  ].filter((word) => word !== false);
}

/** Checks whether crashed nodes come back. */
export function hasReturns({ settings }: Played): boolean {
  return ['crash_recover_ms', 'churn_pause_mean_ms', 'restart_until_ms'].some(
    (name) => name in settings,
  );
}

/** Checks whether a fault ends at random times, so that in some runs it has not. */
export function endsAtRandom({ settings }: Played): boolean {
  return ['crash_recover_ms', 'churn_pause_mean_ms', 'pause_length_ms'].some(
    (name) => name in settings,
  );
}

function isBeforeEnd({ settings }: Played, moment: string): boolean {
  return Number(settings[moment]) < Number(settings.max_duration_ms);
}

/**
 * Checks whether views are full and a fault ends, or nodes join, before the runs do. Only then can a missing `agreed_ms`
 * mean that views had not agreed yet. Nodes that come back at random may do so in only some of the runs.
 */
export function hasEndingFault(
  played: Played & { readonly timedKind?: Partial<TimedKind> },
): boolean {
  const isEnd = (name: string) => /_until_ms$|^join_at_ms$/.test(name) && isBeforeEnd(played, name);
  const isEnding = endsAtRandom(played) || Object.keys(played.settings).some(isEnd);
  return played.timedKind?.views === 'full' && isEnding;
}

/** Checks whether loss or another fault keeps disturbing the views until the runs end. */
export function hasLastingFault(played: Played): boolean {
  const isLasting = (fault: Fault) =>
    hasFault(played, fault) && !isBeforeEnd(played, `${fault}_until_ms`);
  const faults = ['slow', 'pause', 'partition'] as const;
  return Number(played.settings.loss) > 0 || hasFault(played, 'churn') || faults.some(isLasting);
}

/** Checks whether the faults that cause false alarms last as long as the runs, so that longer runs have the same rates. */
export function isSteady({ settings }: Played): boolean {
  const isMoment = (name: string) =>
    /^((partition|pause|restart|slow)_(from|until)|join_at)_ms$/.test(name) ||
    (name === 'crash_at_ms' && 'crash_recover_ms' in settings);
  return !Object.keys(settings).some((name) => isMoment(name) && settings[name]);
}
