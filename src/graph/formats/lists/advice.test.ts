import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { advised, edgesOf, read } from '../content.fixture.ts';
import { messageOf } from '../temporary-file.fixture.ts';

type Case = [content: string, cause: RegExp, ...edgesByAdvice: string[]];

const ROUTES = [...'abcdefghijk'].map((stop, at) => `LH,7,${stop},${'bcdefghijkl'[at]}\n`).join('');

/** Ambiguous files, and the graph that each advice of their refusal gives. */
const REFUSED: Case[] = [
  [
    'hostname,ip,region\nweb-1,192.0.2.1,east\nweb-2,192.0.2.2,east\ndb-1,192.0.2.3,west\n',
    /no two rows share a node, so this may be a list of things/,
    'hostname–ip web-1–192.0.2.1 web-2–192.0.2.2 db-1–192.0.2.3',
    'web-1–192.0.2.1 web-2–192.0.2.2 db-1–192.0.2.3',
  ],
  [
    JSON.stringify({
      hosts: { h1: { ip: '10.0.1.1/24' }, h2: { ip: '10.0.2.2/24' } },
      switches: { s1: {}, s2: {} },
      links: [
        ['h1', 's1-p1'],
        ['s1-p2', 's2-p2'],
        ['h2', 's2-p1'],
      ],
    }),
    /the links name nothing in "switches", but "s1-p1", "s1-p2", "s2-p2", which may be ports/,
    'h1–s1-p1 s1-p2–s2-p2 h2–s2-p1',
  ],
  [
    'ID,Wahl1,Wahl2,Wahl3\n1,2,3,4\n2,1,3,4\n',
    /a person followed by the contacts of that person/,
    '1–2 1–3 1–4 2–3 2–4',
    '1–3 2–3',
  ],
  [
    'who,first,second\n1,2,3\n2,3,1\n3,1,4\n4,1,2\n',
    /If the nodes are "who", "first", "second"/,
    '1–2 1–3 1–4 2–3 2–4 3–4',
  ],
  ['1 2 0.5\n2 3\n3 4 2\n', /but line \d has/, '1–2 1–0.5 2–3 3–4', '1–2 2–3 3–4'],
  [
    'ego alter1 alter2\n1 2 3\n2 3 4\n',
    /a person followed by the contacts of that person/,
    '1–2 1–3 2–3 2–4',
    '2–3 3–4',
  ],
  [
    'name,friend1,friend2,friend3\nann,bob,cid,\nbob,cid,dan,eva\n',
    /a person followed by the contacts of that person/,
    'ann–bob ann–cid bob–cid bob–dan bob–eva',
    'bob–cid cid–dan',
  ],
  [
    'id,friend_1,friend_2\n1,2,3\n2,3,1\n',
    /a person followed by the contacts of that person/,
    '1–2 1–3 2–3',
    '1–3 2–3',
  ],
  [
    'ann bob cid\nbob cid dan\ndan ann bob\n',
    /in columns 1, 2, 3/,
    'ann–bob ann–cid ann–dan bob–cid bob–dan',
    'bob–cid bob–ann cid–dan',
    'ann–bob ann–dan bob–cid',
  ],
  [
    'place,person,met,score\nRome,ann,bob,3\nOslo,bob,cid,4\n',
    /If the nodes are "person", "met"/,
    'ann–bob bob–cid',
  ],
  [
    'score1,score2,team1,team2\n1,2,ann,bob\n0,3,bob,cid\n',
    /If the nodes are "team1", "team2"/,
    'ann–bob bob–cid',
  ],
  ['0,ann,bob\n1,bob,cid\n', /in columns 2, 3/, 'ann–bob bob–cid', '0–ann 1–bob'],
  ['0,5,7\n1,7,8\n2,8,5\n', /in columns 2, 3/, '5–7 5–8 7–8', '0–5 1–7 2–8'],
  ['ann knows bob\nbob knows cid\n', /in columns 1, 3/, 'ann–bob bob–cid', 'ann–knows knows–bob'],
  ['1 pp 2\n2 pp 3\n', /in columns 1, 3/, '1–2 2–3', '1–pp pp–2'],
  [
    '2020-01-01\tann\tbob\n2020-01-02\tbob\tcid\n',
    /in columns 2, 3/,
    'ann–bob bob–cid',
    '2020-01-01–ann 2020-01-02–bob',
  ],
  [
    '7 1 2\n7 2 3\n8 3 1\n8 1 2\n9 3 4\n',
    /in columns 2, 3/,
    '1–2 1–3 2–3 3–4',
    '1–7 1–8 2–7 3–8 3–9',
  ],
  [
    ROUTES,
    /in columns 3, 4/,
    [...'abcdefghijk'].map((stop, at) => `${stop}–${'bcdefghijkl'[at]}`).join(' '),
    'LH–7',
  ],
  [
    '1 2 3 4 5\n2 3 4 5 6\n',
    /two rows with a column for each edge/,
    '1–2 2–3 3–4 4–5 5–6',
    '1–2 2–3',
  ],
  [
    '0 3 0 1\n2 0 2 0\n0 1 0 5\n1 0 4 0\n',
    /an adjacency matrix or an edge list/,
    '0–1 0–3 1–2 2–3',
    '0–1 0–2 0–3',
  ],
  [
    '0 1 2\n1 0 3\n2 0 3\n3 1 2\n',
    /a list of nodes and their neighbors/,
    '0–1 0–2 1–3 2–3',
    '0–1 0–2 1–3',
  ],
  [
    'a,b,c\nb,c\nd,a\n',
    /line 2: this line has 2 cells, but line 1 has 3/,
    'a–b a–c a–d b–c',
    'a–b a–d b–c',
  ],
  ['0 1\n1 2 0.5\n', /line 2: this line has 3 cells/, '0–1 1–2 1–0.5', '0–1 1–2'],
  [
    '0 1 2\n1 2\n2 3\n3 4\n',
    /line 1: "0 1 2" has a different layout than the lines below it/,
    '1–2 2–3 3–4',
    '0–1 0–2 1–2 2–3 3–4',
  ],
  ['source,target\nann,bob\nbob,cid,3\n', /line 3: this line has 3 cells/, 'ann–bob bob–cid'],
  ['Source,Target\nann,bob\ncid,\n', /line 3: column "Target" is empty/, 'ann–bob'],
  ['a;b,c;d\nb;c,d;e\n', /semicolons or commas/, 'a–b,c b–c,d', 'a;b–c;d b;c–d;e'],
  ['1:2\n2:3\n', /only one cell/, '1–2 2–3'],
  ['ann bob\ncid\tbob\n', /line 2: this line has a tab/, 'ann–bob bob–cid'],
  [
    '#metoo,ann\nann,bob\n',
    /line 1: "#metoo,ann" may be a comment or a label/,
    '#metoo–ann ann–bob',
    'ann–bob',
  ],
  ['ann,bob\nbob,cid #met\n', /line 2: "#met" may be/, 'ann–bob bob–cid #met', 'ann–bob bob–cid'],
  [
    'Our friends, 2019\nann\tbob\nbob\tcid\ncid\tdan\n',
    /line 1: "Our friends, 2019" has a different layout than the lines below it/,
    'ann–bob bob–cid cid–dan',
  ],
  [
    'Exported,today\nsource,target\nann,bob\nbob,cid\n',
    /line 2: this line seems to be the header/,
    'ann–bob bob–cid',
    'Exported–today source–target ann–bob bob–cid',
  ],
  ['4 3\n3 2\n2 1\n1 4\n', /may hold the node and edge counts/, '1–2 1–4 2–3', '1–2 1–4 2–3 3–4'],
  [
    '5 4\n2 3\n3 4\n4 1\n1 2\n',
    /may hold the node and edge counts/,
    '1–2 1–4 2–3 3–4',
    '1–2 1–4 2–3 3–4 4–5',
  ],
  [
    'who,whom,from,to\nann,bob,2001,2005\nbob,cid,2003,2005\n',
    /suggest different columns/,
    'ann–bob bob–cid',
    '2001–2005 2003–2005',
  ],
  ['u,v\nann,bob\nbob,cid\n', /may be a header/, 'ann–bob bob–cid', 'u–v ann–bob bob–cid'],
  ['from,to\nann,bob\nbob,-\n', /the nodes include "-"/, 'ann–bob', 'ann–bob bob–-'],
  [
    'ann,bob\nbob,cid\ncid,NULL\ndan,NULL\ndan,eve\n',
    /the nodes include "NULL"/,
    'ann–bob bob–cid dan–eve',
    'ann–bob bob–cid cid–NULL NULL–dan dan–eve',
  ],
  [
    'from,to\nann,bob\nfrom,to\nbob,cid\n',
    /the nodes include "from" and "to"/,
    'ann–bob bob–cid',
    'ann–bob bob–cid from–to',
  ],
  ['1 2\n2 3\n3 4\n-1 -1\n4 -1\n', /the nodes include "-1"/, '1–2 2–3 3–4', '1–2 2–3 3–4 4–-1'],
  ['user,movie\n1,2\n2,3\n', /different kinds of nodes/, 'a1–b2 a2–b3', '1–2 2–3'],
  ['voter,bill\n1,1\n1,3\n2,1\n', /different kinds of nodes/, 'a1–b1 a1–b3 b1–a2', '1–2 1–3'],
  [
    '1240913019 1 7\n1240913020 2 8\n',
    /column 1 may be a timestamp/,
    '1–7 2–8',
    '1–1240913019 2–1240913020',
  ],
  [
    '6\n2 6\n1 3\n2 4\n3 5\n4 6\n1 5\n',
    /line 1 may be the number of nodes/,
    '1–3 1–5 2–4 2–6 3–5 4–6',
  ],
  [
    ',p,q,r\np,0,2,9999\nq,2,0,5\nr,9999,5,0\n',
    /9999 may stand for no edge/,
    'p–q q–r',
    'p–q p–r q–r',
  ],
  [',p,q,r\np,0,2,-1\nq,2,0,5\nr,-1,5,0\n', /-1 may stand for no edge/, 'p–q q–r', 'p–q p–r q–r'],
  [',p,q,r\np,0,2,far\nq,2,0,5\nr,far,5,0\n', /"far" is not a number/, 'p–q q–r'],
  [
    '{"p": {"q": 2, "r": 9999}, "q": {"r": 5}}',
    /9999 may stand for no edge/,
    'p–q q–r',
    'p–q p–r q–r',
  ],
  [
    '*Vertices 3\n*Matrix\n0 2 999\n2 0 5\n999 5 0\n',
    /999 may stand for no edge/,
    '1–2 2–3',
    '1–2 1–3 2–3',
  ],
];

