/** Prints where `deno task serve` may write: the folder of STATE_FILE, the two default files, or a path that does not exist. */
import { dirname } from 'node:path';
import process from 'node:process';
import {
  NO_FILE,
  nameDefaultFile,
  nameTemporaryFile,
} from '../src/member/saved/state-file-names.ts';

const NOWHERE = '.no-state';

function listPaths({
  STATE_FILE,
  HOSTNAME = '',
  GOSSIP_PERIOD,
  JOIN,
}: NodeJS.ProcessEnv): string[] {
  if (STATE_FILE) return [NO_FILE.test(STATE_FILE) ? NOWHERE : dirname(STATE_FILE)];
  if (!GOSSIP_PERIOD && !JOIN) return [NOWHERE];
  const file = nameDefaultFile(HOSTNAME);
  return [file, nameTemporaryFile(file, HOSTNAME)];
}

console.log(listPaths(process.env).join());
