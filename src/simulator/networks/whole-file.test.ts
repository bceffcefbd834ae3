// Writes random networks in each shape of JSON and YAML, and changes one thing. No change may be misread in silence.
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { stringify } from 'yaml';
import { render, spellOption } from '../../base/errors/index.ts';
import { readChunksFromBytes } from '../../graph/formats/read-chunks.ts';
import { labelOf } from '../../graph/index.ts';
import { parseNodeTable, tableLabels } from '../../graph/node-data/node-table.ts';
import { readNodeTables } from '../../graph/node-data/read-node-table.ts';
import { parseResources } from '../requests/index.ts';
import { edgeLatency, withEdgeMeaning } from './latency/edges.ts';
import { readLatencyTables } from './latency/read-table.ts';

const RUNS = { seed: 1, numRuns: 600 };
const NAMES = ['ann', 'bob', 'cy', 'dee', 'eve', 'flo'];
/** Names that files also use for other things. */
const KEYWORDS = ['metadata', 'info', 'data', 'unit', 'type', 'nodes', 'name', 'title', 'defaults'];

const byName = (names, toValue) => Object.fromEntries(names.map((name) => [name, toValue(name)]));
const from = ({ pairs }, node) => pairs.filter(([first]) => first === node);
const peersOf = (model, node) => from(model, node).map(([, peer]) => peer);
const mapOf = (model, node, toValue) =>
  Object.fromEntries(from(model, node).map(([, peer, ms]) => [peer, toValue(ms)]));
const records = ({ pairs }, first = 'source', second = 'target') =>
  pairs.map(([a, b, latency]) => ({ [first]: a, [second]: b, latency }));
const rowOf = ({ nodes, pairs }, a) =>
  nodes.map((b) => pairs.find((pair) => pair.includes(a) && pair.includes(b) && a !== b)?.[2] ?? 0);
const rowsOf = (model) => model.nodes.map((node) => rowOf(model, node));

/** The shapes in which each pair has a number. */
const PAIR_SHAPES = {
  records: (model) => records(model, 'from', 'to'),
  'wrapped records': (model) => ({ version: 2, data: records(model, 'src', 'dst') }),
  columns: ({ pairs }) => ({
    source: pairs.map(([a]) => a),
    target: pairs.map(([, b]) => b),
    latency: pairs.map(([, , ms]) => ms),
  }),
  'object of objects': (model) => byName(model.nodes, (node) => mapOf(model, node, (ms) => ms)),
  'object of rows': (model) => byName(model.nodes, (node) => rowOf(model, node)),
  'objects of peers': (model) =>
    model.nodes.map((name) => ({ name, peers: mapOf(model, name, (latency) => ({ latency })) })),
  'records of peers': (model) => ({
    nodes: byName(model.nodes, (node) => ({
      peers: from(model, node).map(([, id, latency]) => ({ id, latency })),
    })),
  }),
};

const GRAPH_SHAPES = {
  ...PAIR_SHAPES,
  'node-link': (model) => ({ nodes: model.nodes.map((id) => ({ id })), links: records(model) }),
  'plain nodes': (model) => ({ nodes: model.nodes, edges: records(model) }),
  vertices: (model) => ({ vertices: model.nodes, edges: records(model) }),
  triples: ({ pairs }) => pairs.map(([a, b, latency]) => [a, b, { latency }]),
  cytoscape: (model) => ({
    elements: {
      nodes: model.nodes.map((id) => ({ data: { id } })),
      edges: records(model).map((data) => ({ data })),
    },
  }),
};

const SHAPES_WITHOUT_NUMBERS = {
  'adjacency lists': (model) => byName(model.nodes, (node) => peersOf(model, node)),
  'lists of peers': (model) => ({
    nodes: model.nodes.map((name) => ({ name, peers: peersOf(model, name) })),
  }),
  'flags of peers': (model) =>
    model.nodes.map((name) => ({
      name,
      peers: { ...byName(model.nodes, () => false), ...mapOf(model, name, () => true) },
    })),
};

