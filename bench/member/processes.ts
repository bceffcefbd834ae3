/** Times how soon processes of `gossip node` on loopback know that one of them was killed, or frozen. */
import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-node';
import { MemberService } from '../../src/base/gen/gossip/v1/members_pb.ts';
import { startNode } from '../../src/node/served-node.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { until } from '../../testing/until.ts';

export const PROCESSES = 8;
/** A member opens its connections in its first turns. */
const SETTLING_MS = 3000;

/** Returns the milliseconds until the last of the others has logged the failure, for each process in turn. */
export async function timeSignals(): Promise<Record<'SIGKILL' | 'SIGSTOP', number[]>> {
  const ports = await findFreePorts(2 * PROCESSES);
  const indexes = Array.from({ length: PROCESSES }, (_, index) => index);
  let failures: { partner: string; at: number }[] = [];

  function start(index: number): ChildProcess {
    const { child } = startNode({
      HOSTNAME: `n${index}`,
      JOIN: `127.0.0.1:${ports[0]}`,
      PEER_PORT: `${ports[index]}`,
      GRPC_PORT: `${ports[PROCESSES + index]}`,
      PEER_TOKEN: '0123456789abcdef0123456789abcdef',
      STATE_FILE: 'none',
    });
    createInterface(child.stderr).on('line', (line) => {
      if (line.includes('a member has failed'))
        failures.push({ partner: JSON.parse(line).partner, at: performance.now() });
    });
    return child;
  }

  async function seesAll(index: number): Promise<boolean> {
    const baseUrl = `http://127.0.0.1:${ports[PROCESSES + index]}`;
    const client = createClient(
      MemberService,
      createConnectTransport({ baseUrl, httpVersion: '1.1' }),
    );
    const { members } = await client.list({}).catch(() => ({ members: [] }));
    return members.filter(({ status }) => status === 'alive').length === PROCESSES;
  }

  async function time(index: number, signal: NodeJS.Signals): Promise<number> {
    await until(
      'all are alive',
      async () => !(await Promise.all(indexes.map(seesAll))).includes(false),
    );
    await sleep(SETTLING_MS + randomInt(1000));
    const ended = once(children[index], 'close');
    const begin = performance.now();
    failures = [];
    children[index].kill(signal);
    await until('all know of the failure', () => failures.length >= PROCESSES - 1);
    const wrong = failures.find(({ partner }) => partner !== `n${index}`);
    if (wrong)
      throw new Error(`${wrong.partner} was taken for failed, but n${index} got ${signal}`);
    const duration = failures.at(-1)!.at - begin;
    children[index].kill('SIGKILL');
    await ended;
    children[index] = start(index);
    return duration;
  }

  function close(): void {
    process.off('exit', close);
    for (const child of children) child.kill('SIGKILL');
  }

  const children = indexes.map(start);
  process.once('exit', close);
  const times = { SIGKILL: [] as number[], SIGSTOP: [] as number[] };
  try {
    for (const signal of ['SIGKILL', 'SIGSTOP'] as const)
      for (const index of indexes) times[signal].push(await time(index, signal));
    return times;
  } finally {
    close();
  }
}
