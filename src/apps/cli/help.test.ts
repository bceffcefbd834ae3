import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip } from './command.fixture.ts';
import { COMMANDS } from './main.ts';

test('lists every command under a heading', async () => {
  const { code, stdout } = await gossip('--help');
  assert.is(code, 0);
  const [listed, others] = stdout.split('\nCommands:\n');
  for (const name of Object.keys(COMMANDS)) assert.match(listed, new RegExp(`^ {2}${name} `, 'm'));
  assert.match(others, /^ {2}help .*\n$/);
});

test('names the help of the command after an error', async () => {
  const { code, stderr } = await gossip('results', 'export', '--wrong');
  assert.is(code, 2);
  assert.match(stderr, '(see gossip results export --help)');
});

test.run();
