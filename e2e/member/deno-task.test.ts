/** The default file of `deno task serve`, whose working folder is always the checkout. */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../src/base/needs.fixture.ts';
import { childrenOf } from '../../src/hosts/executor/processes.fixture.ts';
import { findFreePorts } from '../../src/server/free-port.fixture.ts';
import { callEntries } from './sites.ts';

const ENTRY = { key: 'mode', value: 'dark' };

/** Returns the flags with which a process could write, itself or through other code. */
function listWriteFlags(pid: number): string[] {
  const args = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  return args.filter((arg) => /^-(?!-(no-prompt|allow-(env|net|sys|read))\b)/.test(arg));
}

needs(
  test,
  'Linux',
  'deno',
)('deno task serve saves to HOSTNAME.state, and may write nothing else', async () => {
  // This import runs Deno.
  const { startEntry } = await import('../node/deno/entries.ts');
  const HOSTNAME = `test-${randomUUID()}`;
  const file = `${HOSTNAME}.state`;
  const listFiles = () => readdirSync('.').filter((name) => name.includes(HOSTNAME));
  const [port] = await findFreePorts(1);
  const variables = {
    HOSTNAME,
    JOIN: `127.0.0.1:${port}`,
    PEER_PORT: `${port}`,
    STATE_FILE: undefined,
  };
  let node = await startEntry('deno task serve', variables);
  try {
    assert.equal(await callEntries(node.url, 'Put', ENTRY), {});
    assert.equal(childrenOf(node.child.pid).flatMap(listWriteFlags), [
      `--allow-write=${file},${file}.${HOSTNAME}.tmp`,
    ]);
    await node.stop();
    assert.equal(listFiles(), [file]);
    node = await startEntry('deno task serve', variables);
    assert.equal(await callEntries(node.url, 'Get', { key: ENTRY.key }), ENTRY);
  } finally {
    await node.stop();
    for (const name of listFiles()) rmSync(name);
  }
});

test.run();
