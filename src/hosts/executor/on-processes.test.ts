import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { needs } from '../../base/needs.fixture.ts';
import { checkOpenFileLimit } from './on-processes.ts';

needs(test, 'Linux')(
  'refuses more processes than the limit of open files allows, and names the fix',
  () => {
    checkOpenFileLimit(1);
    try {
      checkOpenFileLimit(1e9);
      assert.unreachable();
    } catch (error) {
      assert.instance(error, GossipError);
      assert.is((error as GossipError).code, 'input');
      assert.match(
        (error as Error).message,
        /^starting 1000000000 processes needs about 4\d{9} open files/,
      );
      assert.match((error as Error).message, /\(ulimit -n 4\d{9}\), or .* "processes"$/);
    }
  },
);

test.run();
