import type { Storage } from '../src/storage/index.ts';

/** Number of concurrent reads. */
const GETS = 16;

/**
 * Returns the text of every object below a prefix, by key, without the start time of the simulations, which must be the
 * same for all. Timings and logs of failed runners are omitted, because they always differ.
 */
export async function objectsOf(storage: Storage, prefix = ''): Promise<Map<string, string>> {
  const keys: string[] = [];
  for await (const key of storage.list(prefix)) {
    if (!/\/timings\.csv$|\/_gossip\/_logs\//.test(key)) keys.push(key);
  }
  const objects = new Map<string, string>();
  const times = new Set<string>();
  for (let first = 0; first < keys.length; first += GETS) {
    const some = keys.slice(first, first + GETS);
    const bytes = await Promise.all(some.map((key) => storage.get(key)));
    for (const [i, key] of some.entries()) {
      const text = Buffer.from(bytes[i] ?? []).toString();
      const withoutTime = text.replace(/"timestamp": "([\d-]{19})"/, (_, time) => {
        times.add(time);
        return '"timestamp": ""';
      });
      objects.set(key, withoutTime);
    }
  }
  if (times.size > 1) objects.set('several times', [...times].join(', '));
  return objects;
}

/** Returns the keys whose objects differ between two sets. */
export function differences(
  one: ReadonlyMap<string, string>,
  other: ReadonlyMap<string, string>,
): string[] {
  const keys = new Set([...one.keys(), ...other.keys()]);
  return [...keys].filter((key) => one.get(key) !== other.get(key));
}
