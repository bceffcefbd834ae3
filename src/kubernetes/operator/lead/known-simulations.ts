import type { RawSimulation } from '../../api/index.ts';
import { type ParsedSimulation, parseRawSimulation } from '../simulation.ts';

/**
 * A cache of all Simulations. It holds the newest version of each, whether received from the watch or written by this
 * process.
 */
export interface KnownSimulations {
  /** Returns the newest version, or null if the key is unknown. */
  get(key: string): RawSimulation | null;
  parsed(key: string): ParsedSimulation | null;
  all(): ParsedSimulation[];
  /** Counts the Simulations in each state. */
  states(): Record<string, number>;
  /**
   * Records a version of a Simulation that this process has written, but that the Kubernetes watch has not reported
   * yet.
   */
  written(key: string, simulation: RawSimulation): void;
}

/** Creates a cache that merges the watched Simulations with the versions that this process writes. */
export function knownSimulations(watched: ReadonlyMap<string, RawSimulation>): KnownSimulations {
  const written = new Map<string, RawSimulation>();
  /** The parsed Simulations. Each version is parsed once. */
  const cache = new WeakMap<RawSimulation, ParsedSimulation>();

  function get(key: string): RawSimulation | null {
    const cached = watched.get(key);
    const local = written.get(key);
    if (cached === undefined || local === undefined || !isNewer(local, cached)) {
      written.delete(key);
      return cached ?? null;
    }
    return local;
  }

  function parsed(key: string): ParsedSimulation | null {
    const simulation = get(key);
    if (simulation === null) return null;
    const known = cache.get(simulation) ?? parseRawSimulation(simulation);
    cache.set(simulation, known);
    return known;
  }

  const all = () => [...watched.keys()].map(parsed).filter((simulation) => simulation !== null);

  return {
    get,
    parsed,
    all,
    states() {
      const counts: Record<string, number> = {};
      for (const { status } of all()) {
        const state = status.state ?? 'New';
        counts[state] = (counts[state] ?? 0) + 1;
      }
      return counts;
    },
    written: (key, simulation) => void written.set(key, simulation),
  };
}

/**
 * Whether the first argument is a newer version of the same object than the second. Resource versions are compared as
 * increasing integers.
 */
function isNewer(simulation: RawSimulation, other: RawSimulation): boolean {
  if (simulation.metadata?.uid !== other.metadata?.uid) return false;
  const [a = '', b = ''] = [simulation, other].map(({ metadata }) => metadata?.resourceVersion);
  return a.length === b.length ? a > b : a.length > b.length;
}
