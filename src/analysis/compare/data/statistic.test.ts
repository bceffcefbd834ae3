import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseStatistic } from './parse-statistic.ts';
import { outcomeBounds } from './statistic.ts';

test('a share lies between 0 and 1', () => {
  assert.equal(outcomeBounds(parseStatistic('delivered')), { min: 0, max: 1 });
});

test('a traffic rate that a protocol declares is not negative', () => {
  const timedKind = { kinds: ['ping', 'ack'], counters: [], views: 'full' };
  const rate = parseStatistic('bytes_per_s_ping', 'outcome', [{ timedKind }]);
  assert.equal(outcomeBounds(rate), { min: 0, max: Infinity });
});

test.run();
