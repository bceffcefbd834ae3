// deno run -A e2e/node/deno/client.ts NAME ADDRESS: the client of `checkClient` in connections.ts. Each has its own process,
// because the workaround of one would also protect the other.
import { createInterface } from 'node:readline';
import { HostService } from '../../../src/base/gen/gossip/v1/host_pb.ts';
import { createInspector } from '../../../src/hosts/client/inspector.ts';
import { createCaller } from '../../../src/server/caller.ts';

const [name, address] = process.argv.slice(2);

const CLIENTS = {
  createCaller() {
    const caller = createCaller(address, { peerDescription: 'the server', deadline: 600_000 });
    return {
      describe: () => caller.unary(HostService.method.describe)({}),
      inspect: () => caller.unary(HostService.method.inspect)({}),
    };
  },
  createInspector: () => createInspector(address, { token: '' }),
};

let client = null;
for await (const line of createInterface(process.stdin)) {
  if (line === 'connect') {
    client = CLIENTS[name]();
    console.log(`${(await client.describe()).peerPort}`);
  } else {
    // The connection ends during this call. Deno can lose its answer even after GOAWAY, also without the workaround.
    await client.inspect().catch(() => {});
    console.log('settled');
  }
}