const TABLE_SHAPES = {
  ...PAIR_SHAPES,
  'named matrix': (model) => ({ sites: model.nodes, latency: rowsOf(model) }),
  'matrix beside records': (model) => ({
    sites: model.nodes.map((name) => ({ name })),
    latency: rowsOf(model),
  }),
  samples: ({ pairs }) => pairs.map(([a, b, ms]) => ({ from: a, to: b, samples: [ms, ms] })),
  metrics: ({ pairs }) =>
    pairs.flatMap(([a, b, value]) => [
      { from: a, to: b, metric: 'latency', value },
      { from: a, to: b, metric: 'loss', value: 0.5 },
    ]),
};

const nodeRecords = ({ nodes }) => nodes.map((name) => ({ name, region: 'eu', upload: 5 }));
const NODE_SHAPES = {
  records: nodeRecords,
  'wrapped records': (model) => ({ nodes: nodeRecords(model) }),
  'object of records': ({ nodes }) => byName(nodes, () => ({ region: 'eu', upload: 5 })),
};

const isBranch = (value) => typeof value === 'object' && value !== null;
const isRecord = (value) => isBranch(value) && !Array.isArray(value);

/** Returns each value of a document with its parent, its key, and the nearest key that is not a position. */
function listPlaces(parent, outer?) {
  return Object.entries(parent).flatMap(([key, value]) => {
    const field = Array.isArray(parent) ? outer : key;
    return [{ parent, key, value, field }, ...(isBranch(value) ? listPlaces(value, field) : [])];
  });
}

/**
 * Each change edits a document and its model, and returns the words of which a message must have one to name it. An empty
 * list means that the change is harmless, so that there must be no warning. Null means that it does not fit the shape.
 */
