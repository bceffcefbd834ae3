import {
  listCustomCode,
  MAX_MANIFEST_BYTES,
  type Manifest,
} from '../../../simulator/manifests/index.ts';
import {
  averageKey,
  changesKey,
  codeObjects,
  gexfKey,
  gifKey,
  graphKey,
  historyKey,
  manifestKey,
  nodesKey,
  parseBlockKey,
  pngKey,
  type RunPlace,
  runKey,
  runsCsvKey,
  summaryKey,
  timingsCsvKey,
  traceKey,
} from '../../../simulator/results/index.ts';
import { isSearchKey, MAX_SEARCH_BYTES } from '../searches.ts';

const MIB = 2 ** 20;

/** Maximum size of each kind of object, in bytes. Objects that are parsed have lower limits. */
export const MAX_BYTES_BY_KIND = {
  manifest: MAX_MANIFEST_BYTES,
  search: MAX_SEARCH_BYTES,
  // Code may be a WebAssembly module or a compiled executable.
  code: 256 * MIB,
  summary: 16 * MIB,
  average: 16 * MIB,
  run: 16 * MIB,
  block: 256 * MIB,
  runs: 256 * MIB,
  graph: 256 * MIB,
  picture: 256 * MIB,
  trace: 256 * MIB,
  nodes: 1024 * MIB,
  timings: 1024 * MIB,
  history: 1024 * MIB,
} as const;

/** The kind of an object in a simulation. */
export type ObjectKind = keyof typeof MAX_BYTES_BY_KIND;

/** A simulation in an archive. */
export interface ArchivedSimulation {
  readonly folder: string;
  readonly name: string;
  /** Null for results of the original Python implementation, which have no manifest. */
  readonly manifest: Manifest | null;
}

/**
 * Matches the graph name, execution number and run number in a storage key. A graph name is normally a DNS-1123
 * subdomain, but it may also end in the name of an algorithm.
 */
const RUN_FOLDER_PATTERN =
  /^[^/]+\/(?:_gossip\/)?([a-z0-9][a-z0-9.-]*)(?:\/exec-([1-9]\d{0,8}))?(?:\/run-([1-9]\d{0,8}))?\//;

/** Extracts the graph name, execution number and run number from an object's key. */
export function runOfObject(key: string): Pick<RunPlace, 'graph' | 'execution' | 'run'> {
  const [, graph, execution = 1, run = 1] = RUN_FOLDER_PATTERN.exec(key)!;
  return { graph, execution: Number(execution), run: Number(run) };
}

/** Creates a function that returns the kind of an object by its key, or null if the simulation has no such object. */
export function createObjectClassifier({
  folder,
  name: simulation,
  manifest,
}: ArchivedSimulation): (key: string) => ObjectKind | null {
  const graphs = new Set(manifest?.graphs.map(({ name }) => name));
  const codes = manifest === null ? [] : listCustomCode(manifest);
  const codeKeys = codes.flatMap((code) => [...codeObjects(folder, code).keys()]);
  const simulationWideKinds = new Map<string, ObjectKind>([
    [manifestKey(folder), 'manifest'],
    [runsCsvKey(folder), 'runs'],
    [timingsCsvKey(folder), 'timings'],
    ...codeKeys.map((key): [string, ObjectKind] => [key, 'code']),
  ]);

  return (key) => {
    if (isSearchKey(key)) return 'search';
    const [, graph, execution, run] = RUN_FOLDER_PATTERN.exec(key) ?? [];
    if (graph === undefined) return simulationWideKinds.get(key) ?? null;
    if (manifest !== null && !graphs.has(graph)) return null;
    // Without a manifest, only the key shows whether there are several executions or repetitions.
    const several = (part: string | undefined) =>
      part === undefined ? 1 : Number.MAX_SAFE_INTEGER;
    const place: RunPlace = {
      simulation,
      folder,
      graph,
      execution: Number(execution ?? 1),
      executions: manifest?.executions.length ?? several(execution),
      run: Number(run ?? 1),
      repetitions: manifest?.spec.repetitions ?? several(run),
    };
    const { executions, repetitions } = place;
    if (place.execution > executions || place.run > repetitions) return null;
    const block = parseBlockKey(key);
    if (block !== null) return block.last <= executions * repetitions ? 'block' : null;
    return manifest?.spec.live && key === traceKey(place) ? 'trace' : kindIn(place, key);
  };
}

function kindIn(place: RunPlace, key: string): ObjectKind | null {
  const [, round] = /-round-(\d{1,9})\.gexf$/.exec(key) ?? [];
  const kinds: Readonly<Record<string, ObjectKind>> = {
    [summaryKey(place)]: 'summary',
    [averageKey(place)]: 'average',
    [historyKey(place)]: 'history',
    [changesKey(place)]: 'history',
    [runKey(place)]: 'run',
    [graphKey(place)]: 'graph',
    [nodesKey(place)]: 'nodes',
    [gexfKey(place, Number(round))]: 'picture',
    [gifKey(place)]: 'picture',
    [pngKey(place)]: 'picture',
  };
  return Object.hasOwn(kinds, key) ? kinds[key] : null;
}
