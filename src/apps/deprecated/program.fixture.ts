import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as graphs from './graph.ts';
import * as strategies from './strategies.ts';

const LOW_DEGREE = `export default {
  summary: 'prefers small neighbors',
  parameters: { power: { type: 'number', description: 'how much', default: 2, minimum: 0 } },
  measures: ['degree'],
  weigh({ degree, measures }, { power }, out) {
    for (let k = 0; k < degree; k++) out[k] = measures.degree[k] ** -power;
  },
};`;

const GRAPH_FILES = {
  'plain.txt': '4 2\n2 9\n9 4\n9 9\n',
  'packed.edges.gz': gzipSync('ann bo\nbo cy\n'),
  'mixed.txt': '# friends\n0 1\n1\t2 # met once\n2 , 3 0.5\n3 0 {}\r\n',
  'uneven.csv': '"Al Fa", Bo Ba ,1.5\nBo Ba,"Cy"\n',
  'lists.adjlist': '0 1 2\n1 2\n3\n',
  'drawn.gexf':
    '<gexf><graph><nodes><node id="a"/><node id="b"/></nodes><edges><edge source="a" target="b"/></edges></graph></gexf>',
  'drawn.graphml':
    '<graphml><graph edgedefault="undirected"><node id="a"/><node id="b"/><edge source="a" target="b"/></graph></graphml>',
};

const nowhere: graphs.Locate = () => undefined;

/**
 * For tests: calls of every function that commit ffea970 exported, as its programs made them. ffea970.json has what they
 * returned there. The wording of messages and summaries may change, so it is left out.
 */