const CHANGES = {
  nothing: () => [],
  'a harmless field': ({ document, model, pick }) => {
    const holders = listPlaces({ document }).filter(
      ({ value }) =>
        isRecord(value) &&
        Object.keys(value).length > 0 &&
        !model.nodes.some((node) => node in value),
    );
    if (holders.length === 0 || 'latency' in document) return null;
    const fields = { color: pick(['red', [255, 0, 1]]), description: 'a fine one', tags: ['x'] };
    const key = pick(Object.keys(fields));
    pick(holders).value[key] = fields[key];
    // A list of numbers beside a plain `value` or beside samples is named, and so is any list beside named columns.
    return Array.isArray(fields[key]) ? [key] : [];
  },
  'a field anywhere': ({ document, model, pick }) => {
    const holders = listPlaces({ document }).filter(({ value }) => isRecord(value));
    if (holders.length === 0) return null;
    const key = pick(['port', 'extra']);
    const holder = pick(holders);
    const value = pick([80, 'text', ['x', 'y'], { size: 3 }]);
    // In a row of a matrix, that is another edge.
    if (holder.parent === document && model.nodes.includes(holder.key) && value !== 'text')
      return null;
    holder.value[key] = value;
    return [key];
  },
  'another list of edges': ({ document, model, pick }) => {
    if (!isRecord(document) || model.pairs.length === 0) return null;
    const key = pick(['backup', 'more_links']);
    document[key] = [{ source: model.nodes[0], target: 'zed', latency: 7 }];
    model.nodes.push('zed');
    model.pairs.push([model.nodes[0], 'zed', 7]);
    return [key];
  },
  'another list of nodes': ({ document, model, pick, write }) => {
    if (!isRecord(document) || !('nodes' in document)) return null;
    const key = pick(['bootnodes', 'seeds']);
    const pair = ['zed', model.nodes[0], 7];
    const other = write({ nodes: ['zed'], pairs: [pair] });
    document[key] = other.nodes;
    model.nodes.push('zed');
    if (Object.keys(other).length === 1) model.pairs.push(pair);
    return [key];
  },
  'another field of peers': ({ document, model, pick }) => {
    const [first] = model.nodes;
    const record = listPlaces(document).find(
      ({ value }) => isRecord(value) && (value.name ?? value.id) === first && !('latency' in value),
    );
    if (record === undefined || model.isComplete) return null;
    const last = model.nodes.at(-1);
    const key = pick(['fallback', 'static_peers']);
    record.value[key] = pick([[last], { [last]: 7 }, [{ id: last, latency: 7 }]]);
    model.pairs.push([first, last, 7]);
    return [key];
  },
  'a unit for the file': ({ document, model, pick }) => {
    if (!isRecord(document)) return null;
    const unit = pick(['s', 'us']);
    Object.assign(document, pick([{ unit }, { metadata: { latency_unit: unit } }]));
    for (const pair of model.pairs) pair[2] *= unit === 's' ? 1000 : 0.001;
    return ['unit'];
  },
  'a unit or kind for one pair': ({ document, model, pick }) => {
    if (model.pairs.length === 0) return null;
    const pair = pick(model.pairs);
    const place = listPlaces(document).find(
      ({ value }) => isRecord(value) && value.latency === pair[2],
    );
    if (place === undefined) return null;
    const [key, value, factor] = pick([
      ['unit', 'us', 0.001],
      ['kind', 'rtt', 0.5],
      ['round_trip', true, 0.5],
    ]);
    place.value[key] = value;
    pair[2] *= factor;
    return [key];
  },
  'another type': ({ document, model, pick }) => {
    const place = pick(listPlaces(document));
    const { parent, key, value } = place;
    const others = isBranch(value)
      ? [[value], ...(Array.isArray(value) && value.length === 1 ? value : [])]
      : [[value], { value }, `${value}`];
    parent[key] = pick(others);
    const words = [
      `${place.field}`,
      ...model.nodes.filter((node) => JSON.stringify(value).includes(node)),
    ];
    return Array.isArray(parent) ? [`[${key}]`, ...words] : words;
  },
  'an unlisted node': ({ document, model }) => {
    if (model.pairs.length === 0) return null;
    // A node that only this pair names would be gone.
    const [, b, ms] = model.pairs[0];
    const place = listPlaces(document).find(({ value }) => isRecord(value) && value.latency === ms);
    const key = Object.keys(place?.value ?? {}).find((end) => place.value[end] === b);
    if (key === undefined) return null;
    place.value[key] = 'zed';
    model.nodes.push('zed');
    model.pairs.find((pair) => pair[2] === ms)[1] = 'zed';
    return ['zed'];
  },
  'a node with the name of a keyword': (file) => {
    const { model, pick } = file;
    const old = pick(model.nodes);
    const name = pick(KEYWORDS);
    Object.assign(model, JSON.parse(JSON.stringify(model).replaceAll(`"${old}"`, `"${name}"`)));
    file.document = file.write(model);
    return [name];
  },
};

/** Describes a network. The nodes are left out for the shapes that name them only in their pairs. */
function describe(nodes, pairs) {
  const texts = pairs.map(([a, b, ms]) => `${[a, b].sort()} ${ms && Math.round(1000 * ms)}`);
  return { nodes: [...nodes].sort(), pairs: [...new Set(texts)].sort() };
}

function openText(text, warn) {
  const open = (name) => readChunksFromBytes(name, new TextEncoder().encode(text));
  return { pathOf: (name) => name, open, onRead: warn.note, warn };
}

async function readAsGraph(name, text, warn, hasNumbers) {
  const { graphs, warnings } = await parseResources([{ name, content: Buffer.from(text) }], 1e6);
  warnings.forEach(warn);
  const [{ graph }] = graphs;
  let delays = [];
  if (hasNumbers) {
    const spec = withEdgeMeaning({ latency: 'edges' }, {}, graphs, []);
    delays = edgeLatency(spec, graphs[0], []).latency.delays;
  }
  const nodes = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  const pairs = Array.from(graph.neighbors, (peer, entry) => [
    nodes[graph.offsets.findLastIndex((offset) => offset <= entry)],
    nodes[peer],
    delays[entry] && delays[entry] / 1000,
  ]);
  return describe(nodes, pairs);
}

