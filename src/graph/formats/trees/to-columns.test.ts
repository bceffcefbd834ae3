import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stringify } from 'yaml';
import { simulate } from '../../../apps/library/index.ts';
import { parseResources } from '../../../simulator/requests/index.ts';
import { NODE_RECORDS } from '../../node-data/node-records.ts';
import { parseJsonTree } from './json.ts';
import { convertToColumns, type TreeShape } from './to-columns.ts';
import { parseYamlTree } from './yaml.ts';

const PAIRS: TreeShape = { rows: 'pairs', wrapper: /latenc/, isHeader: () => false };
const RUNS = { seed: 1, numRuns: 100 };

function readRows(text: string, parse = parseJsonTree, shape = NODE_RECORDS): string[][] {
  const { columns, lines } = convertToColumns(parse('t', text), shape);
  return lines.map((_, row) => columns.map((cells) => cells[row]));
}

/** Writes a Map as an object, with its integer keys in place. */
function toJson(value: unknown): string {
  if (!(value instanceof Map)) return JSON.stringify(value);
  return `{${Array.from(value, ([key, item]) => `${toJson(key)}: ${toJson(item)}`)}}`;
}

function assertRows(table: unknown, shape: TreeShape, expected: unknown[][]): void {
  const texts = expected.map((row) => row.map((cell) => String(cell ?? '')));
  const wrap = (key: string) =>
    new Map(Object.entries({ version: 2, meta: { by: 'me' }, [key]: table }));
  for (const value of [table, wrap('data'), wrap('anything')]) {
    assert.equal(readRows(toJson(value), parseJsonTree, shape), texts);
    assert.equal(readRows(stringify(value), parseYamlTree, shape), texts);
  }
}

const name = fc.oneof(
  fc.nat(20).map(String),
  fc.string({ unit: 'grapheme' }).map((text) => `n-${text}`),
);
const names = fc.uniqueArray(name, { minLength: 2, maxLength: 6 });

test('records give the same rows in every shape and syntax', () => {
  const cell = fc.oneof(fc.string(), fc.integer(), fc.boolean(), fc.constant(null));
  const property = fc.property(names, fc.infiniteStream(cell), (nodes, cells) => {
    const rows = nodes.map((node) => [node, cells.next().value, cells.next().value]);
    const records = rows.map(([node, upload, size]) => ({ node, upload, disk: { size } }));
    const expected = [['node', 'upload', 'disk.size'], ...rows];
    assertRows(records, NODE_RECORDS, expected);
    assertRows(new Map(records.map(({ node, ...rest }) => [node, rest])), NODE_RECORDS, expected);
  });
  fc.assert(property, RUNS);
});

test('a matrix gives its pairs in the order of the file', () => {
  const property = fc.property(names, fc.infiniteStream(fc.nat()), (sites, numbers) => {
    const createRow = () => new Map(sites.map((to) => [to, numbers.next().value / 8]));
    const matrix = new Map(sites.map((from) => [from, createRow()]));
    const pairs = [...matrix].flatMap(([from, row]) => [...row].map((cell) => [from, ...cell]));
    assertRows(matrix, PAIRS, [['from', 'to', 'value'], ...pairs]);
  });
  fc.assert(property, RUNS);
});

test('any JSON gives a table or an input error', () => {
  const property = fc.property(fc.json(), fc.constantFrom(NODE_RECORDS, PAIRS), (text, shape) => {
    const tree = parseJsonTree('t', text);
    try {
      convertToColumns(tree, shape);
    } catch (error) {
      assert.is(error.code, 'input', error.stack);
    }
  });
  fc.assert(property, RUNS);
});

