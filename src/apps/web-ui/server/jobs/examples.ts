import { readFile } from 'node:fs/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import type { ExampleSchema } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { resolveProgramFile } from '../../../../base/runtime/index.ts';
import type { NamedBytes } from '../../../../simulator/requests/index.ts';
import { toYaml } from '../../../../simulator/requests/to-yaml.ts';

interface Example {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  readonly nodes: number;
  readonly edges: number;
  readonly repetitions: number;
  readonly source: number | 'max-degree';
  readonly algorithms: readonly string[];
}

/**
 * The examples. Each has a graph file in examples/. The simulations of an example share their start values, so that
 * they can be compared.
 */
const EXAMPLES: readonly Example[] = [
  {
    name: 'karate',
    title: "Zachary's karate club",
    summary:
      'Members of a karate club who met outside the club, before it split in two (Zachary 1977). A value reaches everyone within a few rounds. Does it spread faster if nodes remember their earlier partners?',
    nodes: 34,
    edges: 78,
    repetitions: 100,
    source: 16,
    algorithms: ['default', 'default_complex_memory'],
  },
  {
    name: 'gnutella',
    title: 'Gnutella',
    summary:
      'A published sample of the Gnutella peer-to-peer network in August 2002: long chains of hosts with few neighbors. If nodes remember their earlier partners, a value needs about 25 % fewer rounds to spread.',
    nodes: 1000,
    edges: 1170,
    repetitions: 30,
    source: 'max-degree',
    algorithms: ['default', 'default_complex_memory', 'eigenvector_weighted'],
  },
  {
    name: 'holme-kim',
    title: 'Holme-Kim graph',
    summary:
      'A published graph with hubs and triangles. A value needs only a quarter as many rounds to spread if nodes prefer neighbors that lie on many shortest paths.',
    nodes: 1000,
    edges: 1145,
    repetitions: 30,
    source: 'max-degree',
    algorithms: ['default', 'default_complex_memory', 'betweenness_weighted'],
  },
];

/** Returns the examples for GetServer. */
export function examples(): MessageInitShape<typeof ExampleSchema>[] {
  return EXAMPLES.map(({ name, title, summary, nodes, edges, ...example }) => ({
    name,
    title,
    summary,
    nodes,
    edges,
    simulations: example.algorithms.map((algorithm) =>
      createSimulationFile(name, algorithm, example),
    ),
  }));
}

/** Reads the graph file of an example. Returns null for an unknown example. */
export async function exampleFile(name: string): Promise<NamedBytes | null> {
  if (!EXAMPLES.some((example) => example.name === name)) return null;
  const file = `examples/${name}.yaml`;
  return { name: file, content: await readFile(resolveProgramFile(file)) };
}

function createSimulationFile(
  graph: string,
  algorithm: string,
  { repetitions, source }: Pick<Example, 'repetitions' | 'source'>,
): { name: string; content: Uint8Array } {
  const name = `${graph}-${algorithm.replaceAll('_', '-')}`;
  const weighting = algorithm.includes('weighted') && { weightingParamA: [0] };
  const spec = { algorithm, ...weighting, repetitions, start: 'source', source, seed: 1 };
  return {
    name: `${name}.yaml`,
    content: new TextEncoder().encode(toYaml([{ name, graph, spec }])),
  };
}
