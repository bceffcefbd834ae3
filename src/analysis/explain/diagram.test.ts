import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { planRun } from '../../simulator/checks/checks.fixture.ts';
import { drawDiagram } from './diagram.ts';
import { explain } from './explanation.ts';

test('the headings show long names in full, and do not overlap', async () => {
  const run = await planRun({});
  const violation = { kind: 'missing', text: 'an item is missing', node: 1, item: 0 };
  for (const prefix of ['', 'consul-server-', 'f'.repeat(63)]) {
    const [explanation] = await explain({ ...run, nameOf: (node) => prefix + node }, [violation]);
    const lines = [...drawDiagram(explanation).matchAll(/<text x="(.+?)".*"middle".*>(.*)</g)];
    const columns = Map.groupBy(lines, ([, x]) => Number(x));
    const headings = [...columns.values()].map((column) => column.map((line) => line[2]).join(''));
    assert.equal(headings, [`node ${prefix}0`, `node ${prefix}1`]);
    const [left, right] = columns.keys();
    for (const [, , text] of lines) assert.ok(7.3 * text.length < right - left, text);
  }
});

test.run();
