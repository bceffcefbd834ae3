import { basename } from 'node:path';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import { GossipError, spellError } from '../../../../base/errors/index.ts';
import { createCache } from '../../../../base/runtime/cache.ts';
import { createRunSetup, type RunSetup } from '../../../../simulator/index.ts';
import {
  findBetweennessSample,
  findMissingCode,
  listCustomCode,
  type Manifest,
  planFromManifest,
} from '../../../../simulator/manifests/index.ts';
import { toFlag } from '../../../../simulator/model/notation/to-flags.ts';
import type { Strategies } from '../../../../simulator/model/strategies.ts';
import { createStrategies } from '../../../../simulator/model/strategies.ts';
import { manifestKey } from '../../../../simulator/results/index.ts';
import { spellLabel } from '../../web/labels.ts';
import type { GraphAnalyzer } from './graph-analyzer.ts';
import type { StoredGraph } from './stored-graphs.ts';

/** The setup for replaying runs, or the reason why they cannot be replayed. */
export type Prepared = RunSetup | { readonly problem: string };

/** Prepares to replay the runs of an execution (numbered from 1) on a graph. The simulation must have a manifest. */
export type PrepareRuns = (
  simulation: StoredSimulation,
  graph: StoredGraph,
  execution: number,
) => Promise<Prepared>;

/**
 * The capacity of the cache, as the total number of nodes and edge endpoints in the cached graphs. Each node or
 * endpoint takes up to 8 bytes.
 */
const MAX_CACHED = 4_000_000;

/** Creates a `PrepareRuns` function that caches its results. */
export function createPrepareRuns(strategies: Strategies, analyzer: GraphAnalyzer): PrepareRuns {
  const known = createCache<Prepared>({ most: MAX_CACHED, sizeOf: cacheWeight });

  async function prepare(
    folder: string,
    manifest: Manifest,
    { source }: StoredGraph,
    execution: number,
  ): Promise<RunSetup> {
    const place = manifestKey(folder);
    const plan = await planFromManifest(manifest, place, [source], strategies);
    const measurer = analyzer.measurer(findBetweennessSample(manifest));
    const options = { measurer, notice: () => {} };
    // The cache does not count the memory of the setup's origin.
    const { host, run } = await createRunSetup(plan, manifest, 0, execution - 1, options);
    return { host, run };
  }

  return (simulation, graph, execution) => {
    const { folder, algorithm } = simulation;
    const manifest = simulation.manifest!;
    const key = JSON.stringify([folder, manifest.id, graph.sha256, execution]);
    return known.get(key, async () => {
      const missing = codeProblem(manifest, algorithm, strategies);
      if (missing !== null) return { problem: missing };
      try {
        return await prepare(folder, manifest, graph, execution);
      } catch (error) {
        if (!(error instanceof GossipError) || error.code !== 'input') throw error;
        // Do not reveal this server's file paths to callers.
        const files = listCustomCode(manifest).map(({ kind, name }) =>
          (kind === 'strategy' ? strategies : strategies.protocols).fileOf(name),
        );
        const hide = (text: string, file: string) => text.replaceAll(file, basename(file));
        return { problem: files.reduce(hide, spellError(error, spellLabel).message) };
      }
    });
  };
}

/**
 * Returns an error message if this server lacks the strategy or protocol of a simulation, and null otherwise. It does
 * not try to locate the missing source files.
 */
function codeProblem(manifest: Manifest, algorithm: string, strategies: Strategies): string | null {
  if (manifest.protocol?.isExecutable)
    return `${manifest.spec.protocol} is an executable, which this server never loads, so only the outcomes of its runs are available`;
  const missing = findMissingCode(manifest, strategies);
  if (missing !== null) {
    const { kind, name, option, sha256 } = missing;
    return `${name} is a custom ${kind} that this server does not have (load it with ${toFlag(option)}; its file must have the SHA-256 ${sha256})`;
  }
  // A custom strategy can hide a built-in one, whose runs can still be replayed.
  return [...strategies.names(), ...createStrategies().names()].includes(algorithm)
    ? null
    : `this version of gossip has no algorithm ${algorithm}`;
}

function cacheWeight(prepared: Prepared): number {
  if ('problem' in prepared) return 1;
  const { nodeCount, neighbors } = prepared.host.graph;
  return nodeCount + neighbors.length;
}