export const CALLS: Readonly<Record<string, () => unknown>> = {
  'createGraphBuilder builds from numbers and texts': () => [
    build([7, 3], [3, 3], [3, 7], [9, 7]),
    build(['ä', 1], [1, 'b']),
  ],
  'graphFromEdges builds from arrays': () => twoParts(),
  'functions of a graph describe it'() {
    const { graph } = build([7, 3], [9, 7], [20, 21]);
    const { count, sizes } = graphs.components(graph);
    return {
      count,
      sizes,
      lines: graphs.adjacencyLines(graph),
      text: graphs.adjacencyText(graph),
      degree: graphs.degreeOf(graph, 1),
      number: graphs.numberOf(graph, 1),
      reverse: graphs.reverseEdges(graph),
    };
  },
  'contentHash and wordsOfHash give the same hashes': () =>
    [twoParts(), build([7, 3]).graph, build(['ä', 'b']).graph]
      .map(graphs.contentHash)
      .map((hash) => [Buffer.from(hash).toString('hex'), graphs.wordsOfHash(hash)]),
  'sourceHash takes a source that the program made': () =>
    [null, '1 0,2 1,4 3'].map((adjacencyText) =>
      graphs.sourceHash({
        name: 'own',
        labels: {},
        graph: twoParts(),
        graphType: 'own',
        valueList: '1,2,3,4,5',
        properties: { b: 1, a: 'x' },
        adjacencyText,
        file: 'own.txt',
        warnings: [],
      }),
    ),
  'isGraphFile chooses the same files': () =>
    [
      ...Object.keys(GRAPH_FILES),
      'A.TSV',
      'a.el',
      'a.edgelist',
      'a.adj',
      'package.json',
      'a.yaml',
      'a.txt/b',
    ].filter(graphs.isGraphFile),
  'nameProblem accepts the same names': () =>
    ['a.b-c', 'A', 'a..b', 'a'.repeat(254)].map((name) => graphs.nameProblem(name) === null),
  'readGraphFile reads each format': () =>
    inFolder(GRAPH_FILES, (folder) =>
      Promise.all(
        Object.keys(GRAPH_FILES).map(async (name) =>
          graphs.sourceHash(await graphs.readGraphFile(join(folder, name))),
        ),
      ),
    ),
  'readGraphFile reads chunks': async () => graphs.sourceHash(await readChunks('0 1\n1', ',2\n')),
  'readGraphFile refuses a line with one label': () => errorOf(() => readChunks('0 1\n2\n')),
  'parseGraphResource reads a resource'() {
    const spec = {
      adjacencyList: ['0 1 2,', '1 2', '2'],
      nodeLabels: ['a', 'b', 'c'],
      valueList: '5,6,7',
      graphProperties: { p: 0.5 },
    };
    const source = graphs.parseGraphResource(resource(spec), 'g.yaml', nowhere);
    return [
      source,
      graphs.sourceHash(source),
      graphs.graphSourceObject(resource(spec), 'g.yaml', nowhere),
    ];
  },
  'parseGraphResource names the invalid field': () =>
    errorOf(() => graphs.parseGraphResource(resource({ adjacencyList: [1] }), 'g.yaml', () => 3)),
  async 'graphSourceObject and graphFromObject join a resource and its object'() {
    const object = graphs.graphSourceObject(
      resource({ source: { object: 'graphs/g.txt', nodes: 3 } }),
      'g.yaml',
      nowhere,
    )!;
    return [object, graphs.graphFromObject(object, await readChunks('0 1\n1 2\n'))];
  },

  'MEASURES lists the measures': () => strategies.MEASURES,
  'knowledge takes measures': () =>
    ([[], ['degree'], ['degree', 'hubScore']] as const).map(strategies.knowledge),
  'parseAlgorithmName splits names': () =>
    ['a', 'a_memory', 'a_complex_memory'].map(strategies.parseAlgorithmName),
  'every algorithm of openStrategies weighs a view that the program made': () =>
    inFolder({ 'low_degree.mjs': LOW_DEGREE }, async (folder) => {
      const opened = strategies.openStrategies([folder]);
      return (await Promise.all(opened.names().map(opened.load))).map(
        ({ name, base, memory, file, sha256, strategy, parameters }) => {
          const measures = Object.fromEntries(
            strategy.measures.map((measure) => [
              measure,
              measure === 'sameCommunity' || measure === 'community'
                ? Float64Array.of(1, 0)
                : Float64Array.of(0.25, 0.5),
            ]),
          );
          const out = new Float64Array(2);
          strategy.weigh(
            { degree: 2, measures } as strategies.View,
            strategies.checkParameters(name, parameters, {}),
            out,
          );
          return [name, base, memory, basename(file), sha256, ...out].join(' ');
        },
      );
    }),
  'loadStrategyFile and describeStrategy take what the program made': () =>
    inFolder({ 'low_degree.mjs': LOW_DEGREE }, async (folder) => {
      const [{ strategy, sha256 }] = await Promise.all(
        [join(folder, 'low_degree.mjs')].map(strategies.loadStrategyFile),
      );
      const own: strategies.Strategies = {
        names: () => ['own'],
        load: async (name) => ({
          name,
          base: name,
          memory: 'none',
          strategy,
          file: '',
          sha256,
          parameters: strategy.parameters,
        }),
      };
      return [
        sha256 === createHash('sha256').update(LOW_DEGREE).digest('hex'),
        await strategies.describeStrategy(own, 'own'),
        strategies.checkStrategy(strategy),
      ];
    }),
  'checkStrategy finds broken rules': () =>
    strategies
      .checkStrategy({
        summary: 'broken',
        parameters: {},
        measures: [],
        weigh: (view, _, out) => void out.fill(-view.measures.degree[0]),
      })
      .map(({ check }) => check),
  async 'executions, checkParameters and zodOfParameter check parameters'() {
    const algorithm = await strategies.openStrategies().load('weighted_factor_memory');
    const { name, parameters } = algorithm;
    return [
      strategies.executions(algorithm, { priorPartnerFactor: [0, 1], factor: [2, 3] }),
      strategies.checkParameters(name, parameters, { factor: 4 }),
      await errorOf(() => strategies.checkParameters(name, parameters, { factr: 4 })),
      [0.5, 2, 'a'].map(
        (value) =>
          strategies.zodOfParameter(parameters.priorPartnerFactor).safeParse(value).success,
      ),
    ];
  },
};

/** For tests: returns the result of a call as JSON has it, with typed arrays as lists. */
export async function resultOf(call: () => unknown): Promise<unknown> {
  return JSON.parse(
    JSON.stringify(await call(), (_, value) =>
      ArrayBuffer.isView(value) ? [...(value as Uint8Array)] : value,
    ),
  );
}

function build(...edges: readonly [graphs.Label, graphs.Label][]): graphs.BuiltGraph {
  const builder: graphs.GraphBuilder = graphs.createGraphBuilder();
  builder.addNode(edges[0][1]);
  for (const [a, b] of edges) builder.addEdge(a, b);
  return builder.build();
}

function twoParts(): graphs.Graph {
  return graphs.graphFromEdges(5, Uint32Array.of(0, 1, 3), Uint32Array.of(1, 2, 4));
}

function resource(spec: object): object {
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name: 'g', labels: { series: 's' } },
    spec,
  };
}

function readChunks(...texts: readonly string[]): Promise<graphs.GraphSource> {
  async function* chunks() {
    for (const text of texts) yield Buffer.from(text);
  }
  return graphs.readGraphFile('not-on-disk.txt', chunks());
}

async function errorOf(call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    const { name, code, field } = error as Record<string, unknown>;
    return { name, code, field };
  }
}

async function inFolder(
  files: Readonly<Record<string, string | Uint8Array>>,
  use: (folder: string) => Promise<unknown>,
): Promise<unknown> {
  const folder = mkdtempSync(join(tmpdir(), 'gossip-'));
  try {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
