/** Prints the only folder to which `deno task serve` may write: that of STATE_FILE, or else one that does not exist. */
import { dirname } from 'node:path';
import process from 'node:process';

console.log(dirname(process.env.STATE_FILE || '.no-state/file'));
