import { claimPorts } from './port-claim.ts';

/** For tests: returns free ports of 127.0.0.1. */
export async function findFreePorts(count: number): Promise<number[]> {
  const { ports, release } = await claimPorts(count);
  release();
  return [...ports];
}

/** For tests: returns a free port of 127.0.0.1. */
export async function freePort(): Promise<number> {
  return (await findFreePorts(1))[0];
}
