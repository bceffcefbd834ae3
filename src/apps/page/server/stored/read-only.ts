import { GossipError } from '../../../../base/errors/index.ts';
import type { Storage } from '../../../../simulation/storage/index.ts';

/**
 * Returns a read-only view of a storage, for remote callers. Error messages do not contain the location of the storage.
 * Failures to read it are internal errors.
 */
export function readOnly(storage: Storage): Storage {
  const refuse = async (key: string) => {
    throw new GossipError('failed', `${key} cannot be changed: the storage is read-only`);
  };
  return {
    put: refuse,
    remove: refuse,
    get: (key) => storage.get(key).catch(fail),
    list: (prefix) => failing(storage.list(prefix)),
    folders: (prefix) => failing(storage.folders(prefix)),
    describe: () => 'results',
  };
}

async function* failing(keys: AsyncIterable<string>): AsyncGenerator<string> {
  try {
    yield* keys;
  } catch (error) {
    fail(error);
  }
}

function fail(error: unknown): never {
  // An invalid key is an error of the caller.
  if (error instanceof GossipError && error.code === 'input' && error.cause === undefined) {
    throw error;
  }
  throw new GossipError('failed', 'cannot read the results', { cause: error });
}
