/** `gossip serve`, started like a user does, on Node or on Deno. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';

export interface Served {
  /** URL with a trailing slash. */
  readonly url: string;
  readonly port: number;
  readonly pid: number;
  /** Stops the server with Ctrl-C, and returns its exit code. */
  stop(): Promise<number | null>;
}

/** Options for the start, besides its flags. */
export interface ServedOptions {
  /** Port; 0: a free one. */
  readonly port?: number;
  readonly on?: 'node' | 'deno';
  /** The folder of the checkout that serves; default: this one. */
  readonly checkout?: string;
  readonly env?: Readonly<Record<string, string>>;
}

const PROGRAM = 'bin/gossip.js';
/** Time limit for the start in milliseconds, which includes building the page. */
const STARTED = 120_000;
/** Time limit for the stop in milliseconds. */
const STOPPED = 60_000;

/** Starts `gossip serve` with these flags, and resolves when it prints its address. */
export async function serve(
  flags: readonly string[],
  options: ServedOptions = {},
): Promise<Served> {
  const { port = 0, on = 'node', env = {}, checkout } = options;
  const [command, ...before] =
    on === 'node' ? [process.execPath, PROGRAM] : ['deno', 'run', '-A', PROGRAM];
  const args = [...before, 'serve', '--port', `${port}`, ...flags];
  const child = spawn(command, args, {
    cwd: checkout,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  child.once('exit', () => process.off('exit', kill));
  const url = await readAddress(child);
  return {
    url,
    port: Number(new URL(url).port),
    pid: child.pid!,
    async stop() {
      if (child.exitCode !== null) return child.exitCode;
      const ended = once(child, 'exit', { signal: AbortSignal.timeout(STOPPED) });
      child.kill('SIGINT');
      const [code] = await ended.catch(() => {
        kill();
        throw new Error('gossip serve does not stop after Ctrl-C');
      });
      return code;
    },
  };
}

function readAddress(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = '';
    const late = setTimeout(() => reject(new Error(`gossip serve is not up: ${said}`)), STARTED);
    const onData = (data: Buffer) => {
      said += data;
      const [, url] = /^Gossip is at (http:\S+)$/m.exec(said) ?? [];
      if (url === undefined) return;
      clearTimeout(late);
      resolve(url);
    };
    child.stdout!.on('data', onData);
    child.stderr!.on('data', onData);
    child.once('exit', (code) => {
      clearTimeout(late);
      reject(new Error(`gossip serve left with ${code}: ${said}`));
    });
  });
}
