import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { formatCount } from './index.ts';

test('uses the singular only for 1, and separates thousands', () => {
  assert.is(formatCount(0, 'host'), '0 hosts');
  assert.is(formatCount(1, 'host'), '1 host');
  assert.is(formatCount(1200, 'host'), '1,200 hosts');
  assert.is(formatCount(2, 'community', 'communities'), '2 communities');
});

test.run();
