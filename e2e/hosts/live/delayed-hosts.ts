/** Hosts in network namespaces, joined by the delay line. Needs Linux, root, TUN devices, iproute2 and Python 3. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import {
  enterNamespaces,
  ip,
  machineName,
  onMachine,
} from '../../kubernetes/namespaces/machines.ts';
import { ARGUMENTS, startHost } from './measure.ts';

const INSIDE = 'inside';

interface Machine {
  readonly name: string;
  readonly address: string;
}

/** Running hosts, each on its own machine. */
export interface DelayedHosts {
  readonly machines: readonly Machine[];
  /** Their addresses for --hosts. */
  readonly hosts: readonly string[];
  /** Sets the probability that a packet between two hosts is lost. */
  setLoss(probability: number): void;
}

/** Restarts a script in namespaces of its own, which end with it, and starts hosts there. The delay is one way. */
export async function startDelayedHosts(
  script: string,
  count: number,
  delayMs: number,
): Promise<DelayedHosts> {
  enterNamespaces(ARGUMENTS.includes(INSIDE), script, [...process.argv.slice(2), INSIDE]);
  const runner = { name: 'runner', address: '10.79.0.254' };
  const machines = Array.from({ length: count }, (_, host) => ({
    name: machineName(host),
    address: `10.79.0.${host + 1}`,
  }));
  const program = fileURLToPath(new URL('delay-line.py', import.meta.url));
  const devices = [runner, ...machines].map(({ name, address }) => `${name}=${address}`);
  const line = spawn('python3', [program, String(delayMs), ...devices], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  // Without the line, the runner would only wait for its deadlines.
  line.once('exit', () => process.exit(1));
  await once(line.stdout, 'data');
  const up = ({ name, address }: Machine) => [
    'link set lo up',
    `addr add ${address}/32 dev ${name}`,
    `link set ${name} up txqueuelen 10000`,
    // A namespace inherits the machine's congestion control, which may be BBR.
    `route add 10.79.0.0/24 dev ${name} congctl cubic`,
  ];
  ip(up(runner));
  for (const machine of machines) {
    ip([`netns add ${machine.name}`, `link set ${machine.name} netns ${machine.name}`]);
    ip(up(machine), machine.name);
  }
  const hosts = await Promise.all(
    machines.map(({ name, address }) => startHost(address, onMachine(name))),
  );
  return { machines, hosts, setLoss: (probability) => void line.stdin.write(`${probability}\n`) };
}
