import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createSha256 } from './sha256.ts';

test('gives the bytes of node:crypto, for bytes and texts in any pieces', () => {
  // Any code units, halves of surrogate pairs too.
  const text = fc.array(fc.nat(0xffff)).map((units) => String.fromCharCode(...units));
  const piece = fc.oneof(fc.uint8Array({ maxLength: 200 }), text);
  fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const expected = createHash('sha256');
      const found = createSha256();
      for (const one of pieces) for (const hash of [expected, found]) hash.update(one);
      const bytes = new Uint8Array(expected.digest());
      assert.equal(found.digest(), bytes);
    }),
    { seed: 1 },
  );
});

test.run();
