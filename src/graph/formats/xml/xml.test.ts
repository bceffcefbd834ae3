import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { messageOf, readWith } from '../temporary-file.fixture.ts';
import { readGraphml } from './graphml.ts';

const read = (content: string | Uint8Array) => readWith(readGraphml, 'g.graphml', content);
const refused = (content: string | Uint8Array) => messageOf(read(content));
const graph = '<graphml>\n<graph><node id="a"/></graph></graphml>';

test('skips a DOCTYPE, but rejects one with declarations', async () => {
  for (const [content, line] of [
    [`<!DOCTYPE graphml SYSTEM "file:///nowhere[1].dtd">${graph}`, 0],
    [`<!-- <!DOCTYPE g [ ]> -->${graph}`, 0],
    [graph.replace('<node', '<data><![CDATA[<!DOCTYPE g [ ]>]]></data><node'), 0],
    [`<?xml version="1.0"?>\n<!DOCTYPE g [\n<!ENTITY a "aa">]>${graph}`, 2],
    [`<!DOCTYPE g [<!ATTLIST edge directed CDATA "true">]>${graph}`, 1],
  ] as const) {
    if (line === 0) assert.is((await read(content)).graph.nodeCount, 1, content);
    else
      assert.match(await refused(content), `g.graphml, line ${line}: a DOCTYPE with declarations`);
  }
});

test('rejects XML that is not well-formed with its line', async () => {
  for (const content of [
    '<graphml>\n<graph>',
    '<graphml>\n<graph></graphml>',
    '<graphml>\n<graph a="1" a="2"/></graphml>',
    '<graphml>\n<graph>&nbsp;</graph></graphml>',
    '<graphml>\n<graph>&constructor;</graph></graphml>',
    `${graph}<graphml/>`,
    `${graph}x`,
  ]) {
    const message = await refused(content);
    assert.match(
      message,
      /^\S*g\.graphml, line 2: this is not well-formed XML \(.*\); the file may be incomplete/,
      content,
    );
  }
  assert.match(await refused('0 1\n'), /line \d: this is not well-formed XML/);
  assert.match(await refused(''), /line 1: this is not well-formed XML/);
  assert.match(await refused('<html></html>'), /line 1: this is not GraphML: .* not <html>$/);
  assert.match(await refused('<constructor/>'), /this is not GraphML/);
  assert.match(
    await refused('<graphml></graphml>'),
    /this is not GraphML: <graphml> contains no <graph> element/,
  );
});

test('limits size and nesting', async () => {
  assert.match(
    await refused(`<a>${' '.repeat(33 << 20)}</a>`),
    /XML files can have at most 32 MiB/,
  );
  assert.match(await refused(`<graphml>${'<a>'.repeat(50_000)}`), /more than 256 levels/);
});

test.run();
