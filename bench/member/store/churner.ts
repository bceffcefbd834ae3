/** An embedded member with a state file, which answers each line with its state. Arguments: name, port, seed's port, folder. */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate } from 'node:timers/promises';
import { createNodeService } from '../../../src/apps/server-library/service.ts';
import { collectGarbage } from '../../../src/base/runtime/memory.ts';

const BATCH = 100;

export interface State {
  readonly keys: string[];
  readonly heap: number;
  readonly cpuMs: number;
}

const [name, port, seed, folder] = process.argv.slice(2);
const node = await createNodeService({
  name,
  join: [`127.0.0.1:${seed}`],
  peerPort: Number(port),
  stateFile: join(folder, `${name}.state`),
  log() {},
});
await node.ready();

/** Puts the keys from one number to before another, and deletes each again once so many others have followed. */
async function churn(begin: number, end: number, alive: number): Promise<void> {
  for (let first = begin; first < end; first += BATCH) {
    const numbers = Array.from({ length: BATCH }, (_, index) => first + index);
    await node.write({
      puts: numbers.map((number) => ({ key: `job/${number}`, value: 'running' })),
      deletes: numbers
        .filter((number) => number >= alive)
        .map((number) => ({ key: `job/${number - alive}` })),
    });
    await setImmediate();
  }
}

for await (const line of createInterface(process.stdin)) {
  const [command, ...numbers] = line.split(' ');
  if (command === 'churn') await churn(...(numbers.map(Number) as [number, number, number]));
  if (command === 'weigh') collectGarbage();
  const { user, system } = process.cpuUsage();
  const keys = [...node.entries().keys()];
  const state: State = {
    keys,
    heap: process.memoryUsage().heapUsed,
    cpuMs: (user + system) / 1000,
  };
  console.log(JSON.stringify(state));
}
