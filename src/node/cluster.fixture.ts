import { withReadyState } from '../member/saved/ready-state.fixture.ts';
import { timedTest } from '../server/within.fixture.ts';
import { createMemoryTransport } from '../transport/memory.ts';
import { createNodePlatform } from './node-platform.ts';
import type { EmbeddedNode, NodeServiceOptions } from './options.ts';
import { type ServedNode, serveNode } from './serve-node.ts';
import { createService } from './service.ts';

export const PEER_TOKEN = 'fedcba9876543210fedc';
export const LARGEST = 'x'.repeat(64 * 1024);

/** Unless it `isNew`, a node without a state starts as one that was ready before. */
type Options = Partial<NodeServiceOptions> & { isNew?: boolean };

const prepare = ({ isNew, ...options }) => (isNew ? options : withReadyState(options));

/** For tests: starts nodes that take no turns of their own. By default, a and b are each other's neighbors. */
export interface Cluster {
  /** The default transport is one in memory. */
  embed(name: string, options?: Options): Promise<EmbeddedNode>;
  /** The default transport is TCP, with a neighbor that is down. */
  serve(name: string, options?: Options, host?: string): Promise<ServedNode>;
  /** Returns what a node has logged. */
  logOf(name: string): string;
}

/** For tests: registers a test whose servers are stopped afterward. */
export function testCluster(title: string, body: (cluster: Cluster) => Promise<void>): void {
  const transport = createMemoryTransport();
  const lines: [name: string, text: string][] = [];
  const stops: (() => Promise<void>)[] = [];
  const defaults = (name: string) => ({
    name,
    value: 50,
    peerToken: PEER_TOKEN,
    log: (message: string, fields = {}) =>
      void lines.push([name, `${message}: ${Object.values(fields).join(', ')}`]),
  });
  const cluster: Cluster = {
    async embed(name, options) {
      const neighbors = options?.join ? undefined : [name === 'a' ? 'b' : 'a'];
      const all = { ...defaults(name), period: 'manual', neighbors, transport, ...options };
      const node = await createService(await prepare(all), createNodePlatform());
      // Any other holds no socket or timer, and could wait 5 s for a neighbor that is down.
      if (node.peerPort !== undefined) stops.push(node.close);
      return node;
    },
    async serve(name, options, host = '127.0.0.1') {
      const neighbors = [`${name === 'a' ? 'b' : 'a'}=127.0.0.1:1`];
      const all = { ...defaults(name), period: '1h', neighbors, port: 0, peerPort: 0, ...options };
      const node = await serveNode(await prepare(all), host);
      stops.push(() => node.stop(0));
      return node;
    },
    logOf: (name) => lines.flatMap(([node, text]) => (node === name ? text : [])).join('\n'),
  };
  timedTest(title, () => body(cluster).finally(() => Promise.all(stops.map((stop) => stop()))));
}

/** For tests: calls a method as curl would, such as `v1.EntryService/Get`, and returns the JSON of the response. */
export async function callJson(
  node: EmbeddedNode | ServedNode,
  method: string,
  message: object = {},
  headers: Record<string, string> = {},
) {
  const request = new Request(
    `http://127.0.0.1:${'port' in node ? node.port : 1}/gossip.${method}`,
    {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(message),
    },
  );
  return (await ('fetch' in node ? node.fetch(request) : fetch(request))).json();
}

export function errorOf(call: Promise<unknown>): Promise<Error & { code?: unknown }> {
  return call.then(
    () => Promise.reject(new Error('the call has succeeded')),
    (error) => error,
  );
}

/** For tests: a storage that keeps each text that it was given. */
export function createStorage(...texts: string[]) {
  return { texts, load: () => texts.at(-1), save: (text: string): unknown => texts.push(text) };
}

/** For tests: a storage that appends. */
export function createJournal() {
  let text: string | undefined;
  return { load: () => text, save: (all) => (text = all), append: (line) => (text += line) };
}
