import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { Gossip } from 'gossip/client';
import { createMemoryTransport, createNodeService } from 'gossip/service';

const transport = createMemoryTransport();
const a = await createNodeService({ name: 'a', neighbors: ['b'], value: 7, transport });
const b = await createNodeService({ name: 'b', neighbors: ['a'], value: 3, transport });

// The client calls the handler directly. To serve it instead: Deno.serve(a.fetch).
const fetch: typeof globalThis.fetch = (url, init) => a.fetch(new Request(url, init));
const client = createClient(Gossip, createConnectTransport({ baseUrl: 'http://a', fetch }));

await client.gossip({});
const { valueEntries } = await client.history({});
console.log(valueEntries.map(({ value }) => value)); // [ 7, 3 ]
await Promise.all([a.close(), b.close()]);
