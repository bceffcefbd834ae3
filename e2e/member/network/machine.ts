/** Changes the network of the namespaces in which a case runs. */
import { execFileSync, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** With these, a lookup that gets no answer takes over 7 minutes. */
const RESOLVER_FILES = {
  hosts: '',
  'host.conf': 'multi on\n',
  'nsswitch.conf': 'hosts: files dns\n',
  'resolv.conf': `${'nameserver 127.0.0.1\n'.repeat(3)}options timeout:30 attempts:5\n`,
};

/** Runs `ip` with these arguments, behind an optional command such as nsenter. */
export function ip(text: string, prefix: string[] = []): void {
  const [program, ...args] = [...prefix, 'ip', ...text.split(' ')];
  execFileSync(program, args);
}

/** Gives the machine these addresses and lines of a hosts file. Other names fail at once. */
export function setUpMachine(addresses: string[] = [], hosts: string[] = []): void {
  ip('link set lo up');
  for (const address of addresses) ip(`address add ${address} dev lo`);
  const folder = mkdtempSync(join(tmpdir(), 'gossip-network-'));
  for (const [name, text] of Object.entries(RESOLVER_FILES)) {
    if (name !== 'hosts' && !existsSync(`/etc/${name}`)) continue;
    writeFileSync(join(folder, name), text);
    execFileSync('mount', ['--bind', join(folder, name), `/etc/${name}`]);
  }
  // The mounts keep the files.
  rmSync(folder, { recursive: true });
  setHosts(hosts);
}

/** Replaces the lines of the hosts file that `setUpMachine` has mounted. */
export function setHosts(lines: string[]): void {
  writeFileSync('/etc/hosts', ['127.0.0.1 localhost', ...lines, ''].join('\n'));
}

/** Starts a name server that never answers. Returns whether it was asked for a name of one label. */
export async function startMuteNameServer(): Promise<(name: string) => boolean> {
  let queries = '';
  const server = createSocket('udp4').on('message', (query) => (queries += query));
  await once(server.bind(53, '127.0.0.1'), 'listening');
  return (name) => queries.includes(name);
}

/** Creates another machine on a new /24 network, in which this one ends in .1. Returns the command to enter it. */
export async function addMachine(address: string): Promise<string[]> {
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo; exec sleep 1000']);
  await once(holder.stdout, 'data');
  const enter = ['nsenter', `--net=/proc/${holder.pid}/ns/net`];
  const near = `near${holder.pid}`;
  ip(`link add ${near} type veth peer name far netns ${holder.pid}`);
  ip(`address add ${address.replace(/\d+$/, '1')}/24 dev ${near}`);
  ip(`link set ${near} up`);
  for (const text of ['link set lo up', `address add ${address}/24 dev far`, 'link set far up'])
    ip(text, enter);
  return enter;
}
