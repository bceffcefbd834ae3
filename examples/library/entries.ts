import { createMemoryTransport, createNodeService } from 'gossip/service';

const shared = { join: ['a'], transport: createMemoryTransport() };
const { promise: arrived, resolve: onEntry } = Promise.withResolvers<string>();
const a = await createNodeService({ name: 'a', ...shared });
const b = await createNodeService({ name: 'b', onEntry, ...shared });

await a.put('color', 'blue');
console.log(b.get(await arrived)); // blue
await Promise.all([a.close(), b.close()]);
