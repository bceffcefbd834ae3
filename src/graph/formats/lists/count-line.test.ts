import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { advised, edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

const CAUSE = /line 1 may be the number of nodes/;
const RING = '6\n1 5\n0 2\n1 3\n2 4\n3 5\n4 0\n';

/** Returns a count line and that many rows. */
const counted = (count: number, rowAt: (index: number) => number[]) =>
  `${count}\n${Array.from({ length: count }, (_, index) => rowAt(index).join(' ')).join('\n')}\n`;

const isRefused = (content: string, name = 'g.txt'): Promise<boolean> =>
  read(content, name).then(
    () => false,
    (error) => CAUSE.test(error.message),
  );

test('refuses rows of neighbors below a count', async () => {
  for (const content of [RING, '5\n1 4\n0 2\n1 3\n2 4\n3 0\n', '5\n1 2 3 4\n0 2\n0 1\n0 4\n0 3\n'])
    assert.ok(await isRefused(content), content);
});

test('recognizes such rows in any layout and size', async () => {
  const contents = [
    '5\n2 5\n1 3\n2 4\n3 5\n4 1\n',
    RING.replaceAll(' ', ','),
    RING.replaceAll(' ', ';').replace('6', '6;'),
    RING.replaceAll(' ', '\t'),
    RING.replaceAll('\n', '\r\n\r\n'),
    counted(3000, (node) => [(node + 1) % 3000, (node + 2999) % 3000]),
  ];
  for (const content of contents)
    for (const name of ['g.txt', 'g.adj'])
      assert.ok(await isRefused(content, name), `${name}: ${content.slice(0, 40)}`);
});

test('accepts edges below their count', async () => {
  const contents = [
    '3\n1 2\n0 2\n0 1\n',
    '4\n0 1\n0 2\n1 3\n2 3\n',
    counted(6, (edge) => [edge, (edge + 1) % 6]),
    counted(3000, (edge) => [edge, edge + 1]),
    counted(3000, (edge) => [1500 + (edge % 500), 2000 + (edge % 499)]),
  ];
  for (const content of contents) assert.not(await isRefused(content), content.slice(0, 40));
});

test('names the count line in a refusal, and advises no flags', async () => {
  const contents = [
    '4\n1\n0 2\n1 3\n2\n',
    '4\n1 2 3\n0\n0\n0\n',
    '4\n1 2\n0 2 3\n0 1\n1\n',
    counted(6, (node) => [1, 3, 5].map((step) => (node + step) % 6)),
  ];
  for (const content of contents) {
    const message = await messageOf(read(content));
    assert.match(message, 'may be the number of nodes');
    assert.equal(advised(message), [], message);
  }
});

test('reads the file once it is changed as the refusal says', async () => {
  const source = await read('0 1 4\n1 0 2\n2 1 3\n3 2 4\n4 3 0\n', 'g.adj');
  assert.equal([edgesOf(source), source.warnings], ['0–1 0–4 1–2 2–3 3–4', []]);
});

test('refuses an adjacency list with n rows below the isolated node n', async () => {
  const long = counted(3000, (node) => [node, (node + 1) % 3000]);
  for (const content of ['3\n0 1\n\n1 2\n\n2\n', '3\n1\n0 2\n1\n', '2\nann bob\nbob\n', long])
    assert.ok(await isRefused(content, 'g.adj'), content.slice(0, 40));
  for (const content of ['2\n0 1 2\n1\n', '3\n0 1\n1\n', '0\n', '0\n1 2\n2\n', '2 0\n0 1\n1\n'])
    assert.equal((await read(content, 'g.adj')).warnings, [], content);
});

test.run();
