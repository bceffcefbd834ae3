import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { FAMILIES } from '../../../graph/generators/index.ts';
import { parameterFlags, promptForMissing } from './parameters.ts';

const flags = parameterFlags(FAMILIES['random-regular']);

test('asks for missing required parameters', async () => {
  const input = new PassThrough();
  const output = new PassThrough();
  input.end('4\n');
  const given = await promptForMissing(flags, { nodeCount: '10' }, { input, output });
  output.end();
  assert.equal(given, { nodeCount: '10', degree: '4' });
  assert.is(await text(output), 'degree (number of neighbors of each node): ');
});

test('names the missing flag if there is nobody to ask', async () => {
  try {
    await promptForMissing(flags, {}, null);
    assert.unreachable();
  } catch (error) {
    assert.match((error as Error).message, /"nodeCount" is missing: number of nodes/);
  }
});

test.run();
