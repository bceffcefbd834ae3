/** Members in processes of their own, and a `gossip serve` that watches some of them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../../src/apps/cli/command.fixture.ts';
import { connect } from '../../../src/client/index.ts';
import { claimPorts } from '../../../src/server/port-claim.ts';
import { until } from '../../../testing/until.ts';
import { serve } from './served.ts';
import type { Stage } from './stage.ts';

export const TOKEN = 'the-token-for-visitors';

/** Starts the members with these names, of which the first is the seed. `spare` ones are not watched, and start on request. */
export async function startMembers(stage: Stage, names: string[], spare: string[] = []) {
  const all = [...names, ...spare];
  const { ports, release } = await claimPorts(2 * all.length);
  const root = mkdtempSync(join(stage.folder, 'members-'));
  const children = new Map<string, ReturnType<typeof spawn>>();
  const addressOf = (name: string) => `127.0.0.1:${ports[2 * all.indexOf(name)]}`;
  const folderOf = (name: string) => join(root, name);

  async function start(name: string): Promise<void> {
    const index = all.indexOf(name);
    mkdirSync(folderOf(name), { recursive: true });
    const env = {
      PATH: process.env.PATH,
      HOSTNAME: name,
      GRPC_PORT: `${ports[2 * index]}`,
      PEER_PORT: `${ports[2 * index + 1]}`,
      JOIN: `127.0.0.1:${ports[1]}`,
      GOSSIP_PERIOD: '500ms',
      STATE_FILE: join(folderOf(name), 'state'),
      ZONE: index % 2 ? 'eu-west' : 'us-east',
      TAGS: `role=<i>${name}</i>`,
    };
    children.set(
      name,
      spawn(...commandLine('node', '--host', '127.0.0.1'), { env, stdio: 'ignore' }),
    );
    const isReady = () =>
      fetch(`http://${addressOf(name)}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      );
    await until(`${name} is ready`, isReady);
  }

  async function end(name: string, signal: NodeJS.Signals): Promise<void> {
    const child = children.get(name)!;
    children.delete(name);
    child.kill(signal);
    if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  }

  const killAll = () => Promise.all([...children.keys()].map((name) => end(name, 'SIGKILL')));
  await Promise.all(names.map(start)).catch(async (error) => {
    await killAll();
    throw error;
  });
  const flags = ['--results', stage.results, '--hosts', names.map(addressOf).join(), '--allow-put'];
  const served = await serve(flags, { env: { GOSSIP_TOKEN: TOKEN } });
  return {
    url: served.url,
    start,
    end,
    folderOf,
    connectTo: (name: string) => connect(`http://${addressOf(name)}`),
    async stop() {
      await Promise.all([served.stop(), killAll()]);
      release();
    },
  };
}
