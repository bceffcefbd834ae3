import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { faultSpec } from './fault-spec.ts';

const parseCrash = (fields: object) => faultSpec.safeParse({ crash: { count: 1, ...fields } });

test('a fault begins at a round from 1, or at a time, which is normalized', () => {
  assert.is(parseCrash({ at: 1 }).data?.crash?.at, 1);
  assert.is(parseCrash({ at: '2000ms' }).data?.crash?.at, '2s');
  assert.not(parseCrash({ at: 0 }).success);
  assert.not(parseCrash({ at: 'soon' }).success);
});

test('a crash rate is above 0 and below 1', () => {
  assert.not(parseCrash({ rate: 0 }).success);
  assert.ok(parseCrash({ rate: 0.999 }).success);
  assert.not(parseCrash({ rate: 1 }).success);
});

test.run();
