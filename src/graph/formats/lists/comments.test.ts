import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read as readFile } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const read = (content: string, name = 'g.csv') => readFile(content, name);
const refused = (content: string, name?: string) => messageOf(read(content, name));

test('counts comments among and after edges', async () => {
  const files: [string, string][] = [
    ['1 2\n# 5 6\n2 3 # met 2019\n% 7 8\n', 'g.txt'],
    ['ann,bob # met 2019\n# cid,dan\nbob,cid\n% x\n', 'g.csv'],
    ['1,2\n#3,4\n2,3 #met\n2,7 # x, y\n', 'g.csv'],
  ];
  for (const [content, name] of files) {
    const { graph, warnings } = await read(content, name);
    assert.is(graph.edgeCount, name === 'g.txt' || content.startsWith('ann') ? 2 : 3);
    assert.match(warnings.join(), /skipped 3 comments among the edges \(line \d: "#/);
  }
});

test('rejects texts that may be a comment or a label', async () => {
  assert.match(
    await refused('#metoo,ann\nann,bob\n#mee,bob\n'),
    /g\.csv, line 1: "#metoo,ann" may be a comment or a label\. If it is a label, use --no-comments/,
  );
  assert.match(await refused('ann,bob\n#mee,bob\n'), /line 2: "#mee,bob" may be/);
  assert.match(await refused('ann,bob #met\nbob,cid\n'), /line 1: "#met" may be/);
  assert.match(await refused('ann bob\nann #mee\n', 'g.txt'), /line 2: "#mee" may be/);
});

test('reads # and % as part of labels if they cannot begin a comment', async () => {
  const labels = async (content: string) => (await read(content)).graph.labels;
  assert.equal(await labels('#a,#b\n#b,#c\n'), ['#a', '#b', '#c']);
  assert.equal(await labels('"#a",b\nb,"50 % c"\n'), ['#a', 'b', '50 % c']);
  assert.equal(await labels('Item #1,Item #2\n'), ['Item #1', 'Item #2']);
  assert.equal(await labels('ann,#b\nc#,ann\n'), ['ann', '#b', 'c#']);
});

test.run();
