import { VERSION } from '../../base/runtime/version.ts';
import { type HostOptions, type ServedHost, serveHost } from '../../hosts/server/serve-host.ts';

/**
 * For tests: hosts on different addresses of this machine with the same port, like pods, and a name server for them.
 */
export interface TestPods {
  readonly port: number;
  /** Addresses by name; a name without one does not resolve. */
  readonly records: Map<string, string>;
  /** The names that were looked up, in order. */
  readonly queries: string[];
  lookup(name: string): Promise<string>;
  /** Starts a host on a new address and returns the address. */
  start(more?: Partial<HostOptions>): Promise<string>;
  kill(address: string): Promise<void>;
}

/** For tests: runs a test with an empty cluster and stops its hosts afterwards. */
export async function withHostPods(use: (cluster: TestPods) => Promise<void>): Promise<void> {
  const hosts = new Map<string, ServedHost>();
  const records = new Map<string, string>();
  const queries: string[] = [];
  const options = {
    peerPort: 0,
    allowOrigins: [],
    log() {},
    token: 'secret',
    version: VERSION.gossip,
  };
  // Tests run in parallel, so each uses its own addresses.
  const net = `127.${1 + (process.pid % 250)}.${Math.floor(Math.random() * 250)}`;
  const first = await serveHost({ ...options, host: `${net}.250`, port: 0 });
  const { port } = first;
  await first.stop(0);
  try {
    await use({
      port,
      records,
      queries,
      async lookup(name) {
        queries.push(name);
        const address = records.get(name);
        if (address === undefined) throw new Error(`queryA ENOTFOUND ${name}`);
        return address;
      },
      async start(more = {}) {
        const address = more.host ?? `${net}.${hosts.size + 1}`;
        hosts.set(address, await serveHost({ ...options, host: address, port, ...more }));
        return address;
      },
      kill: async (address) => hosts.get(address)?.stop(0),
    });
  } finally {
    await Promise.all([...hosts.values()].map((host) => host.stop(0)));
  }
}
