import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { shortenName } from './shorten.ts';

test('a long name keeps both ends, and whole characters', () => {
  assert.is(shortenName('gateway-replica-17', 8), 'gat…a-17');
  assert.is(shortenName('𠀀𠀁𠀂𠀃𠀄', 4), '𠀀…𠀃𠀄');
  assert.is(shortenName('a\r\nb', 4), 'a b');
});

test('without room, only the ellipsis is left', () => {
  for (const maxLength of [1, 0, -3]) assert.is(shortenName('gateway', maxLength), '…');
});

test.run();
