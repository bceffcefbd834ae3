import { totalmem } from 'node:os';
import type { Limits } from '../../../simulation/estimate/index.ts';
import type { WhereFlags } from '../run.ts';

/** The flags for the available capacity. */
export interface RoomFlags {
  readonly mostPods?: number;
  readonly machines?: number;
  readonly cpu?: number;
  readonly memory?: number;
}

/** Flags that limit a cluster, and their names on the command line. */
const ROOM_GIVEN = [
  ['mostPods', '--most-pods'],
  ['cpu', '--cpu'],
  ['memory', '--memory'],
] as const;

/** Returns the available capacity, and the sentences to print if a simulation fits. */
export async function roomOf(
  flags: WhereFlags & RoomFlags,
): Promise<{ limits: Limits; fits: string }> {
  const { on, mostPods: pods, machines, cpu, memory } = flags;
  if (on !== 'kubernetes') return { limits: { memory: memory ?? totalmem() }, fits: 'It fits.' };
  // Loaded on demand, since it is large.
  const { roomInCluster } = await import('./cluster.ts');
  const found = await roomInCluster(flags);
  const given = ROOM_GIVEN.filter(([flag]) => flags[flag] !== undefined).map(
    ([, written]) => written,
  );
  const fits = given.length === 0 ? [] : [`It fits the limits of ${given.join(', ')}.`];
  const limits = { pods, machines, cpu, memory, ...found.limits };
  return { limits, fits: [...fits, found.fits].join(' ') };
}
