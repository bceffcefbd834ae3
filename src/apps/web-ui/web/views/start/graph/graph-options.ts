import type { Example, Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Contents } from '../contents.ts';
import type { GraphChoice } from '../form.ts';

/** The available graphs, by source. */
export interface GraphOptions {
  readonly examples: readonly GraphChoice[];
  readonly files: readonly GraphChoice[];
  readonly stored: readonly GraphChoice[];
}

/** Returns the available graphs. If several stored graphs have the same name, only the newest is included. */
export function graphOptions(
  examples: readonly Pick<Example, 'name'>[],
  contents: readonly Contents[],
  simulations: readonly Pick<
    Simulation,
    'folder' | 'graphs' | 'hasManifest' | 'isWithoutGraph' | 'timestamp'
  >[],
): GraphOptions {
  const newest = simulations
    .filter(({ hasManifest, isWithoutGraph }) => hasManifest && !isWithoutGraph)
    .toSorted((a, b) => (a.timestamp < b.timestamp ? 1 : a.timestamp > b.timestamp ? -1 : 0));
  const stored = new Map<string, GraphChoice>();
  for (const { folder, graphs } of newest) {
    for (const name of graphs) {
      if (!stored.has(name)) stored.set(name, { kind: 'stored', folder, name });
    }
  }
  return {
    examples: examples.map(({ name }) => ({ kind: 'example', name })),
    files: contents.flatMap(({ graphs }) =>
      graphs.map((name) => ({ kind: 'file', name }) as const),
    ),
    stored: [...stored.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/**
 * Returns the selected graph, or the first of the server's if nothing is selected. Open files never change what a URL
 * means: if the selected one is gone, as after a reload, nothing takes its place.
 */
export function graphOrFirst(
  chosen: GraphChoice | null,
  { files, examples, stored }: GraphOptions,
): GraphChoice | null {
  if (chosen === null) return [...examples, ...stored][0] ?? null;
  const isGone = chosen.kind === 'file' && !files.some(({ name }) => name === chosen.name);
  return isGone ? null : chosen;
}

/**
 * Returns the examples and stored graphs that a Simulation in the opened files selects by name, but that none of the
 * files defines. Names that match no example or stored graph are skipped.
 */
export function missingGraphs(
  contents: readonly Contents[],
  { examples, stored }: Pick<GraphOptions, 'examples' | 'stored'>,
): GraphChoice[] {
  const namesInFiles = contents.flatMap(({ graphs }) => graphs);
  const selected = contents.flatMap(({ simulations }) => simulations.map(({ graph }) => graph));
  return [...new Set(selected)]
    .filter((name) => name !== '' && !namesInFiles.includes(name))
    .flatMap((name) => [...examples, ...stored].find((graph) => graph.name === name) ?? []);
}
