import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { DirectedGraph, UndirectedGraph } from 'graphology';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parse } from 'yaml';
import { loadPluginFile } from '../../base/plugins/index.ts';
import { parseGraphResource } from '../../graph/formats/index.ts';
import { createMeasurer, simulateRows } from '../../simulator/index.ts';
import { PROTOCOL } from '../../simulator/model/protocols/protocols.ts';
import { planResources } from '../../simulator/plan/index.ts';
import { openStrategies } from '../../simulator/plugins/index.ts';
import { formatStoredCsv } from '../../simulator/record/rows.ts';
import { parseRequest, plainSimulation } from '../../simulator/requests/index.ts';
import { runsCsv } from '../../simulator/results/index.ts';
import { filesBelow, gossip, inFolder } from '../cli/command.fixture.ts';
import { GossipError, type Row, readGraph, type SimulateOptions, simulate } from './index.ts';

const KARATE = fileURLToPath(new URL('../../../examples/karate.yaml', import.meta.url));
const EXAMPLE = fileURLToPath(
  new URL('../../../examples/protocols/hear-twice.ts', import.meta.url),
);
const { code: hearTwice } = await loadPluginFile(PROTOCOL, EXAMPLE);
const PATH = 'ann bob\nbob cid\ncid dan\n';
const notice = () => {};

/** The message of the GossipError that these options lead to. */
async function refusal(options: object, graph: Parameters<typeof simulate>[0] = PATH) {
  const error = await simulate(graph, options).catch((error) => error);
  assert.instance(error, GossipError, String(error));
  return error.message as string;
}

test('rows are those that gossip run writes, for every built-in algorithm', async () => {
  const algorithm = openStrategies().names();
  const fields = { seed: 7, repetitions: 2, factor: [1.5, 3], aggregate: 'mean' as const };
  const weight = Array.from({ length: 78 }, (_, edge) => 1 + (edge % 5));
  const text = readFileSync(KARATE, 'utf8').replace(
    /^spec:\n/m,
    `$&  edgeAttributes: {weight: "${weight}"}\n`,
  );
  const graphs = [parseGraphResource(parse(text), KARATE, () => undefined)];
  const { planned } = await planResources({
    resources: { graphs, simulations: [plainSimulation('karate', 'test')] },
    strategies: openStrategies(),
    request: parseRequest({ ...fields, algorithm }),
  });
  const measurer = createMeasurer({ jobs: 1, exact: true, sample: null, notice });
  const plans = planned.map(({ plan }) => plan);
  const expected = await simulateRows(plans, { first: 1, end: 3 }, { measurer, jobs: 1, notice });
  const graph = await readGraph(Buffer.from(text), 'karate.yaml');
  const { rows } = await simulate(graph, { ...fields, algorithm });
  const tables = expected.map(({ manifest, rows }) => formatStoredCsv(manifest, rows));
  const left = [...rows] as Parameters<typeof runsCsv>[0][];
  for (const [index, csv] of tables.entries()) {
    const columns = csv.split('\n', 1)[0].split(',');
    assert.is(runsCsv(left.splice(0, expected[index].rows.length), columns), csv);
  }
  assert.equal(left, []);
});

test('edge_weighted picks partners in proportion to the weights', async () => {
  // The center pushes a rumor to one neighbor. Only node 1 can tell another node in the same round, which makes 3 of 5.
  const repetitions = 4000;
  const options = { algorithm: 'edge_weighted', protocol: 'push', start: 'source', source: 0 };
  for (const weights of [
    [1, 3, 6],
    [6, 1, 3],
    [0.3, 0.6, 0.1],
    [0, 1, 1],
  ]) {
    const lines = [...weights.map((weight, leaf) => `0,${leaf + 1},${weight}`), '1,4,1e12'];
    const graph = await readGraph(
      Buffer.from(`source,target,weight\n${lines.join('\n')}`),
      'g.csv',
    );
    const { rows } = await simulate(graph, {
      ...options,
      repetitions,
      maxRounds: 1,
      seed: 5,
      until: { coverage: 0.55 },
    });
    const share = rows.filter(({ converged }) => converged).length / repetitions;
    const expected = weights[0] / (weights[0] + weights[1] + weights[2]);
    const error = Math.sqrt((expected * (1 - expected)) / repetitions);
    assert.ok(Math.abs(share - expected) <= 4 * error, `${weights}: ${share}`);
  }
});

