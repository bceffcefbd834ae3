import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readGraphFile } from '../formats/graph-file.fixture.ts';
import { messageOf, withFile } from '../formats/temporary-file.fixture.ts';
import { readNodeData } from './index.ts';

/** Returns the start values that a table gives to the nodes a, b and =c, whose names are ann, bob and bob. */
const given = (text: string, edges = 'a b\nb =c\n', notice = (_: string) => {}) =>
  withFile('g.txt', edges, async (graph) => {
    const names = new Map(Object.entries({ a: 'ann', b: 'bob', '=c': 'bob' }));
    const source = { ...(await readGraphFile(graph)), attributes: new Map([['name', names]]) };
    return withFile('v.csv', text, async (values) => {
      const options = { pathOf: String, missing: String, notice };
      return (await readNodeData({ values }, options))(source).valueList;
    });
  });

test('does not take the numbers of rows for nodes', async () => {
  const path = '1 2\n2 3\n';
  assert.is(await given('"","person","value"\n"1",3,10\n"2",2,20\n"3",1,30\n', path), '30,20,10');
  assert.is(await given(',age,value\n1,2,10\n2,2,20\n3,1,30\n', path), '10,20,30');
  assert.match(
    await messageOf(given('nr,pupil,value\n1,3,10\n2,2,20\n3,1,30\n', path)),
    /"nr" or "pupil" could be the node column/,
  );
});

test('reads a table of values as people and programs write it', async () => {
  for (const text of [
    'a,1.5\nb,-2\n=c,1250\n',
    "node,value\n'=c,1.25e3\nann,1.50\nb,-2.0\n",
    'person,opinion\na,1.5\nb,-2\n=c,1250\n',
    'Wert;Name\n1,500;a\n-2;b\n1250;=c\n',
    'a\t1,5\nb\t-2\n=c\t1250,000\n',
    'id,age,Value\na,7,1.5\nb,8,-2\n=c,9,1250\n',
    ',Survey,\n,node,value\n,a,1.5\n,b,\u22122\n,=c,1250\n',
    'sep=;\nSurvey of 2024\nperson;opinion\na;1,5\nb;-2\n=c;1250\n',
    '| node | value |\n|---|---|\n| a | 1.5 |\n| b | -2 |\n| =c | 1250 |\n',
    'opinion\n1.5\n-2\n1250\n',
    '{"b": -2, "a": 1.5, "=c": 1250}',
  ]) {
    assert.is(await given(text), '1.5,-2,1250', text);
  }
  assert.is(await given(',0\n1.0,7\n0,8\n', '0 1\n'), '8,7');
});

test('says how it reads a point that may separate thousands', async () => {
  const notices: string[] = [];
  for (const text of ['a;1.250\nb;2', 'a;1.25\nb;2', 'a,1.250\nb,2'])
    assert.is(await given(text, 'a b', (one) => notices.push(one)), '1.25,2');
  assert.is(notices.length, 1);
  assert.match(notices[0], 'the point in 1.250 is read as a decimal point');
});

test('refuses a table without exactly one number for each node', async () => {
  for (const [text, problem] of [
    ['b,2\na,\n=c,3', /line 2: node "a" has no value/],
    [
      'a,\nb,2\n=c,3',
      /node "a" \("ann"\) of graph g is missing from this file: every node needs a value/,
    ],
    ['a,NA\nb,2\n=c,3', /line 1: node "a" \("ann"\) of graph g has the value "NA", which is not a/],
    [
      'b,2\n=c,3',
      /node "a" \("ann"\) of graph g is missing from this file: every node needs a value/,
    ],
    ['anna,1\nb,2\n=c,3', /line 1: graph g has no node "anna": the nearest name is "ann"/],
    ['a,1\nbob,2\n=c,3', /line 2: "bob" names 2 nodes of the graph g, whose ids are "b", "=c"/],
    ['a,1\nann,2\n=c,3', /line 2: node "ann" is already on line 1/],
    ['a,"1,250"\nb,2\n=c,3', /"1,250", which is not a number/],
    ['a;1.250\nb;2,5\n=c;3', /line 1: "1.250" has a point, but "2,5" has a decimal comma/],
    ['a,1e301\nb,2\n=c,3', /"1e301", which is too large/],
    [
      'node,x,y\na,1,2',
      /no column has the name "value": give that name to one of the columns node, x, y/,
    ],
    ['', /the file is empty: write a node and its value/],
  ] as const) {
    assert.match(await messageOf(given(text)), problem);
  }
});

test.run();