/** Files that could be read in another way, but usually are what they seem. */
const ORDINARY = [
  ['source,target\na,b\nc,d\ne,f\n', 'a–b c–d e–f'],
  ['{"hosts":["a","b"],"switches":["s"],"links":[["a","s"],["b","s"]]}', 'a–s s–b'],
  ['0,1\n1,2\n2,3\n', '0–1 1–2 2–3'],
  ['4 3\n1 2\n2 3\n1 4\n', '1–2 1–4 2–3'],
  ['1 2 3\n2 3 4\n3 4 1\n', '1–2 2–3 3–4'],
  ['person,friend\n1,2\n2,3\n', '1–2 2–3'],
  ['Ann Lee,Bob Ray\nBob Ray,Cid Fox\n', 'Ann Lee–Bob Ray Bob Ray–Cid Fox'],
  ['1 hub\n2 hub\n3 hub\n', '1–hub hub–2 hub–3'],
  ['n1 n2\nn3 n4\nn4 n5\n', 'n1–n2 n3–n4 n4–n5'],
  [',p,q,r\np,0,1,-1\nq,1,0,1\nr,-1,1,0\n', 'p–q p–r q–r'],
  [',p,q,r\np,0,800,999\nq,800,0,5\nr,999,5,0\n', 'p–q p–r q–r'],
];

