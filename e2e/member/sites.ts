/** Starts `gossip node` as the README does: with a seed, and otherwise default settings. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { commandLine } from '../../src/apps/cli/command.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { until } from '../../testing/until.ts';

export type Site = ReturnType<typeof createSite>;

/** Runs a test with site1, site2 and so on, whose seed is site1, and kills them afterward. None has started yet. */
export async function withSites(
  count: number,
  cwd: string,
  use: (sites: Site[], seed: string) => Promise<void>,
): Promise<void> {
  const ports = await findFreePorts(2 * count);
  const JOIN = `127.0.0.1:${ports[count]}`;
  const sites = Array.from({ length: count }, (_, index) =>
    createSite(cwd, {
      HOSTNAME: `site${index + 1}`,
      JOIN,
      GRPC_PORT: `${ports[index]}`,
      PEER_PORT: `${ports[count + index]}`,
    }),
  );
  try {
    await use(sites, JOIN);
  } finally {
    await Promise.all(sites.map((site) => site.stop('SIGKILL')));
  }
}

/** Returns the answer of EntryService, which has a `code` if the call has failed. */
export async function callEntries(url: string, method: string, message = {}) {
  const headers = { 'content-type': 'application/json' };
  const request = { method: 'POST', headers, body: JSON.stringify(message) };
  return (await fetch(`${url}/gossip.v1.EntryService/${method}`, request)).json();
}

function createSite(cwd: string, place: Record<string, string>) {
  const url = `http://127.0.0.1:${place.GRPC_PORT}`;
  const call = (method: string, message = {}) => callEntries(url, method, message);
  let child: ChildProcess | undefined;
  let closed: Promise<unknown> | undefined;

  async function probe() {
    const response = await fetch(`${url}/readyz`);
    return { isReady: response.ok, text: await response.text() };
  }

  return {
    name: place.HOSTNAME,
    url,
    call,
    probe,
    /** Resolves when it listens. */
    async start(variables = {}) {
      const { STATE_FILE, GOSSIP_TOKEN, ...inherited } = process.env;
      const env = { ...inherited, ...place, ...variables };
      const started = spawn(...commandLine('node'), {
        cwd,
        env,
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      child = started;
      closed = once(child, 'close');
      let said = '';
      started.stderr.on('data', (chunk) => (said += chunk));
      await until(`${place.HOSTNAME} listens`, () => {
        if (started.exitCode !== null) throw new Error(`${place.HOSTNAME} has exited: ${said}`);
        return said.includes('"listening"');
      });
    },
    pid: () => child!.pid!,
    signal: (signal: NodeJS.Signals) => child?.kill(signal),
    async stop(signal: NodeJS.Signals = 'SIGTERM') {
      child?.kill(signal);
      await closed;
    },
    untilHas: (key: string) =>
      until(`${place.HOSTNAME} has ${key}`, async () => (await call('Get', { key })).key === key),
  };
}
