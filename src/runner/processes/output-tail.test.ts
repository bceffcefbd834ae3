import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createOutputTail } from './output-tail.ts';

const TAILS = {
  'one\ntwo\n': 'one\ntwo\n',
  'first\nsecond\nthird\ncafé\n': 'second\nthird\ncafé\n',
  [`first\n{${'x'.repeat(100)}}\nlast`]: `{${'x'.repeat(14)}…\nlast`,
};

test('keeps the last lines from their beginning, however the output is divided', () => {
  for (const [output, expected] of Object.entries(TAILS)) {
    const bytes = Buffer.from(output);
    for (const size of [1, 7, bytes.length]) {
      const tail = createOutputTail(15);
      for (let start = 0; start < bytes.length; start += size)
        tail.write(bytes.subarray(start, start + size));
      assert.is(tail.text(), expected);
    }
  }
});

test.run();
