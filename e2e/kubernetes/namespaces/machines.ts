/** Machines as network namespaces on a bridge, each with addresses for pods. Needs Linux and root. */
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Address of this process for all machines. */
export const OUTSIDE = '10.78.0.254';
/** A machine without pods, for the runner. */
export const RUNNERS = { name: 'runner', address: '10.78.0.253' };

/** A folder in memory that is removed with the namespaces. */
export const OWN_FOLDER = '/run';

/** Returns the address of a pod on a machine; both indices start at 0, the machine's is below 200. */
export function podAddress(machine: number, pod: number): string {
  return `10.77.${machine}.${pod + 1}`;
}

/** Returns the start of a command line that runs on a machine. */
export function onMachine(name: string): string[] {
  return ['nsenter', `--net=/run/netns/${name}`];
}

/** Returns the name of a machine. */
export function machineName(machine: number): string {
  return `m${machine}`;
}

/**
 * Starts this program again as process 1 of new namespaces. Everything that it starts, mounts and connects stops with
 * it, in any case. There, the function returns with an empty OWN_FOLDER; `inside` marks this process.
 */
export function enterNamespaces(inside: boolean, script: string, args: readonly string[]): void {
  if (inside) return void execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', OWN_FOLDER]);
  if (process.getuid?.() !== 0) throw new Error('it needs root, to make network namespaces');
  const unshare = spawnSync('which', ['unshare'], { encoding: 'utf8' }).stdout.trim();
  const how = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const command = ['unshare', ...how, process.execPath, script, ...args];
  process.execve!(unshare, command, process.env as Record<string, string>);
}

/** Creates machines with the same resolv.conf. The file is stored in a folder. */
export function makeMachines(count: number, resolvConf: string, folder: string): void {
  const file = join(folder, 'resolv.conf');
  writeFileSync(file, resolvConf);
  execFileSync('mount', ['--bind', file, '/etc/resolv.conf']);
  ip([
    'link set lo up',
    'link add machines type bridge',
    `addr add ${OUTSIDE}/24 dev machines`,
    'link set machines up',
  ]);
  const numbers = Array.from({ length: count }, (_, machine) => machine);
  const own = (machine: number) => `10.78.0.${machine + 1}`;
  const pods = (machine: number) => `10.77.${machine}.0/24`;
  connect(RUNNERS.name, [
    `addr add ${RUNNERS.address}/24 dev eth0`,
    ...numbers.map((machine) => `route add ${pods(machine)} via ${own(machine)}`),
  ]);
  for (const machine of numbers) {
    const others = numbers.filter((other) => other !== machine);
    connect(machineName(machine), [
      `addr add ${own(machine)}/24 dev eth0`,
      `route add local ${pods(machine)} dev lo`,
      ...others.map((other) => `route add ${pods(other)} via ${own(other)}`),
    ]);
  }
}

function connect(name: string, more: readonly string[]): void {
  ip([
    `netns add ${name}`,
    `link add ${name} type veth peer name eth0 netns ${name}`,
    `link set ${name} master machines up`,
  ]);
  const [address, ...routes] = more;
  ip(['link set lo up', address, 'link set eth0 up', ...routes], name);
}

/** Runs commands of `ip`, here or in a named network namespace. */
export function ip(lines: readonly string[], namespace?: string): void {
  const where = namespace === undefined ? [] : ['-n', namespace];
  execFileSync('ip', [...where, '-batch', '-'], { input: `${lines.join('\n')}\n` });
}