test('reads lists of servers as they are published', () => {
  for (const [text, expected] of [
    [
      '[{"id": 12345678901234567890, "tags": ["a"]}, null, {"id": 2, "x": NaN}]',
      'id,x|12345678901234567890,|2,',
    ],
    ['[{"geo": {"lat": "1", "id": 5}, "id": "p"}]', 'id,lat,geo.id|p,1,5'],
    [
      '[{"geometry": {"type": "Point", "coordinates": [9, 5, 0]}}]',
      'geometry.type,lon_lat|Point,[9, 5]',
    ],
    ['{"servers": {"count": 3}, "clients": {"count": 9}}', 'node,count|servers,3|clients,9'],
    ['{"name": {"0": "p", "1": "q"}, "lat": {"0": 1, "1": 2}}', 'name,lat|p,1|q,2'],
    ['{"lat": {"p": 1, "q": 2}, "lon": {"p": 3, "q": 4}}', 'node,lat,lon|p,1,3|q,2,4'],
    ['{"columns": ["upload"], "index": [1, 0], "data": [[30], [10]]}', 'node,upload|1,30|0,10'],
    ['{"result": {"nodes": [{"id": "p"}], "organizations": [{"id": "o"}]}}', 'id|p'],
    ['{"nodes": [{"id": "p"}], "totals": {"nodes": 1}}', 'id|p'],
  ])
    assert.is(readRows(text).join('|'), expected);
  const merged = 'defaults: &d {region: eu, class: a}\nnodes:\n  007: {<<: *d, class: 010}';
  assert.is(readRows(merged, parseYamlTree).join('|'), 'node,class,region|007,010,eu');
});

test('refuses what is ambiguous, invalid or too large', () => {
  assert.throws(() => readRows('{"aws": [{"id": 1}], "gcp": [{"id": 2}]}'), /keys "aws", "gcp"/);
  assert.throws(() => readRows('[{"id": 1},\n]'), /line 2: invalid JSON: expected a value/);
  assert.throws(() => readRows('['.repeat(1e5)), /more than 100 levels/);
  const twoHeaders = '{"clouds": ["a", "b"], "sites": ["p", "q"], "data": [[0, 1], [1, 0]]}';
  assert.throws(() => readRows(twoHeaders, parseJsonTree, PAIRS), /lists "clouds", "sites"/);
  const sparse = Array.from({ length: 6000 }, (_, row) => ({ [`f${row}`]: 1 }));
  assert.throws(() => readRows(JSON.stringify(sparse)), /more than 1000 different fields/);
  const aliases = `- &a [${'1,'.repeat(200)}]\n- [${'*a,'.repeat(200)}]`;
  assert.throws(() => readRows(aliases, parseYamlTree), /aliases/);
  assert.throws(() => readRows('a: 1\n---\nb: 2', parseYamlTree), /2 YAML documents/);
});

test('the library takes a node table in every shape', async () => {
  const options = { protocol: 'flood', latency: 'distance', repetitions: 1, seed: 1 };
  const { rows } = await simulate({ ...options, nodeTable: 'node,lat,lon\np,0,0\nq,0,9\n' });
  const byName = { p: { geo: { lat: 0, lon: 0 } }, q: { geo: { lat: 0, lon: 9 } } };
  for (const nodeTable of [JSON.stringify(byName), JSON.stringify({ nodes: byName })])
    assert.equal((await simulate({ ...options, nodeTable })).rows, rows);
});

test('the library keeps the text of a cell that is an object', async () => {
  const run = (url) =>
    simulate({ protocol: 'flood', repetitions: 1, seed: 1, nodeTable: [{ count: 2, url }] });
  assert.equal((await run(new URL('http://a.test/'))).rows, (await run('http://a.test/')).rows);
});

test('a Simulation resource takes a node table in JSON', async () => {
  const spec = { nodes: 2, nodeTable: '[{"node": "p"}, {"node": "q"}]' };
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 's' },
    spec,
  };
  const content = Buffer.from(stringify(resource));
  const { simulations } = await parseResources([{ name: 's.yaml', content }], 1e6);
  assert.is(simulations[0].spec.nodeTable, 'node\np\nq\n');
});

test.run();
