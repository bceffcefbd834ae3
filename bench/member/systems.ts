import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { System } from './cluster.ts';

/** 2,000 members hold four million records. */
const LARGE_HEAP = ['--max-old-space-size=8192', '--max-semi-space-size=128'];

/** `eager` is memberlist with a tenth of its interval. */
export type Systems = Record<
  'gossip' | 'memberlist' | 'eager' | 'virtualGossip' | 'virtualMemberlist',
  System
>;

/** Builds memberlist's programs in a folder. */
export function buildSystems(folder: string): Systems {
  const here = import.meta.dirname!;
  const real = join(folder, 'real');
  const virtual = join(folder, 'virtual');
  const go = (...args: string[]) =>
    execFileSync('go', args, { cwd: join(here, 'memberlist'), stdio: 'inherit' });
  go('build', '-buildvcs=false', '-o', real, '.');
  go('test', '-buildvcs=false', '-c', '-o', virtual, '.');
  return {
    gossip: { name: 'Gossip', command: [process.execPath, join(here, 'real-members.ts')] },
    memberlist: { name: 'memberlist', command: [real, '200ms'] },
    eager: { name: 'memberlist every 20 ms', command: [real, '20ms'] },
    virtualGossip: {
      name: 'Gossip',
      command: [process.execPath, ...LARGE_HEAP, join(here, 'virtual-members.ts')],
    },
    virtualMemberlist: { name: 'memberlist', command: [virtual] },
  };
}