async function readAsTable(name, text, warn) {
  const { names, ms } = (await readLatencyTables(name, {}, openText(text, warn))).get(name);
  const pairs = names.flatMap((a, row) => names.slice(0, row).map((b, at) => [a, b, ms[row][at]]));
  return describe(names, pairs);
}

async function readAsNodes(name, text, warn) {
  const table = (await readNodeTables(name, openText(text, warn))).get(name);
  return describe(tableLabels(parseNodeTable(table)) ?? [], []);
}

/** Returns a path with chords, or a complete graph, with a different latency for each pair. */
function createModel(pick, isComplete) {
  const nodes = NAMES.slice(0, pick([4, 5, 6]));
  const all = nodes.flatMap((a, at) => nodes.slice(at + 1).map((b, step) => [a, b, step === 0]));
  const kept = all.filter(([, , isNext]) => isNext || isComplete || pick([true, false, false]));
  return { isComplete, nodes, pairs: kept.map(([a, b], at) => [a, b, 20 + 2 * at]) };
}

function check(shapes, read, { isComplete = false, hasNumbers = true, hasPairs = true } = {}) {
  const counts = { right: 0, all: 0 };
  const property = fc.asyncProperty(fc.infiniteStream(fc.noBias(fc.nat())), async (draws) => {
    const pick = (items) => items[draws.next().value % items.length];
    const [shape, change] = [shapes, CHANGES].map((all) => pick(Object.keys(all)));
    const model = { ...createModel(pick, isComplete), ...(!hasPairs && { pairs: [] }) };
    const write = shapes[shape];
    const file = { document: structuredClone(write(model)), model, pick, write };
    const words = CHANGES[change](file);
    fc.pre(words !== null);
    const isYaml = pick([true, false]);
    const text = isYaml ? stringify(file.document) : JSON.stringify(file.document);
    const warnings = [];
    const notes = [];
    const warn = Object.assign((message) => warnings.push(render(message, spellOption)), {
      note: (message) => notes.push(render(message, spellOption)),
    });
    const context = `${shape}, ${change}: ${JSON.stringify(file.document)}`;
    let found = null;
    try {
      found = await read(isYaml ? 'f.yaml' : 'f.json', text, warn, hasNumbers);
    } catch (error) {
      assert.is(error.code, 'input', `${context}\n${error.stack}`);
      assert.ok(words.length > 0, `${context}\n${error.message}`);
    }
    const pairs = hasPairs
      ? model.pairs.map(([a, b, ms]) => [a, b, hasNumbers ? ms : undefined])
      : [];
    const isRight = JSON.stringify(found) === JSON.stringify(describe(model.nodes, pairs));
    counts.all++;
    counts.right += Number(isRight);
    const said = [...warnings, ...notes.flatMap((note) => note.match(/skipped.*/) ?? [])].join(
      '\n',
    );
    // If the change is taken for the table, it is the rest that must be named.
    const rest = model.nodes
      .slice(0, 2)
      .concat('source')
      .map((word) => `left out ${word}`);
    const isNamed = [...words, ...rest].some((word) => said.includes(word));
    assert.ok(
      isRight || found === null || isNamed,
      `${context}\n${JSON.stringify(found)}\n${said}`,
    );
    if (words.length === 0 && shape !== 'metrics')
      assert.equal(warnings, [], `${context}\n${said}`);
  });
  return fc.assert(property, { ...RUNS, endOnFailure: true }).then(() => {
    // A reader that refused every file would pass otherwise.
    assert.ok(2 * counts.right > counts.all, JSON.stringify(counts));
  });
}

test('graphs with latencies', () => check(GRAPH_SHAPES, readAsGraph));
test('graphs without', () => check(SHAPES_WITHOUT_NUMBERS, readAsGraph, { hasNumbers: false }));
test('latency tables', () => check(TABLE_SHAPES, readAsTable, { isComplete: true }));
test('node tables', () => check(NODE_SHAPES, readAsNodes, { isComplete: true, hasPairs: false }));

test.run();
