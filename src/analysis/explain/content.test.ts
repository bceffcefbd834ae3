import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeContent } from './content.ts';

test("a program's message shows its body without the ids, which name no item", () => {
  const line = JSON.stringify({ src: 'n7', body: { type: 'forward', msg_id: 7, message: 3 } });
  const { content, namesItem } = describeContent('forward', { line }, 7);
  assert.equal([content, namesItem], ['forward {message:3}', false]);
});

test('only a whole number names an item', () => {
  const namesItem = (message) => describeContent('data', message, 7).namesItem;
  assert.equal([7, [6, 7], { 7: true }].map(namesItem), [true, true, true]);
  assert.equal([17, 71, 0.7, 7.5, -7, 'n7'].filter(namesItem), []);
});

test.run();