test('each advice of a refusal reads the file', async () => {
  for (const [content, cause, ...expected] of REFUSED) {
    const message = await messageOf(read(content));
    assert.match(message, cause);
    const sources = await Promise.all(advised(message).map((one) => read(content, 'g.txt', one)));
    assert.equal(
      sources.map((source) => edgesOf(source)),
      expected,
      `${message}\n${sources.map((source) => edgesOf(source)).join('\n')}`,
    );
  }
});

test('gives no flags for a table of hosts above rows of neighbors', async () => {
  const rows = '7 hostA 9000\n4 hostB 9001\n9 hostC 9002\n4 9\n7\n7\n';
  const files = [
    [`3\n${rows}`, {}],
    [`3\n${rows}`, { skipLines: 1 }],
    [`3 2\n${rows}`, {}],
    [`3 2\n${rows}`, { skipLines: 1 }],
    ['3\n7 9000\n4 9001\n9 9002\n4 9\n7\n7\n', {}],
    ['3\n7 hostA 9000\n4 hostB 9001\n9 hostC 9002\n7 4\n7 9\n', {}],
  ] as const;
  for (const [content, reading] of files) {
    const message = await messageOf(read(content, 'g.txt', reading));
    assert.match(message, /this line has/);
    assert.equal(advised(message), [], message);
  }
});

