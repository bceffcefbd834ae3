import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { ACCOUNTS } from './unused-input.ts';

test('each property of a graph has a notice, or a reason why it needs none', () => {
  const source = readFileSync(new URL('../../graph/source.ts', import.meta.url), 'utf8');
  const [body] = /^export interface GraphSource\b.*?^\}/ms.exec(source);
  const properties = body.match(/(?<=^ {2}(readonly )?)\w+(?=\??:)/gm);
  assert.equal(Object.keys(ACCOUNTS).sort(), properties.sort());
});

test.run();
