/** Starts and observes `gossip node`. A case has its own network, so the ports are fixed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

/** The command that runs a script on the runtime of the test. */
export const RUNTIME = [process.execPath, ...('Deno' in globalThis ? ['run', '-A'] : [])];

const DEFAULTS = {
  PEER_PORT: '7000',
  NODE_VALUE: '50',
  GOSSIP_PERIOD: '100ms',
  STATE_FILE: 'none',
  GOSSIP_TOKEN: 'owner',
  PEER_TOKEN: '0123456789abcdef',
};

let nextPort = 8000;

export async function until(holds: () => unknown): Promise<void> {
  while (!(await holds())) await sleep(20);
}

/**
 * Starts a node, and resolves when it listens. Its log goes to standard error, which a failed case shows.
 *
 * @param prefix a command that runs it
 * @param host where the test reaches it
 */
export async function startNode(
  name: string,
  variables: Record<string, string | undefined>,
  { flags = [], prefix = [], host = '127.0.0.1' } = {},
) {
  const [program, ...args] = [...prefix, ...RUNTIME, 'bin/gossip.js', 'node', ...flags];
  const own = { HOSTNAME: name, GRPC_PORT: `${nextPort++}` };
  const env = { ...process.env, ...DEFAULTS, ...own, ...variables };
  const child = spawn(program, args, { env });
  const exited = once(child, 'close').then(([code]) => code);
  const lines: string[] = [];
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on('line', (line) => {
      lines.push(line);
      console.error(line);
    });
  }
  const logged = (text: string) => lines.filter((line) => line.includes(text));
  await until(() => logged('"listening"').length > 0 || child.exitCode !== null);
  const listening = JSON.parse(logged('"listening"')[0]);
  const url = `http://${host}:${env.GRPC_PORT}`;

  async function call(method: string, message = {}) {
    const headers = { 'content-type': 'application/json', 'gossip-token': DEFAULTS.GOSSIP_TOKEN };
    const init = { method: 'POST', headers, body: JSON.stringify(message) };
    return (await fetch(`${url}/gossip.${method}`, init)).json();
  }

  /** Returns the first sample of a metric whose labels contain a text. */
  async function metric(name: string, label = ''): Promise<number> {
    const samples = (await (await fetch(`${url}/metrics`)).text()).split('\n');
    const sample = samples.find((line) => line.startsWith(`${name}{`) && line.includes(label));
    return Number(sample.split(' ').at(-1));
  }

  return {
    child,
    exited,
    listening,
    logged,
    call,
    metric,
    inspect: async () => (await call('v1.NodeService/InspectNode')).node,
    offer: (value: number) => call('v1.NewsService/OfferValue', { value }),
    untilValue: (value: number) => until(async () => (await metric('gossip_value')) === value),
    stop(signal: NodeJS.Signals = 'SIGTERM') {
      child.kill(signal);
      return exited;
    },
  };
}

/** Starts a node that answers, and calls nobody. */
export function startListener(name: string, variables = {}, options = {}) {
  return startNode(
    name,
    { NEIGHBORS: 'ash=127.0.0.1:1', GOSSIP_PERIOD: '1h', ...variables },
    options,
  );
}

/** Waits until a node has had an answer from each of its neighbors, and has at least one. */
export async function untilAllAnswer(node: Awaited<ReturnType<typeof startNode>>): Promise<void> {
  const since = Date.now();
  await until(async () => {
    const { neighbors = [] } = await node.inspect();
    return neighbors.length > 0 && neighbors.every(({ answeredAtMs }) => answeredAtMs > since);
  });
}
