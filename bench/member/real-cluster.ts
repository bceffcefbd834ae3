/** A cluster over real sockets, behind mirror.py in a network namespace of its own. Each group is a process. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readCpuTime, readPeakMemory } from '../../testing/process-figures.ts';
import { type Cluster, countMembers, drawText, type Status, type System } from './cluster.ts';
import { type Program, startProgram } from './program.ts';

const SEED_PORT = 7000;
/** A line of /proc/net/tcp with the state ESTABLISHED. */
const ESTABLISHED = /^ *\d+: \S+ \S+ 01 /gm;

/** `bytes` is the payload of TCP and UDP, `messages` are packets with payload, and `wireBytes` include IP headers. */
export type Costs = Record<'bytes' | 'messages' | 'wireBytes' | 'packets' | 'cpuMs', number>;

/** Its CPU time is that of the live groups. A member's memory is the peak of the latest group's process. */
export interface RealCluster extends Cluster<Costs> {
  readonly delay: number;
  /** Leaves the other groups undisturbed. */
  describeLatest(prefix: string): Promise<Status>;
}

/** Creates a cluster without members, whose packets take `delay` milliseconds, one way. */
export async function createRealCluster(
  { name, command }: System,
  delay: number,
): Promise<RealCluster> {
  const script = join(import.meta.dirname!, 'mirror.py');
  const mirror = startProgram(['unshare', '--net', 'python3', script, `${delay}`]);
  const programs = [mirror];
  const live: (Program & { readonly ports: number[] })[] = [];
  let nextPort = SEED_PORT;

  function close(): void {
    process.off('exit', close);
    for (const { child } of programs) child.kill('SIGKILL');
  }

  process.once('exit', close);
  await mirror.ask('');
  const cluster: RealCluster = {
    name,
    delay,
    close,
    get groups() {
      return live.map(({ ports }) => ports.length);
    },
    now: Date.now,
    pass: sleep,
    add(count) {
      const enter = ['nsenter', '--net', `--target=${mirror.child.pid}`];
      const group = startProgram([...enter, ...command, `${SEED_PORT}`, `${nextPort}`, `${count}`]);
      programs.push(group);
      live.push({ ...group, ports: Array.from({ length: count }, () => nextPort++) });
    },
    async fail(groups, fault) {
      const victims = live.splice(-groups);
      const begin = Date.now();
      if (fault === 'silent') await mirror.ask(victims.flatMap(({ ports }) => ports).join(' '));
      for (const { child } of victims) child.kill('SIGKILL');
      return begin;
    },
    write: (command, key, bytes, member) =>
      live[0].tell(`${command} ${key} ${drawText(bytes)} ${member}`),
    describe: (prefix) => Promise.all(live.map(({ ask }) => ask<Status>(`status ${prefix}`))),
    describeLatest: (prefix) => live.at(-1)!.ask(`status ${prefix}`),
    async readCosts() {
      const cpuMs = live.reduce((sum, { child }) => sum + readCpuTime(child.pid!), 0);
      return { ...(await mirror.ask<Costs>('')), cpuMs };
    },
    async weigh() {
      const sockets = readFileSync(`/proc/${mirror.child.pid}/net/tcp`, 'utf8').match(ESTABLISHED);
      return {
        memory: readPeakMemory(live.at(-1)!.child.pid!),
        connections: (sockets?.length ?? 0) / countMembers(cluster),
      };
    },
  };
  return cluster;
}
