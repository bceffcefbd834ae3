// A node service that keeps its state in Deno's localStorage. Environment variables configure it:
//   deno serve --no-prompt --allow-env --allow-net --allow-sys --host 127.0.0.1 --port 8102 \
//     --location http://127.0.0.1:8102 examples/edge/deno.ts
// Nodes with the same --location, or with none, share a database, and can lock each other out of it.
import process from 'node:process';
import { createNodeService, readNodeOptions } from 'gossip/service';

// `deno serve --port` sets the port, so GRPC_PORT is ignored.
const options = readNodeOptions(process.env, undefined, ['GRPC_PORT']);
const node = await createNodeService({
  ...options,
  storage: {
    load: () => localStorage.getItem(options.name),
    save: (state) => localStorage.setItem(options.name, state),
  },
  // `deno serve` owns the process, so the node stays ready for the next runner.
  onStop() {},
});

export default { fetch: node.fetch };
