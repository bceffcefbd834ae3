import type { Observation } from '../observation.ts';
import type { Trouble } from '../runner-messages.ts';

/**
 * Adds the name of the Secret with the storage's settings to a runner's message about such a setting (MINIO_…). Returns null
 * if the message is about something else.
 */
export function withStorageSecret(
  { message, reason }: Trouble,
  { storageSecret }: Observation,
): string | null {
  return reason === 'StorageSettings' ? `${message} (in the Secret ${storageSecret})` : null;
}
