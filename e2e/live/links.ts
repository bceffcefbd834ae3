// node e2e/live/links.ts [--repetitions N]: live runs without emulation. Each host has a network namespace, and every IP
// packet between two takes 20 ms. The hosts must measure that, and the prediction from what they measure must be within
// 15 %. Needs Linux, root, TUN devices, iproute2 and Python 3. The namespaces end with this process.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { median } from '../../src/base/statistics/index.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { enterNamespaces, ip, machineName, onMachine } from '../kubernetes/namespaces/machines.ts';
import { play } from '../real-libraries/play.ts';
import { ARGUMENTS, measure, startHost } from './measure.ts';
import { compare } from './prediction.ts';

const INSIDE = 'inside';
const script = fileURLToPath(import.meta.url);
enterNamespaces(ARGUMENTS.includes(INSIDE), script, [...process.argv.slice(2), INSIDE]);

/** One way, in milliseconds. What is measured has the time of the delay line and of the hosts on top. */
const [DELAY, MOST_DELAY] = [20, 22];
const BOUNDS = { mean_ms: 0.15, bytes_per_item: 0.15, bytes_per_s: 0.15 };
/** With few nodes on a host and few peers, an item crosses several links. */
const [HOSTS, NODES] = [8, 32];
const FLOOD = { protocol: 'flood', peers: 4, items: 10, 'item-interval': '300ms', duration: '4s' };

const machines = Array.from({ length: HOSTS }, (_, host) => ({
  name: machineName(host),
  address: `10.79.0.${host + 1}`,
}));
await connect({ name: 'runner', address: '10.79.0.254' });
const hosts = await Promise.all(
  machines.map(({ name, address }) => startHost(address, onMachine(name))),
);
const table = join(temporaryFolder(), 'latencies.csv');

await playLive({ ...FLOOD, 'save-latency': table });
await playLive({ protocol: 'push-pull' });
console.log();
await check(`the kernel sees links of ${DELAY} ms`, async () => {
  const [program, ...args] = [...onMachine(machines[0].name), 'ss', '-tiH'];
  const sockets = `${execFileSync(program, [...args, 'not', 'dst', machines[0].address])}`;
  const halves = [...sockets.matchAll(/minrtt:([\d.]+)/g)].map(([, time]) => Number(time) / 2);
  return areDelays("half of TCP's shortest round trip, for each connection of a host", halves);
});
await check('--latency plays the table of --save-latency', async () => {
  // All nodes are neighbors, so most deliveries take one link.
  const meanOf = play({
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

/** Joins the machines and this process's own namespace by the delay line. */
async function connect(own: { name: string; address: string }): Promise<void> {
  const program = fileURLToPath(new URL('delay-line.py', import.meta.url));
  const devices = [own, ...machines].map(({ name, address }) => `${name}=${address}`);
  const line = spawn('python3', [program, String(DELAY), ...devices], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  // Without the line, the runner would only wait for its deadlines.
  line.once('exit', () => process.exit(1));
  await once(line.stdout, 'data');
  const up = ({ name, address }: typeof own) => [
    'link set lo up',
    `addr add ${address}/24 dev ${name}`,
    `link set ${name} up`,
  ];
  ip(up(own));
  for (const machine of machines) {
    ip([`netns add ${machine.name}`, `link set ${machine.name} netns ${machine.name}`]);
    ip(up(machine), machine.name);
  }
}

async function playLive(flags: { protocol: string; [flag: string]: unknown }): Promise<void> {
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
  const [least, middle, most] = [Math.min(...times), median(times), Math.max(...times)];
  const range = times.length > 1 ? ` (${least.toFixed(2)} to ${most.toFixed(2)})` : '';
  console.log(`  ${what}: ${middle.toFixed(2)} ms${range}`);
  return least >= DELAY && middle <= MOST_DELAY
    ? []
    : [`${what}: not ${DELAY} to ${MOST_DELAY} ms`];
}
