import { createMemoryTransport, createNodeService } from 'gossip/service';

const shared = { period: '100ms', transport: createMemoryTransport() };
const { promise: changed, resolve: onChange } = Promise.withResolvers<number>();
const a = await createNodeService({ name: 'a', neighbors: ['b'], value: 7, onChange, ...shared });
const b = await createNodeService({ name: 'b', neighbors: ['a'], value: 3, ...shared });

await changed;
console.log(a.value(), b.value()); // 3 3
await Promise.all([a.close(), b.close()]);
