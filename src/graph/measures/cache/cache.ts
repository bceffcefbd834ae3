import { type Key, sequence } from '../../../base/random/index.ts';
import { createDiskCache } from '../../../base/runtime/index.ts';
import { contentHash } from '../../content-hash.ts';
import type { Graph } from '../../graph.ts';
import { type Betweenness, betweenness } from '../betweenness/betweenness.ts';
import type { SumOptions } from '../betweenness/betweenness-sum.ts';
import { sumInThreads } from '../betweenness/betweenness-threads.ts';
import { type Distances, distancesFrom } from '../distances.ts';
import { eigenvector } from '../eigenvector.ts';
import type { Scores } from '../finding.ts';
import { communities } from '../louvain.ts';
import { allNodes, drawPivots } from '../pivots.ts';
import { ALGORITHMS } from './algorithms.ts';

/** The node sample for an estimate: its size, and the random key used to draw it. */
export interface PivotSample {
  readonly count: number;
  readonly key: Key;
}

/** Options of the cache. */
export interface MeasureCacheOptions {
  /** Ignore the cache: compute everything, and store nothing. */
  readonly anew?: boolean;
  /**
   * The size up to which graphs are not cached, measured as nodes + 2 * edges. For such graphs, computing a result is
   * as fast as reading it from a file.
   */
  readonly small?: number;
  /** A result is stored only if computing it took at least this many milliseconds. */
  readonly notable?: number;
}

const MAX_BYTES = 2 ** 28;

/**
 * Provides the node measures that can be slow to compute. Slow results are stored in the folder named by the
 * GOSSIP_CACHE environment variable, where later processes find them. If the variable is unset or empty, nothing is
 * stored.
 */
export function cachedMeasures(
  graph: Graph,
  { anew = false, small = 10_000, notable = 100 }: MeasureCacheOptions = {},
) {
  const { nodeCount, neighbors } = graph;
  const folder = process.env.GOSSIP_CACHE;
  const cache =
    folder && !anew && nodeCount + neighbors.length > small
      ? createDiskCache(folder, MAX_BYTES)
      : null;
  let edges: string | undefined;

  /**
   * Looks up a result by name. `known` is the cached result, if any. `store` caches a newly computed result, but only
   * if at least `notable` ms have passed since the lookup.
   */
  function lookUp<T>(name: string): { known: T | undefined; store: (computed: T) => T } {
    if (cache === null) return { known: undefined, store: (computed) => computed };
    // Results are stored by node index, so labels do not matter.
    edges ??= Buffer.from(contentHash({ ...graph, numbers: null, labels: null })).toString('hex');
    // The key includes the CPU architecture, because arrays are stored in native byte order and different machines may
    // share the cache folder.
    const key = `${ALGORITHMS} ${process.arch} ${edges} ${name}`;
    const known = cache.read(key) as T | undefined;
    const begin = performance.now();
    return {
      known,
      store(computed) {
        if (performance.now() - begin >= notable) cache.write(key, computed);
        return computed;
      },
    };
  }

  /** Returns the sample if it is a proper subset of the nodes, and otherwise undefined. */
  const toPartialSample = (sample?: PivotSample) =>
    sample !== undefined && sample.count < nodeCount ? sample : undefined;
  const formatSample = (part?: PivotSample) =>
    part === undefined ? 'exact' : `from ${part.count} ${formatKey(part.key)}`;

  return {
    /** Checks whether exact betweenness is in the cache. */
    knowsBetweenness: () => lookUp('betweenness exact').known !== undefined,

    /** Computes betweenness, exactly unless a sample is given. */
    async betweenness({ sample, ...options }: SumOptions & { sample?: PivotSample }) {
      const part = toPartialSample(sample);
      const { known, store } = lookUp<Betweenness>(`betweenness ${formatSample(part)}`);
      const pivots = part && { count: part.count, draw: sequence(part.key) };
      return known ?? store(await betweenness(graph, { ...options, sample: pivots }, sumInThreads));
    },

    /** Computes distances from all nodes or from a sample. */
    distances(sample: PivotSample): Distances {
      const part = toPartialSample(sample);
      const { known, store } = lookUp<Distances>(`distances ${formatSample(part)}`);
      if (known !== undefined) return known;
      const sources =
        part === undefined
          ? allNodes(nodeCount)
          : drawPivots(nodeCount, part.count, sequence(part.key));
      return store(distancesFrom(graph, sources));
    },

    /** Finds communities, using the random stream of the given key. */
    communities(key: Key): Uint32Array {
      const { known, store } = lookUp<Uint32Array>(`communities ${formatKey(key)}`);
      return known ?? store(communities(graph, sequence(key)));
    },

    eigenvector(): Scores {
      const { known, store } = lookUp<Scores>('eigenvector');
      return known ?? store(eigenvector(graph));
    },
  };
}

function formatKey({ k0, k1 }: Key): string {
  return `${k0} ${k1}`;
}