test('advises only the flags that fit uneven rows', async () => {
  const asList = { inputFormat: 'adjlist' };
  const files = [
    // An adjacency list may begin with an isolated node.
    ['0\n1 2 3\n2 3 4\n3 4 1\n4\n', [asList]],
    ['1\n2 3 4\n3 4\n4 2 3\n', [asList]],
    ['1 2\n1 3\n2 3\n4\n', [{ columns: ['1', '2'] }]],
    // With either flag, the count would become a node.
    ['4\n0 1\n1 2\n2 3\n3 0 5\n', []],
    ['4\n0 1\n0 2\n1 2\n2 3 5\n', []],
  ] as const;
  for (const [content, advice] of files)
    assert.equal(advised(await messageOf(read(content))), advice, content);
});

test('reads an ordinary file without a warning', async () => {
  for (const [content, edges] of ORDINARY) {
    const source = await read(content);
    assert.equal([edgesOf(source), source.warnings], [edges, []], content);
  }
});

test('names the cause where no flag can help', async () => {
  const files: [RegExp, ...(string | Uint8Array)[]][] = [
    [/a gzip file: unpack it/, gzipSync(gzipSync('1 2\n2 3\n'))],
    [/an archive: unpack it/, 'BZh91AY&SY', `${'x'.padEnd(257, '\0')}ustar`],
    [/not UTF-8 text/, Buffer.from('ann bob\n', 'utf16le')],
    [/a Git LFS pointer/, 'version https://git-lfs.github.com/spec/v1\noid sha256:ab\nsize 9\n'],
    [/a web page/, '\n<!DOCTYPE html>\n<html>', '<html lang="en">'],
    [/XML, but neither GraphML nor GEXF/, '<?xml version="1.0"?>\n<osm/>'],
    [/a Kubernetes resource/, '# x\napiVersion: gossip.io/v1\nkind: Graph\n'],
    [/within bracketed labels/, '(0, 0) (1, 0)\n', "('a', 'b') ('b', 'c') {}\n"],
    [/a networkx multiline adjacency list/, 'a 2\nb {}\nc {}\nb 1\nc {}\nc 0\n'],
    [/the graph is empty/, '', '\n\n', '# nothing\n'],
  ];
  for (const [pattern, ...contents] of files) {
    for (const content of contents) {
      for (const name of ['g.txt', 'g.csv', 'g.adjlist', 'g'])
        assert.match(
          await messageOf(read(content, name)).catch(String),
          pattern,
          `${name}: ${content}`,
        );
    }
  }
  const refused = (content: string) => messageOf(read(content));
  assert.match(await refused('Id,Label\n1,ann\n2,bob\n'), /a table of nodes/);
  assert.match(await refused('a->b\nb->c\n'), /with arrows/);
  assert.match(await refused('1, 2 0.5\n2, 3 0.5\n'), /both blanks and commas appear between/);
  assert.match(await refused(',e1,e2\nann,1,0\nbob,0,1\ncid,1,1\n'), /as many rows as columns/);
});

test('any text is read or refused, and following the advice never leads in a circle', async () => {
  const token = fc.constantFrom(
    'a',
    'b',
    '1',
    '2',
    '0',
    '0,5',
    'source',
    'target',
    'NA',
    '->',
    ':',
    '{}',
    "{'a': 1}",
    '{',
    '(',
    ')',
    '"',
    '""',
    '#',
    ' # ',
    '%',
    ',',
    ';',
    '|',
    '\t',
    ' ',
    '\n',
    '\r',
    '\r\n',
    '\ufeff',
    'é',
    '\0',
  );
  const cell = fc.constantFrom('a', 'b', 'c', '0', '1', '2', '3', '0.5', '', '#a', 'x1', 'x2');
  const table = fc
    .tuple(
      fc.array(fc.array(cell, { minLength: 1, maxLength: 4 }), { maxLength: 6 }),
      fc.constantFrom(' ', ',', '\t'),
    )
    .map(([rows, between]) => rows.map((row) => row.join(between)).join('\n'));
  const text = fc.oneof(
    table,
    fc.array(token, { maxLength: 40 }).map((tokens) => tokens.join('')),
  );
  const name = fc.constantFrom('g.txt', 'g.csv', 'g.adjlist', 'g.sif', 'g.graph');
  async function follow(content, file, reading) {
    const error = await read(content, file, reading).then(
      () => null,
      (reason) => reason,
    );
    if (error === null) return;
    if (error.name !== 'GossipError') throw error;
    for (const advice of advised(error.message)) {
      assert.ok(
        Object.keys(advice).some((field) => !(field in reading)),
        `${JSON.stringify(reading)}: ${error.message}`,
      );
      await follow(content, file, { ...reading, ...advice });
    }
  }
  await fc.assert(
    fc.asyncProperty(text, name, (content, file) => follow(content, file, {})),
    { numRuns: Number(process.env.GOSSIP_FUZZ ?? 1000), seed: 1 },
  );
});

test.run();
