import { LRUCache } from 'lru-cache';

/** A cache that evicts the least recently used values. */
export interface Cache<T> {
  /**
   * Returns the value of a key, calling `make` to create it if it is missing. Concurrent calls with the same key share
   * one call to `make`. Errors are not cached.
   */
  get(key: string, make: () => Promise<T>): Promise<T>;
}

export interface CacheOptions<T> {
  /** The cache's capacity: the maximum sum of `sizeOf` over all cached values. */
  readonly most: number;
  readonly sizeOf: (made: T) => number;
  /** Milliseconds after which a value expires (default: never). */
  readonly age?: number;
}

export function createCache<T extends NonNullable<unknown>>(options: CacheOptions<T>): Cache<T> {
  const { most, sizeOf, age } = options;
  const made = new LRUCache<string, T>({
    maxSize: most,
    sizeCalculation: (value) => Math.max(1, sizeOf(value)),
    ttl: age,
  });
  // Track pending values separately, because LRUCache.fetch could evict a value that is still being created, and then
  // create it twice.
  const pending = new Map<string, Promise<T>>();
  return {
    async get(key, make) {
      const cached = made.get(key) ?? pending.get(key);
      if (cached !== undefined) return cached;
      const promise = make();
      pending.set(key, promise);
      try {
        const value = await promise;
        made.set(key, value);
        return value;
      } finally {
        pending.delete(key);
      }
    },
  };
}
