/** Prints the only folder to which `deno task serve` may write: that of STATE_FILE, or else one that does not exist. */
import { dirname } from 'node:path';
import process from 'node:process';

// In Deno's lists of paths, two commas stand for one.
console.log(dirname(process.env.STATE_FILE || '.no-state/file').replaceAll(',', ',,'));
