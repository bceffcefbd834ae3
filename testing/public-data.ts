import { resolve } from 'node:path';

/** Returns the absolute path of public data that is not in the repository. docs/project/validation.md says where it comes from. */
export function publicData(path: string): string {
  return resolve(process.env.GOSSIP_DATA || '../shared', path);
}
