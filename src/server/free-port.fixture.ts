import { findFreePorts } from './free-ports.ts';

/** For tests: returns a free port of 127.0.0.1. */
export async function freePort(): Promise<number> {
  return (await findFreePorts(1))[0];
}
