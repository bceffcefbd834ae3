import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { unlinkMissing } from './manual.ts';

const ship = (page) => unlinkMissing(page, 'manual/a/page.md', (path) => path === 'manual/b.md');

test('keeps links that resolve, and code', () => {
  const page = '[b](../b.md#x), [top](#top), [web](https://example.org)\n```ts\nlist[0](x)\n```\n';
  assert.is(ship(page), page);
});

test('says where the target of any other link or image is', () => {
  for (const [page, shipped] of [
    ['[the\ntable](../../src/t.ts#L1)', 'the\ntable (`src/t.ts` in the repository)'],
    ['[`model/t.ts`](../../src/model/t.ts)', '`src/model/t.ts` in the repository'],
    ['![A run](../run.gif)', '*A run* (`manual/run.gif` in the repository)'],
    ['<img src="run.gif" alt="A run" width="9">', '*A run* (`manual/a/run.gif` in the repository)'],
  ])
    assert.is(ship(page), shipped);
});

test.run();
