// node bench/hosts/live/bare.ts plain|joined RATE: the work of load.ts with node:net alone. The process sends frames to itself
// over one TCP connection, and prints a Probe. A frame has its length, its sender and its receiver, and zeros. `plain`
// calls write for each frame, and `joined` once for all frames of a turn of the event loop.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { BYTES, batchOf, DURATION, NODES, type Probe, WAIT, WARM_UP } from './load.ts';

const isJoined = process.argv[2] === 'joined';
const batch = batchOf(Number(process.argv[3]));
const JOINED_BYTES = 2 ** 20;
/** Beyond this many waiting bytes, frames are dropped, so that a rate that is too high fails without filling memory. */
const MAX_QUEUED = 2 ** 28;

const received = new Float64Array(NODES);
let sent = 0;
let lateness: number[] = [];

const server = createServer((incoming) => {
  let rest: Buffer = Buffer.alloc(0);
  incoming.on('data', (chunk: Buffer) => {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    let at = 0;
    while (at + 4 <= bytes.length) {
      const end = at + 4 + bytes.readUInt32LE(at);
      if (end > bytes.length) break;
      received[bytes.readUInt32LE(at + 8)]++;
      at = end;
    }
    rest = bytes.subarray(at);
  });
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address() as AddressInfo;
const socket = connect({ port, host: '127.0.0.1', noDelay: true });
await once(socket, 'connect');

/** The frames from `written` to `filled` wait for their write. */
let frames = Buffer.alloc(JOINED_BYTES);
let written = 0;
let filled = 0;

function flush(): void {
  if (written < filled) socket.write(frames.subarray(written, filled));
  written = filled;
}

function send(from: number, to: number): void {
  if (filled + BYTES > frames.length) {
    flush();
    frames = Buffer.alloc(JOINED_BYTES);
    written = filled = 0;
  }
  if (isJoined && written === filled) setImmediate(flush);
  frames.writeUInt32LE(BYTES - 4, filled);
  frames.writeUInt32LE(from, filled + 4);
  frames.writeUInt32LE(to, filled + 8);
  filled += BYTES;
  if (!isJoined) flush();
}

function setTimer(node: number, delay: number): void {
  setTimeout(onTimer, delay, node, performance.now() + delay);
}

function onTimer(node: number, due: number): void {
  lateness.push(performance.now() - due);
  setTimer(node, WAIT);
  const count = Math.floor(batch + Math.random());
  sent += count;
  if (socket.writableLength > MAX_QUEUED) return;
  for (let index = 0; index < count; index++) send(node, index % NODES);
}

for (let node = 0; node < NODES; node++) setTimer(node, WAIT * Math.random());
await sleep(WARM_UP);
[sent, lateness] = [0, []];
received.fill(0);
const begin = performance.now();
const before = process.cpuUsage();
await sleep(DURATION);
const passed = performance.now() - begin;
const { user, system } = process.cpuUsage(before);
const probe: Probe = {
  // The sleep may have ended late.
  sent: (sent * DURATION) / passed,
  received: (received.reduce((sum, count) => sum + count) * DURATION) / passed,
  p99: Float64Array.from(lateness).sort()[Math.ceil(0.99 * lateness.length) - 1],
  load: (user + system) / 1000 / passed,
};
console.log(JSON.stringify(probe));
process.exit();
