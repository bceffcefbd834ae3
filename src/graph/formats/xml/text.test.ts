import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageOf, readWith } from '../temporary-file.fixture.ts';
import { readGraphml } from './graphml.ts';

type Encode = (text: string) => Uint8Array;

const read = (content: Uint8Array) => readWith(readGraphml, 'g.graphml', content);
const document = (declaration: string, label: string) =>
  `${declaration}<graphml>\n<graph><node id="${label}"/></graph></graphml>`;
const declared = (encoding: string) => `<?xml version="1.0" encoding="${encoding}"?>`;

const utf8: Encode = (text) => Buffer.from(text);
const latin1: Encode = (text) => Buffer.from(text, 'latin1');
const utf16: Encode = (text) => Buffer.from(text, 'utf16le');
const utf16be: Encode = (text) => Buffer.from(text, 'utf16le').swap16();
const windows: Encode = (text) => latin1(text.replaceAll('€', '\x80'));

test('uses the declared encoding, or the one that the first bytes reveal', async () => {
  const cases: [declaration: string, label: string, encode: Encode][] = [
    ['', 'José€', utf8],
    ['\ufeff', 'José€', utf8],
    [`\ufeff${declared('UTF-8')}`, 'José€', utf8],
    [declared('ISO-8859-1'), 'José', latin1],
    [declared('latin-1'), 'José', latin1],
    [declared('utf_8'), 'José', utf8],
    [declared('windows-1252'), 'José€', windows],
    [declared('US-ASCII'), 'Jose', latin1],
    ['', 'José€', utf16],
    ['\ufeff', 'José€', utf16be],
    [declared('UTF-16'), 'José€', utf16],
    [declared('utf-16'), 'José€', utf16be],
    [`\ufeff${declared('UTF-16')}`, 'José€', utf16be],
  ];
  for (const [declaration, label, encode] of cases) {
    const { graph } = await read(encode(document(declaration, label)));
    assert.equal(graph.labels, [label], declaration);
  }
});

test('rejects a file in another encoding than it declares', async () => {
  const cases: [declaration: string, encode: Encode, problem: string][] = [
    ['', latin1, ', line 2: the text is not UTF-8'],
    [declared('UTF-8'), latin1, ', line 2: the text is not UTF-8'],
    [declared('utf-8'), utf16, ': the text is not UTF-8'],
    [declared('UTF-16'), utf8, ': the text is not UTF-16'],
    [`\ufeff${declared('ISO-8859-1')}`, utf8, ': the text is not ISO-8859-1'],
    [declared('ISO-8859-1'), utf8, ': the text is not ISO-8859-1'],
    [declared('windows-1252'), utf8, ': the text is not WINDOWS-1252'],
    [declared('ISO-8859-1'), windows, ': the text is not ISO-8859-1'],
    [declared('us-ascii'), utf8, ': the text is not US-ASCII'],
    [declared('klingon'), utf8, ', line 1: unknown encoding "klingon"'],
  ];
  for (const [declaration, encode, problem] of cases) {
    const label = encode === windows ? 'é€' : 'é';
    assert.match(
      await messageOf(read(encode(document(declaration, label)))),
      `g.graphml${problem}`,
    );
  }
});

test.run();
