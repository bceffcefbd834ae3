import { canDieOut, type SettingValues } from '../model/setting-values.ts';

/** The cells of a run in rounds that tell whether it has stalled. */
interface Ended {
  readonly converged: boolean;
  readonly value?: number | null;
  readonly useful?: number | null;
  readonly reached?: number;
  readonly cut_off?: number;
}

/** More than the rounding of a stored `reached`. */
const ROUNDING = 1e-4;

/**
 * Whether a run ended because its rumor could not spread: all nodes that had it went down, or it was cut off from the
 * largest group of surviving nodes. Its rounds then say nothing about speed.
 */
export function hasStalled(run: Ended, settings: SettingValues): boolean {
  const { converged, value, useful, reached = 1, cut_off: cutOff = 0 } = run;
  const { start, aggregate } = settings;
  if (start !== 'source') return false;
  const isLost = converged && value === (aggregate === 'maximum' || aggregate === 'mean' ? 0 : 1);
  // Such runs can miss most nodes without any fault, so only a source that told nobody counts.
  if (aggregate === 'mean' || canDieOut(settings)) return useful === 0 && (isLost || cutOff > 0);
  return isLost || (cutOff > 0 && reached + cutOff < 1 - ROUNDING);
}