test('custom strategies are functions or objects, with memory and parameters', async () => {
  const seen = new Set<unknown>();
  const options: SimulateOptions = {
    strategies: {
      first: ({ degree }, _, weights) => void weights.fill(0, 0, degree).fill(1, 0, 1),
      flat: {
        summary: 'all alike',
        parameters: { power: { type: 'number', description: 'any', default: 1 } },
        measures: [],
        weigh({ degree }, { power }, weights) {
          seen.add(power);
          weights.fill(1, 0, degree);
        },
      },
    },
    algorithm: ['default', 'flat', 'first_complex_memory'],
    parameters: { power: [2, 3] },
    seed: 1,
    repetitions: 2,
    maxRounds: 50,
  };
  const { rows } = await simulate(PATH, options);
  const roundsOf = (name: string) =>
    rows.filter(({ algorithm }) => algorithm === name).map(({ num_rounds }) => num_rounds);
  assert.equal(roundsOf('flat'), [...roundsOf('default'), ...roundsOf('default')]);
  assert.equal([...seen], [2, 3]);
  assert.equal(rows.map(({ id, power }) => [typeof id, power]).slice(0, 3), [
    ['string', undefined],
    ['string', undefined],
    ['object', 2],
  ]);
  assert.is(roundsOf('first_complex_memory').length, 2);
});

test('runs custom protocols', async () => {
  const fields = { start: 'source', seed: 1, repetitions: 20 } as const;
  const { rows } = await simulate(PATH, fields);
  const protocols = { 'hear-twice': hearTwice };
  const slow = await simulate(PATH, { ...fields, protocols, protocol: 'hear-twice' });
  const sumOf = (rows: readonly Row[]) => rows.reduce((sum, row) => sum + row.num_rounds, 0);
  assert.ok(slow.rows.every(({ converged, id }) => converged && id === null));
  assert.ok(sumOf(slow.rows) > sumOf(rows));
});

test('rounds lead from the start values to the end', async () => {
  const options = { start: 'source', source: 'cid', seed: 1, rounds: true } as const;
  const { rows, nodes, rounds } = await simulate(PATH, options);
  assert.equal(nodes, ['ann', 'bob', 'cid', 'dan']);
  assert.is(rounds.length, rows.length);
  for (const [index, values] of rounds.entries()) {
    assert.is(values.length, rows[index].num_rounds + 1);
    assert.equal([...values[0]], [1, 1, 0, 1]);
    assert.equal([...values.at(-1)!], [0, 0, 0, 0]);
  }
  assert.not('rounds' in (await simulate(PATH, { seed: 1 })));
});

test('a graphology Graph is the graph that its edge list is', async () => {
  const graph = new UndirectedGraph();
  for (const line of PATH.trim().split('\n')) {
    const [a, b] = line.split(' ');
    graph.mergeEdge(a, b);
  }
  const [rows, expected] = await Promise.all(
    [graph, PATH].map(async (input) => (await simulate(input, { seed: 1 })).rows),
  );
  assert.equal(rows, expected);
  graph.forEachNode((node) => graph.setNodeAttribute(node, 'community', node < 'c' ? 0 : 1));
  const planted = { algorithm: 'weighted_factor', communities: 'planted', seed: 1 } as const;
  assert.is((await simulate(graph, planted)).rows.length, 30);
  const directed = new DirectedGraph();
  directed.mergeEdge('ann', 'bob');
  assert.match((await readGraph(directed)).read.details.join(), '1 without a reverse');
});

test('the attributes of a graphology Graph are read as in files', async () => {
  // An interface has no index signature, so the types of readGraph must not ask for one.
  interface Person {
    community?: number | null;
    x?: number;
  }
  const graph = new UndirectedGraph<Person>();
  graph.mergeEdge('ann', 'bob', { weight: 3 });
  graph.mergeNode('ann', { community: 1, x: 0.5 });
  graph.mergeNode('bob', { community: null });
  const { attributes, listedEdges, warnings } = await readGraph(graph);
  assert.is(attributes!.get('x')!.get('ann'), '0.5');
  assert.equal([...listedEdges!.attributes.get('weight')!], [3]);
  assert.equal(warnings, []);
  const planted = { algorithm: 'weighted_factor', communities: 'planted' };
  assert.match(await refusal(planted, graph), /node "bob" .* has no community/);
});

