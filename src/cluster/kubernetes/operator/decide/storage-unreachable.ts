import type { Decision } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import { NO_STORAGE } from './conditions.ts';
import { decided, since } from './decision.ts';
import { failed } from './ending.ts';
import type { Play } from './play.ts';
import { statusIn } from './status-in.ts';
import { withStorageSecret } from './storage-settings.ts';

/**
 * How long to wait for a storage that has never answered, in milliseconds. The hosts are occupied meanwhile. Once runs are
 * stored, the runner decides how long to wait.
 */
const GRACE = 60_000;
const SOON = 2000;

/** Decides what to do if the runner cannot reach the storage. Returns null if it can, or has not tried yet. */
export function withoutStorage(play: Play, changes: Partial<SimulationStatus>): Decision | null {
  const { seen, status } = play;
  const trouble = seen.progress?.trouble;
  if (trouble === undefined) return null;
  const message = withStorageSecret(trouble, seen) ?? trouble.message;
  const why = { reason: NO_STORAGE, message };
  const isNew = (status.runs?.done ?? 0) === 0;
  if (isNew && since(trouble.since, seen.now) >= GRACE) return failed(play, why);
  const state = status.state ?? 'Starting';
  return decided(seen, statusIn(seen, state, why, changes), { again: SOON });
}
