import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createLogTail } from './log.ts';

test('keeps the last complete lines that fit', () => {
  const { error } = console;
  const printed: string[] = [];
  console.error = (line: string) => printed.push(line);
  try {
    const { log, text } = createLogTail(200);
    assert.is(text(), '');
    for (let i = 0; i < 9; i++) log('ü'.repeat(9 * i), { i });
    const kept = text().split('\n').slice(0, -1);
    assert.ok(Buffer.byteLength(text()) <= 200);
    assert.ok(kept.length > 0);
    assert.equal(kept, printed.slice(-kept.length));
    log('x'.repeat(300));
    assert.is(text(), '');
  } finally {
    console.error = error;
  }
});

test.run();
