// node e2e/graph/measures.ts [--all] FILE…: computes our measures of every Graph resource in the files and of some
// generated graphs. measures.py compares them with networkx and numpy, and with the published graphProperties. Exits
// with 1 if anything differs.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type FamilyParameters, generate } from '../../src/graph/generators/index.ts';
import { type Graph, type GraphSource, numberOf } from '../../src/graph/index.ts';
import { measureGraph, measureNodes } from '../../src/graph/measures/index.ts';
import { iterateEdges } from '../../src/graph/writers.ts';
import { readResources } from '../../src/simulator/requests/index.ts';
import { python } from '../../testing/python.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';

/** Small graphs of all kinds, for which networkx computes every measure. */
const MADE: readonly [family: string, parameters: FamilyParameters][] = [
  ['complete', { nodeCount: 9 }],
  ['erdos-renyi', { nodeCount: 60, numEdges: 70 }],
  ['erdos-renyi', { nodeCount: 60, numEdges: 240 }],
  ['grid', { rows: 5, columns: 8 }],
  ['hypercube', { dimension: 5 }],
  ['path', { nodeCount: 9 }],
  ['random-regular', { nodeCount: 50, degree: 5 }],
  ['star', { nodeCount: 9 }],
];

const all = process.argv.includes('--all') ? ['--all'] : [];
const paths = process.argv.slice(2 + all.length);
const results: Record<string, unknown> = {};
for (const source of (await readResources(paths)).graphs) results[source.name] = await dump(source);
for (const [family, parameters] of MADE) {
  const { graph } = generate({ family, parameters, seed: 1, connect: 'none' });
  results[`${family} ${JSON.stringify(parameters)}`] = await dump({ graph, properties: {} });
}
const ours = join(temporaryFolder(), 'measures.json');
writeFileSync(ours, JSON.stringify(results));
python('e2e/graph/measures.py', ours, ...all);

async function dump({
  graph,
  properties,
  origin,
}: Pick<GraphSource, 'graph' | 'properties' | 'origin'>) {
  const { findings } = await measureGraph(graph, { seed: 1 });
  const { columns } = await measureNodes(graph, { seed: 1 });
  return {
    edges: [...iterateEdges(graph)],
    nodes: Object.fromEntries(
      [...columns].map(([name, scores]) => [name, byNumber(graph, scores)]),
    ),
    properties: Object.fromEntries([...findings].map(([name, { value }]) => [name, value])),
    // The properties of a generated graph also repeat its parameters.
    published: Object.fromEntries(
      Object.entries(properties).filter(
        ([name]) => findings.has(name) || !(name in (origin?.parameters ?? {})),
      ),
    ),
  };
}

function byNumber(graph: Graph, scores: ArrayLike<number> | null) {
  if (scores === null) return null;
  return Object.fromEntries(Array.from(scores, (score, node) => [numberOf(graph, node), score]));
}
