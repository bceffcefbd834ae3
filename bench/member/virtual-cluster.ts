/**
 * A cluster in virtual time, where the CPU is free. One process has all groups, and puts its members in zones by turns.
 * It answers `status` with a list, and reads these further lines:
 * - `add COUNT` starts a group, and `killed GROUPS` and `silent GROUPS` end the latest ones.
 * - `pass MILLISECONDS` lets time pass, and is answered with `Costs`. Otherwise time stands still at what has passed.
 * - `weigh` is answered with the bytes of the heap and the ends of connections, of all members together.
 */
import { type Cluster, countMembers, drawText, type Status, type System } from './cluster.ts';
import { startProgram } from './program.ts';

export const ZONES = 3;

/** Bytes of payload: all, and those between zones. */
type Costs = Record<'bytes' | 'bytesAcross', number>;

/** Creates a cluster without members, whose messages take `delay` milliseconds, one way. */
export function createVirtualCluster({ name, command }: System, delay: number): Cluster<Costs> {
  const { child, tell, ask } = startProgram([...command, `${delay}`, `${ZONES}`]);
  const groups: number[] = [];
  let now = 0;

  function close(): void {
    process.off('exit', close);
    child.kill('SIGKILL');
  }

  process.once('exit', close);
  const cluster: Cluster<Costs> = {
    name,
    groups,
    close,
    now: () => now,
    async pass(duration) {
      await ask(`pass ${duration}`);
      now += duration;
    },
    add(count) {
      groups.push(count);
      tell(`add ${count}`);
    },
    async fail(count, fault) {
      groups.length -= count;
      tell(`${fault} ${count}`);
      return now;
    },
    write: (command, key, bytes, member) => tell(`${command} ${key} ${drawText(bytes)} ${member}`),
    describe: (prefix) => ask<Status[]>(`status ${prefix}`),
    readCosts: () => ask('pass 0'),
    async weigh() {
      const { memory, connections } = await ask<Record<string, number>>('weigh');
      const size = countMembers(cluster);
      return { memory: memory / size, connections: connections / size };
    },
  };
  return cluster;
}
