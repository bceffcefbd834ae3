import { GossipError, type Place, withPlace } from './errors.ts';

/**
 * Calls `make`, and attaches `place` to any GossipError that it throws.
 *
 * @param fieldIn maps the error's field to its path in the resource; null means no field
 */
export async function withErrorPlace<T>(
  place: Place | string,
  make: () => T | Promise<T>,
  fieldIn = (field: string | null) => field,
): Promise<T> {
  try {
    return await make();
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    const field = fieldIn(error.field) ?? undefined;
    const reason = error.reason ?? undefined;
    throw new GossipError(error.code, withPlace(error), { place, reason, field, cause: error });
  }
}
