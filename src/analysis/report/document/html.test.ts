import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createTable } from '../../answer/answer.ts';
import { textCell } from '../../answer/format.ts';
import { renderHtmlTable } from './html.ts';

for (const type of ['name', 'text']) {
  test(`a ${type} column with some numbers sorts by them`, () => {
    const cell = (value) => textCell(`${value}`, [], value);
    const column = { id: 'upload', label: 'upload', type, priority: 1, cell };
    const { html } = renderHtmlTable(createTable('', [column], [20, 100, 'unlimited']));
    assert.match(html, '<td class="number" data-value="100">');
  });
}

test.run();
