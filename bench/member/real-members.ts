/** node members.ts SEED_PORT FIRST_PORT COUNT: members of Gossip behind mirror.py. cluster.ts describes the commands. */
import { createInterface } from 'node:readline';
import { createNodeService } from '../../src/apps/server-library/service.ts';
import type { Status } from './cluster.ts';

const [seedPort, firstPort, count] = process.argv.slice(2).map(Number);
const arrivals = new Map<string, { members: number; last: number }>();
const started = Date.now();

function noteArrival(key: string): void {
  arrivals.set(key, { members: (arrivals.get(key)?.members ?? 0) + 1, last: Date.now() });
}

const ports = Array.from({ length: count }, (_, index) => firstPort + index);
const nodes = await Promise.all(
  ports.map((port) =>
    createNodeService({
      name: `n${port}`,
      join: [`10.79.0.2:${seedPort}`],
      advertise: `10.79.0.2:${port}`,
      peerHost: '10.79.0.1',
      peerPort: port,
      peerToken: '0123456789abcdef0123456789abcdef',
      onEntry: noteArrival,
      log: () => {},
    }),
  ),
);

// Writes would wait for this, which is no part of their time.
await Promise.all(nodes.map((node) => node.ready()));

function describe(prefix: string): Status {
  const known = Math.min(...nodes.map((node) => node.members().length));
  const status = { started, known, keys: 0, last: 0 };
  for (const [key, { members, last }] of arrivals) {
    if (members < count || !key.startsWith(prefix)) continue;
    status.keys++;
    status.last = Math.max(status.last, last);
  }
  return status;
}

for await (const line of createInterface(process.stdin)) {
  const [command, key, value, member] = line.split(' ');
  if (command === 'status') console.log(JSON.stringify(describe(key)));
  else void nodes[Number(member)].put(key, value);
}
process.exit();
