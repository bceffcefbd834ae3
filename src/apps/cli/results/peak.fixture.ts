// Runs a command line in a separate process, and then prints the peak memory of the process in MiB.
import { readFileSync } from 'node:fs';
import { main } from '../main.ts';

/** Returns the peak memory in KiB. On Linux, `maxRSS` also includes the memory of the parent process. */
function peak(): number {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS;
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]);
}

process.exitCode = await main(process.argv.slice(2));
console.log(`${Math.round(peak() / 1024)}`);
