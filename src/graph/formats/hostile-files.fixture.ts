import fc from 'fast-check';
import { mutated } from './mutated.fixture.ts';

/** A graph of three nodes in each format, by file extension. */
const GRAPHS: Readonly<Record<string, readonly string[]>> = {
  '.txt': ["ann bob {'weight': 1}\nbob cid {}\n", '# a comment\n1 2 0.5\n2 3 1.0\n'],
  '.csv': ['source,target,weight\n"ann","b ""b"" c",1\ncid,ann,2\n', 'a;b\r\nb;c\r\n'],
  '.adjlist': ['#write.py\n1 2 3\n2 3\n3\n', 'ann;bob;cid\nbob\ncid\n'],
  '.tsv': ['\ta\tb\tc\na\t0\t1\t2\nb\t1\t0\t0\nc\t2\t0\t0\n', '20\t1\t2\n40\t2\t3\n60\t3\t1\n'],
  '.graph': ['% a\n3 2 1\n2 7\n1 7 3 8\n2 8\n', 'c a\np sp 3 2\na 1 2 7\na 2 3 8\n'],
  '.sif': ['ann pp bob cid\nbob\n'],
  '.graphml': [
    `<?xml version="1.0" encoding="UTF-8"?><!DOCTYPE graphml>
<graphml xmlns="http://graphml.graphdrawing.org/xmlns"><key id="d" for="node" attr.name="x"/>
<graph edgedefault="undirected"><node id="a"><data key="d">1</data></node><node id="b"/>
<edge source="a" target="b"/></graph></graphml>`,
  ],
  '.gexf': [
    `<gexf xmlns="http://gexf.net/1.3"><!-- a --><graph><attributes class="node"><attribute id="0" title="t"/></attributes>
<nodes><node id="a" label="A &amp; B"><attvalues><attvalue for="0" value="1"/></attvalues></node><node id="b"/></nodes>
<edges><edge id="0" source="a" target="b"/></edges></graph></gexf>`,
  ],
  '.gml': [
    'graph [ directed 0 node [ id 1 label "a &#233;" ] node [ id 2 label "b" ]\nedge [ source 1 target 2 ] ]',
  ],
  '.net': ['*Vertices 3\n1 "a b" 0.1 0.2\n2 c\n3 d\n*Edges\n1 2 1\n*Arcslist\n2 3\n3 2\n'],
  '.mtx': ['%%MatrixMarket matrix coordinate real general\n%\n3 3 4\n1 2 1\n2 1 1\n2 3 1\n3 2 1\n'],
  '.json': [
    '{"directed": false, "nodes": [{"id": "a"}, {"id": [0, 1]}], "links": [{"source": "a", "target": [0, 1]}]}',
    '{"nodes": [{"name": 1}, {"name": 2}], "edges": [{"source": 1, "target": 2, "w": 1e400}]}',
  ],
};

const PIECES = [
  '"',
  "'",
  ',',
  ';',
  ' ',
  '\t',
  '\n',
  '\r',
  '[',
  ']',
  '{',
  '}',
  '<',
  '>',
  '/>',
  '&',
  '&#',
  '#',
  '%',
  '*',
  '<!ENTITY a "b">',
  '<![CDATA[',
  ']]>',
  '<!--',
  '<?a?>',
  ' xmlns:a="b"',
  '__proto__',
  ':',
  '0',
  '9',
  '-',
  '.',
  '1e999',
  '\0',
  '\u001b[2J',
  '\u202e',
  '\ufeff',
  '\ud800',
  'é',
  'graph',
  'node',
  'null',
  'true',
];

/** Random graph files as an attacker might send them, for tests. */
export const hostileFile: fc.Arbitrary<{ readonly ending: string; readonly text: string }> = fc
  .constantFrom(...Object.keys(GRAPHS))
  .chain((ending) =>
    fc.record({ ending: fc.constant(ending), text: mutated(GRAPHS[ending], PIECES) }),
  );
