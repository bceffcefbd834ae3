// A node service that keeps its state in Deno KV. Environment variables configure it:
//   deno serve --no-prompt --allow-env --allow-net --allow-sys --host 127.0.0.1 --port 8102 \
//     --location http://127.0.0.1:8102 examples/edge/deno.ts
// A copy also needs kv-storage.ts, and --unstable-kv or "unstable": ["kv"] in its deno.json.
// Nodes with the same --location, or with none, share a database, and can lock each other out of it.
import process from 'node:process';
import { createNodeService, readNodeOptions } from 'gossip/service';
import { openKvStorage } from './kv-storage.ts';

/** How long the last responses may take before the process exits. */
const DRAIN_MS = 1000;

// `deno serve --port` sets the port, so GRPC_PORT is ignored.
const options = readNodeOptions(process.env, undefined, ['GRPC_PORT']);
const node = await createNodeService({
  ...options,
  storage: await openKvStorage(options.name),
  // A node without a period stays ready for the next runner.
  onStop: options.period === undefined ? () => {} : stop,
});

// On these signals, `deno serve` only closes its port, and the node's turns would keep the process alive.
process.on('SIGINT', stop).on('SIGTERM', stop);

async function stop(): Promise<void> {
  try {
    await node.close();
  } catch (error) {
    console.error(`${error}`);
    process.exitCode = 1;
  }
  setTimeout(() => process.exit(), DRAIN_MS);
}

export default { fetch: node.fetch };
