/** The servers of a test, by name. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

/** How long a server may take to start, in milliseconds. */
const HANG_MS = 120_000;

const running = new Map();

/** Starts a server, and resolves when it says that it listens. */
export function startProcess(name, [program, ...args], variables) {
  const child = spawn(program, args, { env: { ...process.env, ...variables }, detached: true });
  running.set(name, child);
  return new Promise((resolve, reject) => {
    let said = '';
    const fail = () => reject(new Error(`${name} did not start: ${said}`));
    setTimeout(fail, HANG_MS).unref();
    child.on('error', reject).on('close', fail);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        said += text;
        if (/listening|Ready on|Gossip is at/i.test(said)) resolve();
      });
    }
  });
}

/** Starts a configuration of examples/edge in workerd, with its state below a folder. `environment` is that of wrangler. */
export function startWorker(
  name,
  { config, port, folder, flags = [] },
  variables,
  environment = {},
) {
  const command = [
    ...`wrangler dev --config examples/edge/${config} --ip 127.0.0.1 --port ${port}`.split(' '),
    `--persist-to=${join(folder, 'workerd')}`,
    '--inspector-port=0',
    ...flags,
    ...Object.entries({ HOSTNAME: name, ...variables }).flatMap((pair) => [
      '--var',
      pair.join(':'),
    ]),
  ];
  return startProcess(name, command, {
    ...environment,
    XDG_CONFIG_HOME: folder,
    // These keep wrangler from calling Cloudflare and from looking for updates.
    WRANGLER_SEND_METRICS: 'false',
    WRANGLER_HIDE_BANNER: 'true',
    CLOUDFLARE_CF_FETCH_ENABLED: 'false',
  });
}

/** Returns the exit code of a server, or the signal that has ended it, or null while it runs. */
export function findExit(name) {
  const { exitCode, signalCode } = running.get(name);
  return exitCode ?? signalCode;
}

/** Signals the process group, because workerd is a child of wrangler. Resolves when the server has ended. */
export async function kill(name, signal = 'SIGKILL') {
  if (findExit(name) !== null) return;
  const child = running.get(name);
  process.kill(-child.pid, signal);
  await once(child, 'close');
}

/** Kills all servers, and removes what wrangler has built. */
export async function killAll() {
  await Promise.all([...running.keys()].map((name) => kill(name)));
  rmSync('examples/edge/.wrangler/tmp', { recursive: true, force: true });
}
