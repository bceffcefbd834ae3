/**
 * The floor for a round on node services: bare HTTP/2 and TCP, with a client and a server process. As there, each node
 * has a stream and a connection of its own, and a message on its stream causes an exchange over TCP.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import http2 from 'node:http2';
import net, { type AddressInfo } from 'node:net';
import { readCpuTime } from '../../testing/process-figures.ts';

/** As many turns overlap as a runner allows. */
const OVERLAP = 32;
const WARM_UP_ROUNDS = 10;
const ROUNDS = 40;
/** About the size of a step and of an exchange. */
const MESSAGE = Buffer.alloc(16);

/** Returns the CPU time of both processes for a round of this many exchanges, in milliseconds. */
export async function measureEcho(nodes: number): Promise<number> {
  const server = spawn(process.execPath, [import.meta.filename!]);
  const sessions: http2.ClientHttp2Session[] = [];
  try {
    const [port] = await once(server.stdout, 'data');
    const streams: http2.ClientHttp2Stream[] = [];
    for (let node = 0; node < nodes; node++) {
      sessions.push(http2.connect(`http://127.0.0.1:${Number(port)}`));
      streams.push(sessions[node].request({ ':method': 'POST' }));
      await once(streams[node], 'response');
    }
    await runRounds(streams, WARM_UP_ROUNDS);
    const readTotal = (): number => readCpuTime(process.pid) + readCpuTime(server.pid!);
    const before = readTotal();
    await runRounds(streams, ROUNDS);
    return (readTotal() - before) / ROUNDS;
  } finally {
    for (const session of sessions) session.destroy();
    server.kill();
  }
}

async function runRounds(streams: readonly http2.ClientHttp2Stream[], rounds: number) {
  for (let round = 0; round < rounds; round++) {
    const waiting = streams.values();
    const takeTurns = async (): Promise<void> => {
      for (const stream of waiting) {
        stream.write(MESSAGE);
        await new Promise((resolve) => stream.once('data', resolve));
      }
    };
    await Promise.all(Array.from({ length: OVERLAP }, takeTurns));
  }
}

async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

async function serve(): Promise<void> {
  const echo = (socket: net.Socket): unknown => socket.on('data', (bytes) => socket.write(bytes));
  const port = await listen(net.createServer({ noDelay: true }, echo));
  const server = http2.createServer().on('stream', (stream: http2.ServerHttp2Stream) => {
    const socket = net.connect({ port, host: '127.0.0.1', noDelay: true }, () => stream.respond());
    stream.on('data', (bytes) => socket.write(bytes));
    socket.on('data', (bytes) => stream.write(bytes));
  });
  console.log(await listen(server));
}

if (process.argv[1] === import.meta.filename) await serve();
