/**
 * A timed simulation with its settings, keyed by column name. The functions in this file use the settings to determine
 * which faults it has.
 */
import { setting } from '../../base/errors/index.ts';
import type { TimedKind } from '../../simulation/record/timed-outcomes.ts';

interface WithSettings {
  readonly settings: Readonly<Record<string, unknown>>;
}

/** The faults other than message loss, named as in the `faults` field of a spec. */
export const FAULTS = ['crash', 'churn', 'partition', 'pause', 'restart', 'slow', 'join'] as const;

type Fault = (typeof FAULTS)[number];

/** Checks whether a simulation has one of these faults. */
export function hasFault({ settings }: WithSettings, ...faults: Fault[]): boolean {
  return Object.keys(settings).some((name) => faults.some((fault) => name.startsWith(`${fault}_`)));
}

/** Lists the unhealthy states that the faults can put nodes in, such as "slow" and "cut off". */
export function listUnhealthyStates(simulation: WithSettings): string[] {
  return [
    hasFault(simulation, 'slow') && 'slow',
    hasFault(simulation, 'pause') && 'paused',
    hasFault(simulation, 'partition') && 'cut off',
    hasFault(simulation, 'crash', 'churn', 'restart', 'join') && 'down',
  ].filter((word) => word !== false);
}

/** Checks whether crashed nodes recover. */
export function hasRecoveries({ settings }: WithSettings): boolean {
  return ['crash_recover_ms', 'churn_pause_mean_ms', 'restart_until_ms'].some(
    (name) => name in settings,
  );
}

/** Checks whether a fault ends at a random time, so that it may still be active at the end of some runs. */
export function endsAtRandom({ settings }: WithSettings): boolean {
  return ['crash_recover_ms', 'churn_pause_mean_ms', 'pause_length_ms'].some(
    (name) => name in settings,
  );
}

function isBeforeEnd({ settings }: WithSettings, moment: string): boolean {
  return Number(settings[moment]) < Number(settings.max_duration_ms);
}

/**
 * Checks two conditions: the protocol keeps full views, and a fault ends (or nodes join) before the runs end. Only if
 * both hold can a missing `agreed_ms` mean that the views had not agreed yet. If nodes recover at random times, the
 * fault may end in only some of the runs.
 */
export function hasEndingFault(
  simulation: WithSettings & { readonly timedKind?: Partial<TimedKind> },
): boolean {
  const isEnd = (name: string) =>
    /_until_ms$|^join_at_ms$/.test(name) && isBeforeEnd(simulation, name);
  const isEnding = endsAtRandom(simulation) || Object.keys(simulation.settings).some(isEnd);
  return simulation.timedKind?.views === 'full' && isEnding;
}

/** Checks whether a fault that disturbs the nodes' views, such as message loss, stays active until the runs end. */
export function hasLastingFault(simulation: WithSettings): boolean {
  const isLasting = (fault: Fault) =>
    hasFault(simulation, fault) && !isBeforeEnd(simulation, `${fault}_until_ms`);
  const faults = ['slow', 'pause', 'partition'] as const;
  return (
    Number(simulation.settings.loss) > 0 || hasFault(simulation, 'churn') || faults.some(isLasting)
  );
}

/**
 * Checks whether the faults that cause false alarms last for the whole run, so that longer runs would have the same
 * false alarm rates.
 */
export function isSteady({ settings }: WithSettings): boolean {
  const isMoment = (name: string) =>
    /^((partition|pause|restart|slow)_(from|until)|join_at)_ms$/.test(name) ||
    (name === 'crash_at_ms' && 'crash_recover_ms' in settings);
  return !Object.keys(settings).some((name) => isMoment(name) && settings[name]);
}

/** The faults that messages suggest for timed runs. */
export const EXAMPLE_FAULTS = {
  crash: setting({ faults: { crash: { count: 1, at: '10s' } } }),
  loss: setting({ faults: { loss: 0.2 } }),
  slow: setting({ faults: { slow: { count: 4, delay: '2s' } } }),
  partition: setting({ faults: { partition: { share: 0.5, from: '10s', until: '40s' } } }),
};
