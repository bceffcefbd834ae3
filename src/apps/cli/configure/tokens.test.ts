import { exec } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv, promisify } from 'node:util';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { needs } from '../../../base/needs.fixture.ts';
import { readNodeOptions } from '../../../node/environment.ts';
import { withNode } from '../../../node/served-node.fixture.ts';
import { filesBelow, gossip, inFolder } from '../command.fixture.ts';

const PAIR = { 'pair.txt': 'a b\n' };
const NAMED = ['--host-names', 'node-{index}'];
const read = (...path) => readFileSync(join(...path), 'utf8');

function configure(folder, ...flags) {
  return gossip('configure', join(folder, 'pair.txt'), '--period', '1h', '--seed', '1', ...flags);
}

for (const [format, output, tokens, flags] of [
  ['compose', 'nodes.yaml', 'nodes.tokens.env', []],
  ['json', 'nodes.json', 'nodes.tokens.env', NAMED],
  ['env', '.', 'tokens.env', NAMED],
]) {
  test(`${format}: the tokens are only in a private file, which is kept`, () =>
    inFolder(PAIR, async (folder) => {
      const args = ['--format', format, '--output', join(folder, output), ...flags];
      const { stdout, stderr } = await configure(folder, ...args);
      const text = read(folder, tokens);
      if (process.platform !== 'win32')
        assert.is(statSync(join(folder, tokens)).mode & 0o777, 0o600);
      const visible = [
        stdout,
        stderr,
        ...Object.values({ ...filesBelow(folder), [tokens]: '' }),
      ].join();
      for (const token of Object.values(parseEnv(text))) assert.not.match(visible, token);
      assert.match(stdout + stderr, tokens);
      for (const more of [[], ['--algorithm', 'untold', '--force']]) {
        assert.is((await configure(folder, ...args, ...more)).code, 0);
        assert.is(read(folder, tokens), text);
      }
    }));
}

test('printed output only names the tokens, and has the command that sets them', () =>
  inFolder(PAIR, async (folder) => {
    const compose = (await configure(folder)).stdout;
    const { web, 'node-0': node } = parse(compose).services;
    assert.match(node.environment.PEER_TOKEN, /^\$\{PEER_TOKEN:\?/);
    assert.equal(web.environment, { GOSSIP_HOSTS_TOKEN: node.environment.GOSSIP_TOKEN });
    const { stdout, stderr } = await configure(folder, '--format', 'json', '--no-tls', ...NAMED);
    for (const text of [compose, stderr]) assert.match(text, /export GOSSIP_TOKEN=.* PEER_TOKEN=/);
    const { variables } = JSON.parse(stdout).nodes[0];
    assert.throws(() => readNodeOptions(variables), /GOSSIP_TOKEN is missing/);
  }));

test('refuses a file that lacks a token', () =>
  inFolder({ ...PAIR, 'nodes.tokens.env': 'GOSSIP_TOKEN=mine\n' }, async (folder) => {
    const { code, stderr } = await configure(folder, '--output', join(folder, 'nodes.yaml'));
    assert.match(stderr, 'has no PEER_TOKEN');
    assert.is(code, 2);
  }));

needs(test, 'POSIX')('the commands of a Compose file give its node news', () =>
  inFolder(PAIR, async (folder) => {
    await configure(folder, '--output', join(folder, 'my nodes.yaml'));
    const text = read(folder, 'my nodes.yaml');
    const { env_file, environment } = parse(text).services['node-0'];
    const variables = { ...parseEnv(read(folder, env_file)), ...environment };
    await withNode({ ...variables, NEIGHBORS: 'b=127.0.0.1:1' }, {}, async ({ port }) => {
      const script = text
        .match(/(set -a|echo).*/g)
        .join('\n')
        .replace(':50051/', `:${port}/`);
      const { stdout } = await promisify(exec)(script, { cwd: folder });
      assert.match(stdout, /^\{"value":-?\d+\}\n$/);
    });
  }),
);

test.run();
