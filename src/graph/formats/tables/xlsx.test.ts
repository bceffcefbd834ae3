import { readFileSync } from 'node:fs';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { readChunksFromBytes } from '../read-chunks.ts';
import { messageOf } from '../temporary-file.fixture.ts';
import { sheetAsCsv } from './xlsx.ts';

const book = readFileSync(new URL('../../../../testing/data/networks/book.xlsx', import.meta.url));
const read = async (bytes: Uint8Array) =>
  new TextDecoder().decode(await sheetAsCsv('g.xlsx', readChunksFromBytes('g.xlsx', bytes)));
const withRows = (rows: string) =>
  zipSync(
    {
      ...unzipSync(book),
      'xl/worksheets/sheet1.xml': strToU8(`<worksheet><sheetData>${rows}</sheetData></worksheet>`),
    },
    { level: 1 },
  );

test('gives a line for each row, with texts in quotes', async () => {
  assert.match(await read(book), /^"Source","Target"\n"ann","bob"\n/);
  const rows = [
    '<row r="2"><c r="A2" t="inlineStr"><is><t>Zoë,\n"Z"</t></is></c><c r="C2"><v>1.5</v></c></row>',
    '<row r="3"><c r="A3" t="str"><f>X1</f><v>007</v></c><c r="B3" t="e"><v>#N/A</v></c></row>',
    '<row r="1048576"><c r="XFD1048576" s="0"/></row>',
  ];
  assert.is(await read(withRows(rows.join(''))), '\n"Zoë, ""Z""",,1.5\n"007",,\n');
});

test('rejects other archives, damaged files, and small files that claim much memory', async () => {
  for (const [bytes, message] of [
    [zipSync({ 'edges.csv': strToU8('a,b') }), /^g\.xlsx: this is a zip archive.*unpack it first/],
    [book.subarray(0, 2000), /damaged or incomplete/],
    [
      withRows('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'),
      /at most 1048576 rows and 8388608 cells/,
    ],
    [withRows('<row r="99999999999"/>'), /extends to row 99999999999/],
    [withRows('<row r="1e9"/>'), /invalid address/],
  ] as const)
    assert.match(await messageOf(read(bytes)), message);
});

test('a sheet that is read in batches keeps its rows, their lines and their width', async () => {
  const cell = (address: string) => `<c r="${address}"><v>${address.slice(1)}</v></c>`;
  const rows = [1, 131_072, 131_073, 400_000].map(
    (row) => `<row r="${row}">${cell(`A${row}`)}${row === 131_073 ? cell(`C${row}`) : ''}</row>`,
  );
  const lines = (await read(withRows(rows.join('')))).split('\n');
  assert.equal(
    lines.flatMap((line, at) => (line === '' ? [] : `${at + 1}: ${line}`)),
    ['1: 1,,', '131072: 131072,,', '131073: 131073,,131073', '400000: 400000,,'],
  );
});

slow(test)('reads 600,000 rows', async () => {
  const rows = Array.from({ length: 600_000 }, (_, at) => [at + 1, at >> 1]);
  const xml = rows.map(
    ([row, peer]) =>
      `<row r="${row}"><c r="A${row}"><v>${row}</v></c><c r="B${row}"><v>${peer}</v></c></row>`,
  );
  assert.ok((await read(withRows(xml.join('')))) === `${rows.join('\n')}\n`);
});

slow(test)('rejects a sheet that is too large after decompression', async () => {
  assert.match(await messageOf(read(withRows(' '.repeat(65 << 20)))), 'at most 64 MiB');
});

test.run();
