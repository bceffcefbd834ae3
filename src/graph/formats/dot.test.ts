import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { readDot } from './dot.ts';
import { attributesOf, listedOf, messageOf, readWith } from './temporary-file.fixture.ts';

const read = (content: string) => readWith(readDot, 'g.dot', content);
const edgesOf = async (statements: string, kind = 'graph') =>
  listedOf(await read(`${kind} { edge [w=1]\n${statements}\n}`))
    .join()
    .replaceAll(' w=1', '');

test('reads chains, groups, ports and comments', async () => {
  for (const [statements, edges] of [
    ['a -- b -- c', 'a b,b c'],
    ['{a b} -- {c; d}', 'a c,a d,b c,b d'],
    ['a -- subgraph s { b c }', 'a b,a c'],
    ['a:p:n -- b:s', 'a b'],
    ['a /* x -- y */ -- // z\r\n b\r\n# u -- v', 'a b'],
    ['"a // b" -- "] [" -- "say \\"hi\\""', 'a // b ] [,] [ say "hi"'],
    ['007 -- Zürich -- "node"', '007 Zürich,Zürich node'],
    ['a [label=<<a href="http://x">#1</a>>] a -- b [color=red][w=2]', 'a b w=2'],
    ['subgraph cluster_0 { edge [w=3] a -- b } b -- c', 'a b w=3,b c'],
  ])
    assert.is(await edgesOf(statements), edges);
  assert.is(await edgesOf('a -- b [w=2] b -- a', 'strict graph'), 'b a w=2');
});

test('gives nodes the defaults at their first mention', async () => {
  const source = await read(
    'graph { a; node [label="\\N", club=1] b -- a; c [club=2] a [label=Ann] }',
  );
  assert.equal(source.graph.labels, ['a', 'b', 'c']);
  assert.equal(attributesOf(source), {
    label: { a: 'Ann', b: 'b', c: 'c' },
    club: { b: '1', c: '2' },
  });
});

test('reads the edges of a digraph as arcs, unless they have two arrows or none', async () => {
  const text = 'digraph { a -> b -> a; b -> c; c -> d [dir=both] }';
  assert.match((await read(text)).read.details.join(), '1 without a reverse');
  assert.is((await readWith(readDot, 'g.dot', text, { direction: 'mutual' })).graph.edgeCount, 2);
});

test('rejects invalid and excessive files', async () => {
  for (const [content, message] of [
    ['graph {\n/*\n*/ a -- ; }', /g\.dot, line 3: cannot read this DOT file: ";" is unexpected/],
    ['graph { a -- b', /the file ends too early/],
    ['graph { a -> b }', /line 1: cannot read this DOT file/],
    ['graph { a -- subgraph "s" { b } }', /"subgraph" is a keyword/],
    ['graph { }', /the graph is empty/],
    [`graph ${'{'.repeat(1e5)}`, /cannot read this DOT file/],
    [' '.repeat(5 << 20), /at most 4 MiB/],
  ] as const)
    assert.match(await messageOf(read(content)), message);
});

test('reads or rejects any text', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(
        fc.constantFrom(...'a 1 -- -> { } [ ] = ; : " < > /* */ subgraph node \n'.split(' ')),
      ),
      async (words) => {
        await read(`graph { ${words.join(' ')} }`).catch((error) =>
          assert.is(error.name, 'GossipError', error),
        );
      },
    ),
    { seed: 1, numRuns: 500 },
  ));

slow(test)('rejects a short file that describes too many edges', async () => {
  const group = `{${Array.from({ length: 2000 }, (_, node) => node).join(' ')}}`;
  const message = await messageOf(read(`graph { ${group} -- ${group} }`));
  assert.match(message, 'at most 2097152 nodes, edges and attributes');
});

test.run();
