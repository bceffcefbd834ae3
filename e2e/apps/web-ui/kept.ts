/** `gossip run --keep`, started as a user does. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { startGossip } from '../../../src/apps/cli/command.fixture.ts';

/** Runs a simulation on node services, and returns what the command prints for reaching them afterward. */
export async function keep(...args: string[]) {
  // The flows expect certain values, which one start keeps in every run.
  const flags = '--deployment node-services --keep 1h --redraw graph --seed 1'.split(' ');
  const { child, ended } = startGossip('run', ...args, ...flags);
  let printed = '';
  child.stderr!.on('data', (text) => (printed += text));
  const pattern = /cat (\S+)\).*cat (\S+)\).*step the nodes at (\S+)\n/s;
  for (; !pattern.test(printed); await sleep(50)) {
    if (child.exitCode !== null) throw new Error(`gossip run has ended: ${printed}`);
  }
  const [, file, addresses, url] = pattern.exec(printed)!;
  return {
    url,
    pid: child.pid!,
    addresses: readFileSync(addresses, 'utf8').split(','),
    /** The token of the nodes. */
    token: readFileSync(file, 'utf8'),
    async stop() {
      child.kill('SIGTERM');
      await ended;
    },
  };
}
