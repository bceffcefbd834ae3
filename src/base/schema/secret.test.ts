import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readSecret } from './secret.ts';

test('removes what files add around a secret', () => {
  for (const use of ['sent', 'expected', 'signing'])
    for (const text of ['made-up\n', 'made-up\r', '\ufeffmade-up\r\n', '\nmade-up\n  \n'])
      assert.is(readSecret('TOKEN', text, use), 'made-up');
  assert.is(readSecret('TOKEN', ' made-up\t'), 'made-up');
  assert.is(readSecret('TOKEN', undefined), '');
});

test('keeps every character that can work', () => {
  for (const [use, text] of [
    ['sent', '"grüne Tür\t1"'],
    ['expected', 'ключ 🔑'],
    ['signing', ' ключ\n🔑 '],
  ])
    assert.is(readSecret('TOKEN', text, use), text);
});

test('names an unusable secret, and does not quote it', () => {
  for (const [text, expected] of [
    [' \n', /^TOKEN has only spaces/],
    ['MARK\nMARK', /^TOKEN has a line break/],
    ['MARK\x1b[0m', /^TOKEN has .* a control character/],
    ['MARK\u200b', /^TOKEN has a character that HTTP headers cannot carry/],
  ])
    assert.throws(
      () => readSecret('TOKEN', text),
      ({ code, message }) => code === 'input' && expected.test(message) && !/MARK/.test(message),
    );
});

test.run();
