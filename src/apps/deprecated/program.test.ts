import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { CALLS, resultOf } from './program.fixture.ts';

/** The results of CALLS on the code of commit ffea970. Never write them with later code. */
const RELEASED: Readonly<Record<string, unknown>> = JSON.parse(
  readFileSync(new URL('ffea970.json', import.meta.url), 'utf8'),
);

for (const [name, expected] of Object.entries(RELEASED)) {
  test(`${name}, as in ffea970`, async () => assert.equal(await resultOf(CALLS[name]), expected));
}

test('every call has a released result', () =>
  assert.equal(Object.keys(CALLS), Object.keys(RELEASED)));

test.run();
