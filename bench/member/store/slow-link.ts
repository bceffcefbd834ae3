/** Prints the milliseconds until a joiner has some values over 128 kbit/s. It must run in a new network namespace. */
import { execFileSync } from 'node:child_process';
import { createNodeService } from '../../../src/apps/server-library/service.ts';
import { until } from '../../../testing/until.ts';

const [count, bytes] = process.argv.slice(2).map(Number);
const start = (name: string, peerPort: number) =>
  createNodeService({ name, join: ['127.0.0.1:7000'], peerPort, log() {} });

execFileSync('ip', 'link set lo up mtu 1500'.split(' '));
const seed = await start('seed', 7000);
for (let key = 0; key < count; key++) await seed.put(`${key}`, 'x'.repeat(bytes));
// Both directions share the rate.
execFileSync('tc', 'qdisc add dev lo root tbf rate 128kbit burst 3000 latency 400ms'.split(' '));
const begin = performance.now();
const joiner = await start('joiner', 7001);
await until('the joiner has all entries', () => joiner.entries().size === count);
console.log(performance.now() - begin);
process.exit();