test('a name is kept as it is, also for a graph that has one', async () => {
  const graph = new UndirectedGraph();
  graph.mergeEdge('ann', 'bob');
  assert.is((await readGraph(graph, 'ba.100')).name, 'ba.100');
  assert.is((await readGraph(await readGraph(PATH), 'ba.200')).name, 'ba.200');
  const error = await readGraph(graph, 'A b').catch((error) => error);
  assert.match(error.message, /^name: "A b" is not a valid name/);
});

test('options of a wrong type are refused, also if nothing uses them', async () => {
  for (const [options, message] of [
    [null, /^the options must be an object/],
    [{ algorithm: [] }, /^"algorithm": the list is empty/],
    [{ algorithm: 5 }, /^"algorithm": 5 is not valid: it must be a name/],
    [{ sample: 0 }, /^sample: it must be at least 1/],
    [{ signal: {} }, /^signal: it must be an AbortSignal/],
    [{ rounds: 'yes' }, /^rounds: it must be true or false/],
    [{ parameters: 5 }, /^"parameters": 5 is not valid: it must be an object/],
    [{ fanOut: '2' }, /^"fanOut": "2" is not valid: .* remove the quotes/],
    [{ seed: 1n }, /^"seed": 1n is not valid/],
    [{ maxRounds: Number.POSITIVE_INFINITY }, /^"maxRounds": Infinity is not valid/],
  ] as const) {
    assert.match(await refusal(options as object), message);
  }
  // What networkx writes has a field `graph`.
  const nodeLink = { graph: {}, nodes: [{ id: 1 }], links: [] };
  assert.match(await refusal({}, nodeLink as never), /^the graph must be a string/);
});

