import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createFairQueue } from './one-port.ts';

/** Waits until `isOver` returns true. */
async function settle(isOver: () => boolean): Promise<void> {
  while (!isOver()) await new Promise((resolve) => setImmediate(resolve));
}

test('an address with few tasks goes before one with many, and none is skipped twice', async () => {
  const enqueue = createFairQueue();
  const done: string[] = [];
  const add = (name: string) => enqueue(name[0], () => done.push(name));
  for (const name of ['a1', 'a2', 'a3', 'b1', 'b2', 'c1']) add(name);
  await settle(() => done.length === 6);
  assert.equal(done, ['c1', 'b2', 'b1', 'a3', 'a2', 'a1']);
  // New addresses that arrive one by one do not block others forever.
  done.length = 0;
  const more = (count: number) => {
    enqueue(`new ${count}`, () => {
      done.push('new');
      if (count < 100) more(count + 1);
    });
  };
  more(0);
  more(50);
  add('d1');
  await settle(() => done.includes('d1'));
  assert.ok(done.length <= 3, String(done));
});

test('handles other events between two tasks', async () => {
  const enqueue = createFairQueue();
  let done = 0;
  for (let count = 0; count < 5; count++) enqueue(`${count}`, () => done++);
  for (let turn = 1; turn <= 5; turn++) {
    await new Promise((resolve) => setImmediate(resolve));
    assert.ok(done <= turn, `${done} after ${turn}`);
  }
});

test.run();
