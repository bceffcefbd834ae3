/**
 * node real-members.ts SEED_PORT FIRST_PORT COUNT [HOST PERIOD]: members of Gossip, behind mirror.py unless they have a
 * host. cluster.ts describes the commands.
 */
import { createInterface } from 'node:readline';
import { createNodeService } from '../../src/apps/server-library/service.ts';
import type { Status } from './cluster.ts';
import { createTally } from './tally.ts';

const [seedPort, firstPort, count] = process.argv.slice(2, 5).map(Number);
const [host, period] = process.argv.slice(5);
const advertised = host ?? '10.79.0.2';
const tally = createTally(count, Date.now);

const ports = Array.from({ length: count }, (_, index) => firstPort + index);
const nodes = await Promise.all(
  ports.map((port) =>
    createNodeService({
      name: `n${port}`,
      join: [`${advertised}:${seedPort}`],
      advertise: `${advertised}:${port}`,
      peerHost: host ?? '10.79.0.1',
      period,
      peerPort: port,
      peerToken: '0123456789abcdef0123456789abcdef',
      onEntry: tally.onEntry,
      log: () => {},
    }),
  ),
);
for (const node of nodes) void tally.follow(node);

// Writes would wait for this, which is no part of their time. So until then, the group does not count as joined.
let unready: Partial<Status> = { known: 0 };
void Promise.all(nodes.map((node) => node.ready())).then(() => (unready = {}));

for await (const line of createInterface(process.stdin)) {
  const [command, key, value, member] = line.split(' ');
  if (command === 'status') console.log(JSON.stringify({ ...tally.describe(key), ...unready }));
  else void nodes[Number(member)].put(key, value);
}
process.exit();