test('errors name the option, or the line of the graph', async () => {
  assert.match(
    await refusal({ repetition: 3 }),
    /^there is no setting "repetition": did you mean repetitions\?/,
  );
  assert.match(await refusal({ repetitions: 0 }), /^"repetitions": 0 is not valid/);
  assert.match(await refusal({ factor: 0 }), /^"factor": 0 is not valid/);
  assert.match(await refusal({ algorithm: 'defualt' }), /did you mean default\?/);
  assert.match(await refusal({ name: 'A b' }), /^"name": "A b" is not a valid name/);
  assert.match(
    await refusal({ strategies: { default: notice } }),
    /^strategies\.default: .*built-in/,
  );
  assert.match(await refusal({ strategies: { a_memory: notice } }), /^strategies\.a_memory: /);
  assert.match(
    await refusal({ strategies: { a: { summary: '' } } }),
    /^strategies\.a\.summary: it /,
  );
  const strategies = { bad: (_: unknown, __: unknown, out: Float64Array) => void out.fill(-1) };
  assert.match(await refusal({ strategies, algorithm: 'bad' }), /^strategies\.bad: .* weight -1/);
  assert.match(
    await refusal({ protocols: { push: hearTwice } }),
    /^protocols\.push: push is a built-in protocol; give yours another name/,
  );
  assert.match(await refusal({ protocols: { 'a b': hearTwice } }), /^protocols\.a b: a protocol's/);
  assert.match(
    await refusal({ protocols: { a: { ...hearTwice, numbers: {} } } }),
    /^protocols\.a\.numbers\.message: it must be an integer/,
  );
  assert.match(await refusal({ protocol: 'hear' }), /unknown protocol "hear"/);
  assert.match(await refusal({}, 'ann bob\ncid\n'), /^graph\.txt, line 2: /);
  assert.match(await refusal({}, 3 as never), /^the graph must be a string/);
  const one = readFileSync(KARATE, 'utf8');
  const error = await readGraph(`${one}\n---\n${one}`, 'two.yaml').catch((error) => error);
  assert.match(error.message, /^two\.yaml: it has 2 graphs/);
});

test('readGraph takes a reading, checks it, and names its options', async () => {
  const table = '1 2 3\n2 3 4\n3 4 2\n';
  const { read } = await simulate(await readGraph(table, 'g', { columns: ['2', 3] }));
  assert.is(read, 'g: edge list, columns 2 and 3; 3 nodes, 3 edges, 1 component');
  const refusal = (reading: object, input: Parameters<typeof readGraph>[0] = table) =>
    readGraph(input, 'g', reading).then(() => '', String);
  assert.match(await refusal({ colums: [2, 3] }), 'did you mean columns?');
  assert.match(await refusal({ skipLines: -1 }), 'reading: skipLines: it must be an integer');
  assert.match(
    await refusal({ columns: [2, 3], weight: 'cost' }),
    "the readGraph option { weight: 'cost' }: the edges",
  );
  assert.match(
    await refusal({}, 'u,v\nann,bob\nbob,cid\n'),
    'If so, use the readGraph option { header: true }.',
  );
  const arcs = await readGraph('1 2\n2 1\n2 3\n');
  assert.match(arcs.read!.details[0], "(the readGraph option { direction: 'mutual' } drops");
  assert.match(
    await refusal({ header: true }, await readGraph('1 2')),
    'only when the graph is given as the content',
  );
});

test('runs that share lanes keep their order, their rounds and the reason of a signal', async () => {
  const ring = Array.from({ length: 60 }, (_, node) => `${node} ${(node + 1) % 60}\n`).join('');
  const options = { seed: 3, rounds: true, signal: new AbortController().signal };
  const many = await simulate(ring, { ...options, repetitions: 40 });
  // Too few for lanes.
  const few = await simulate(ring, { ...options, repetitions: 5 });
  assert.equal(many.rounds.slice(0, 5), few.rounds);
  assert.equal(
    many.rows.map((row) => [row.run, row.num_rounds]),
    many.rounds.map(({ length }, index) => [index + 1, length - 1]),
  );
  const signal = AbortSignal.timeout(100);
  assert.is(
    await simulate(ring, { repetitions: 1e6, signal }).catch((error) => error),
    signal.reason,
  );
});

test('a signal stops it, and warnings are those of the graph and the plan', async () => {
  const reason = new Error('enough');
  const options = { repetitions: 1_000_000, signal: AbortSignal.abort(reason) };
  assert.is(await simulate(PATH, options).catch((error) => error), reason);
  // A simulation that takes less time than runs may block the thread for.
  const short = { repetitions: 1, signal: options.signal };
  for (let i = 0; i < 3; i++) {
    assert.is(await simulate(PATH, short).catch((error) => error), reason);
  }
  const { read, warnings } = await simulate(`${PATH}ann ann\n`, {
    seed: 1,
    redraw: 'run',
    start: 'numbers',
  });
  assert.match(read, /^graph\.txt: .*1 self-loop/);
  assert.match(warnings.join('\n'), /{ redraw: 'run' } has no effect/);
  const estimated = await simulate(PATH, { algorithm: 'betweenness_weighted', sample: 2 });
  assert.match(estimated.warnings.join('\n'), /betweenness is estimated from 2 of 4 nodes/);
});

test('in time, the rows on a number of nodes are those of gossip run', () =>
  inFolder({}, async (folder) => {
    for (const protocol of ['plumtree', 'push-pull']) {
      const options = { nodes: 30, protocol, latency: 'regions', repetitions: 2, seed: 1 };
      const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);
      await gossip('run', ...flags, '--results', `${folder}/${protocol}`, '--format', 'csv');
      const files = Object.entries(filesBelow(`${folder}/${protocol}`));
      const [, csv] = files.find(([path]) => path.endsWith('runs.csv'));
      const { rows } = await simulate(options);
      assert.is(runsCsv(rows, csv.split('\n', 1)[0].split(',')), csv);
      assert.not('num_rounds' in rows[0]);
    }
  }));

test('a timed protocol can be a value, and its errors name the node', async () => {
  const once = {
    summary: 'only the source sends',
    counters: { got: 'copies' },
    publish: (node, item) => node.send(node.neighbors()[0], item, 10),
    receive: (node, from, item) => node.deliver(item, from) && node.count('got'),
  };
  const options = { protocol: 'once', protocols: { once }, source: 0, items: 3, repetitions: 1 };
  const [row] = (await simulate('0 1\n1 2', options)).rows;
  assert.equal(
    [row.delivered, row.converged, row.max_ms, row.got, row.id],
    [0.5, false, 50, 1, null],
  );
  const failure = (more) =>
    simulate('0 1', { ...options, ...more }).catch(({ message }) => message);
  assert.match(await failure({ rounds: true }), /^rounds: a timed simulation has no rounds/);
  assert.match(await simulate(options).catch(({ message }) => message), /^nodes: specify a number/);
  const broken = { ...once, receive: (node) => node.state.missing };
  assert.match(await failure({ protocols: { once: broken } }), /once.*node 1/);
});

test.run();
