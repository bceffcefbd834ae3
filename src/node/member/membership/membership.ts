import type { HttpTransport } from '../../../transport/http.ts';
import type { NodeSettings } from '../../settings.ts';
import type { Store } from '../store/store.ts';
import { createGraph } from './graph.ts';
import { createMembers } from './members.ts';
import type { Calls, Neighbors, Topology } from './neighbors.ts';
import { createSeeds, type ResolveSeed } from './seeds.ts';

/** What a topology needs of its node. */
interface TopologyParts {
  readonly neighbors: Neighbors;
  readonly calls: Calls;
  readonly store: Store;
  readonly origin: number;
  readonly transport: HttpTransport;
}

/**
 * Creates the topology of members if the settings have seeds, and otherwise that of a graph.
 *
 * @param needsMeasures whether the node's strategy reads any
 */
export function createTopology(
  { neighbors, calls, store, origin, transport }: TopologyParts,
  settings: NodeSettings,
  needsMeasures: boolean,
  resolveSeed: ResolveSeed,
): Topology {
  /** Returns this node as others would list it, once that is known. */
  function contact(): string | undefined {
    const address = settings.advertise ?? transport.address();
    if (address !== undefined) return `${settings.name}=${address}`;
    return settings.transport && settings.name;
  }

  if (settings.seeds.length === 0)
    return createGraph(neighbors, calls, contact, origin, needsMeasures, settings);
  const seeds = createSeeds(neighbors, calls, origin, resolveSeed, settings);
  return createMembers(neighbors, calls, contact, { store, origin, seeds }, settings);
}
