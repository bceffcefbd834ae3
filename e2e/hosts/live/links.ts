// node e2e/hosts/live/links.ts [--repetitions N]: live runs without emulation. Each host has a network namespace, and every IP
// packet between two takes 20 ms. The hosts must measure that, and the prediction from what they measure must be within
// 15 %. Needs Linux, root, TUN devices, iproute2 and Python 3. The namespaces end with this process.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { median } from '../../../src/base/statistics/index.ts';
import { check, exitCode } from '../../../testing/report.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { onMachine } from '../../kubernetes/namespaces/machines.ts';
import { simulate } from '../../simulator/real-libraries/simulate.ts';
import { startDelayedHosts } from './delayed-hosts.ts';
import { measure } from './measure.ts';
import { compare } from './prediction.ts';

/** One way, in milliseconds. What is measured has the time of the delay line and of the hosts on top. */
const DELAY = 20;
const MAX_DELAY = 22;
const BOUNDS = { mean_ms: 0.15, bytes_per_item: 0.15, bytes_per_s: 0.15 };
/** With few nodes on a host and few peers, an item crosses several links. */
const HOSTS = 8;
const NODES = 32;
const FLOOD = { protocol: 'flood', peers: 4, items: 10, 'item-interval': '300ms', duration: '4s' };

const { machines, hosts } = await startDelayedHosts(import.meta.filename, HOSTS, DELAY);
const table = join(temporaryFolder(), 'latencies.csv');

await runLive({ ...FLOOD, 'save-latency': table });
await runLive({ protocol: 'push-pull' });
console.log();
await check(`the kernel sees links of ${DELAY} ms`, async () => {
  const [program, ...args] = [...onMachine(machines[0].name), 'ss', '-tiH'];
  const sockets = `${execFileSync(program, [...args, 'not', 'dst', machines[0].address])}`;
  const halves = [...sockets.matchAll(/minrtt:([\d.]+)/g)].map(([, time]) => Number(time) / 2);
  return areDelays("half of TCP's shortest round trip, for each connection of a host", halves);
});
await check('--latency runs the table of --save-latency', async () => {
  // All nodes are neighbors, so most deliveries take one link.
  const meanOf = simulate({
    nodes: 200,
    peers: 199,
    protocol: 'flood',
    items: 2,
    repetitions: 1,
    latency: table,
  });
  return areDelays('p50_ms of 200 nodes that flood to all others', [meanOf('p50_ms')]);
});
// This process is process 1 of its namespaces, so all others stop with it.
process.exit(exitCode());

async function runLive(flags: { protocol: string; [flag: string]: unknown }): Promise<void> {
  const words = Object.entries(flags).map(([flag, value]) => `--${flag} ${value}`);
  await check(`${flags.protocol} is close to its prediction`, async () => {
    const measurement = await measure(
      `runner --nodes ${NODES} ${words.join(' ')} --warm-up 1s --live --format json --hosts ${hosts}`,
    );
    const latencies = measurement.traces.flatMap(({ hosts }) =>
      hosts.flatMap(({ latencies }, host) => latencies.slice(0, host).map((time) => time / 1000)),
    );
    return [...compare(measurement, BOUNDS), ...areDelays('measured between hosts', latencies)];
  });
}

/** Prints times in milliseconds. Returns a problem if one is below the delay of a link, or their median far above. */
function areDelays(what: string, times: number[]): string[] {
  if (times.length === 0) return [`${what}: there is none`];
  const least = Math.min(...times);
  const middle = median(times);
  const most = Math.max(...times);
  const range = times.length > 1 ? ` (${least.toFixed(2)} to ${most.toFixed(2)})` : '';
  console.log(`  ${what}: ${middle.toFixed(2)} ms${range}`);
  return least >= DELAY && middle <= MAX_DELAY ? [] : [`${what}: not ${DELAY} to ${MAX_DELAY} ms`];
}
