/**
 * Kills a node at random moments during writes, and checks that its STATE_FILE opens with each acknowledged write.
 *   node e2e/member/killed-while-saving.ts [KILLS]
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { deriveKey, sequence } from '../../src/base/random/index.ts';
import { startNode } from '../../src/node/served-node.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

const KILLS = Number(process.argv[2] ?? 200);
/** Each has its own keys, and one open call. */
const WRITERS = 4;
const KEYS = 5;
const random = sequence(deriveKey([1]));

async function call(port: number, method: string, message: object) {
  const response = await fetch(`http://127.0.0.1:${port}/gossip.v1.EntryService/${method}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(message),
  });
  return { isOk: response.ok, body: await response.json() };
}

/** A value begins with the number of its write. Large ones make the node rewrite its file often. */
function drawValue(write: number): string {
  return `${write} `.padEnd(random() < 0.5 ? 20 : 30_000 * random(), 'é');
}

async function killRepeatedly(kills: number): Promise<string[]> {
  const STATE_FILE = join(temporaryFolder(), 'a.state');
  const [port] = await findFreePorts(1);
  const place = { HOSTNAME: 'a', JOIN: `127.0.0.1:${port}`, GRPC_PORT: '0', PEER_PORT: `${port}` };
  /** What each key may hold: its acknowledged value, or that of the call that was open. */
  const allowed = new Map<string, (string | undefined)[]>();
  const problems: string[] = [];
  const counts = { sent: 0, acknowledged: 0, rewrites: 0 };

  async function writeUntilKilled(port: number, writer: number, onAnswer: () => void) {
    while (true) {
      const key = `${writer}/${Math.floor(random() * KEYS)}`;
      const value = random() < 0.1 ? undefined : drawValue(++counts.sent);
      allowed.set(key, [...(allowed.get(key) ?? [undefined]), value]);
      const method = value === undefined ? 'Delete' : 'Put';
      const answer = await call(port, method, { key, value }).catch(() => null);
      onAnswer();
      if (answer === null) return;
      if (!answer.isOk) return void problems.push(`${method} failed: ${answer.body.message}`);
      allowed.set(key, [value]);
      counts.acknowledged++;
    }
  }

  for (let start = 0; start <= kills && problems.length === 0; start++) {
    const { child, listening, ended } = startNode({ ...place, GOSSIP_PERIOD: '1s', STATE_FILE });
    const started = await Promise.race([listening, ended]);
    if ('said' in started) return [`start ${start} failed: ${started.said}`];
    for (const [key, values] of allowed) {
      const { value } = (await call(started.port, 'Get', { key })).body;
      if (!values.includes(value)) problems.push(`start ${start} lacks the last write of ${key}`);
      allowed.set(key, [value]);
    }
    const { promise: answered, resolve } = Promise.withResolvers<void>();
    const writers = Array.from({ length: WRITERS }, (_, writer) =>
      writeUntilKilled(started.port, writer, resolve),
    );
    await answered;
    await sleep(100 * random());
    child.kill('SIGKILL');
    await Promise.all([ended, ...writers]);
    if (existsSync(`${STATE_FILE}.a.tmp`)) counts.rewrites++;
  }
  console.log(`${counts.acknowledged} acknowledged writes; ${counts.rewrites} kills hit a rewrite`);
  return problems;
}

await check(`${KILLS} kills lose no acknowledged write`, () => killRepeatedly(KILLS));
process.exitCode = exitCode();
