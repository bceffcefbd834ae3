/**
 * Repeats the measurements for src/simulator/estimate/costs.ts:
 * node bench/needs/main.ts [--program FILE] [--memory] [--sockets].
 * FILE is the measured program: bin/gossip.js, or that of a bundle (node build.ts), which the image contains and
 * which needs less memory. Prints each figure beside the estimate. Runs on Linux; CPU times need an idle machine.
 */
import { cpus } from 'node:os';
import { parseArgs } from 'node:util';
import { hosts } from './hosts.ts';
import { runners, workers } from './runner.ts';
import { sockets } from './sockets.ts';

const { values: flags } = parseArgs({
  options: {
    program: { type: 'string', default: 'bin/gossip.js' },
    memory: { type: 'boolean' },
    sockets: { type: 'boolean' },
  },
});
// V8 does the same in a pod with a memory limit.
const frugal = [process.execPath, '--max-semi-space-size=1', flags.program];
const all = !flags.memory && !flags.sockets;
console.log(`${cpus()[0].model}, ${cpus().length} cores, Node ${process.version}`);
if (all || flags.memory) {
  await hosts(frugal);
  await workers(frugal);
  await runners(frugal);
}
if (all || flags.sockets) await sockets([process.execPath, flags.program]);
