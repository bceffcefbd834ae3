/** The programs that serve a node service, started as the docs say. Needs Deno on the PATH. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../../src/server/free-port.fixture.ts';

/** The `deno` on the PATH may be a wrapper, which would not pass signals on. */
export const DENO = execFileSync('deno', ['eval', 'console.log(Deno.execPath())'], {
  encoding: 'utf8',
}).trim();
/** How long a node may live, in milliseconds. */
const HANG_MS = 600_000;

const COMMANDS = {
  'gossip node': () => [process.execPath, 'bin/gossip.js', 'node'],
  'deno task serve': () => [DENO, 'task', '--quiet', 'serve'],
  'deno serve': (port: string) => [
    DENO,
    ...`serve --allow-env --allow-net --host 127.0.0.1 --port ${port}`.split(' '),
    'bin/deno-serve.ts',
  ],
};

export type Entry = keyof typeof COMMANDS;
export const ENTRIES = Object.keys(COMMANDS) as Entry[];

type Variables = Record<string, string | undefined>;

/** Starts a node, as `startServer` does. */
export const startEntry = (entry: Entry, variables: Variables) =>
  startServer(COMMANDS[entry], variables);

/** Starts a server, by default on free ports. Resolves when it says that it listens, or has ended. */
export async function startServer(command: (port: string) => string[], variables: Variables) {
  const ports = { GRPC_PORT: `${await freePort()}`, PEER_PORT: `${await freePort()}` };
  const env = { ...process.env, NO_COLOR: '1', ...ports, ...variables };
  const [program, ...args] = command(env.GRPC_PORT);
  const child = spawn(program, args, { env, timeout: HANG_MS });
  let said = '';
  child.stdout.on('data', (chunk) => (said += chunk));
  child.stderr.on('data', (chunk) => (said += chunk));
  const ended = once(child, 'close').then(([code]) => ({ code, said }));
  while (!/listening|http:\/\//i.test(said) && (child.exitCode ?? child.signalCode) === null)
    await sleep(20);
  return {
    child,
    ended,
    port: Number(env.GRPC_PORT),
    peerPort: Number(env.PEER_PORT),
    url: `http://127.0.0.1:${env.GRPC_PORT}`,
    /** Resolves when the node has ended. */
    stop() {
      child.kill();
      return ended;
    },
  };
}
