/** Takes the defaults of `latency` and `upload` from what a timed simulation's graphs and node table state. */
import { inputError, joinMessages, msg, setting } from '../../base/errors/index.ts';
import { LATITUDE, LATITUDE_FIRST, LONGITUDE_FIRST } from '../../graph/formats/position-names.ts';
import type { GraphSource } from '../../graph/index.ts';
import { attributeTexts } from '../../graph/node-data/attributes.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { createRegionSearch, SHIPPED_REGIONS } from '../model/time/regions.ts';
import { DEFAULT_LATENCY } from '../plan/model/time-settings.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { hasAllPairs, listOfferedLatencies } from './latency/edges.ts';
import { FIELD } from './latency/form.ts';
import { REGION } from './latency/regions.ts';
import { findUploadAttribute } from './uploads.ts';

/**
 * Sets `latency` and `upload` where the user did not. A stored Simulation is returned unchanged.
 *
 * @throws GossipError `input` if the graphs offer several latencies
 */
export function withStatedNetwork(
  simulation: SimulationSource,
  graphs: readonly GraphSource[],
  { protocol }: LoadedProtocol,
): SimulationSource {
  const { spec, isStored, hasDefaultLatency } = simulation;
  if (isStored) return simulation;
  const isOpen = hasDefaultLatency || (spec.latency ?? spec.regions) === undefined;
  const latency = isOpen ? findLatency(graphs, isMembership(protocol)) : undefined;
  const hasUploads = graphs.some((source) => findUploadAttribute(source) !== undefined);
  const upload = spec.upload ?? (hasUploads ? 'nodes' : undefined);
  return {
    ...simulation,
    spec: { ...spec, ...(latency && { latency }), ...(upload && { upload }) },
  };
}

function findLatency(graphs: readonly GraphSource[], needsAllPairs: boolean): string | undefined {
  const stated = graphs.flatMap((source): (string | undefined)[] => {
    const onEdges = needsAllPairs && !hasAllPairs(source) ? [] : listOfferedLatencies(source);
    const choices = onEdges.filter(({ isStated }) => isStated).map(({ latency }) => latency);
    return choices.length > 0 ? choices : [findLocations(source)];
  });
  if (new Set(stated).size < 2) return stated[0];
  const choices = Array.from(new Set(stated), (latency = DEFAULT_LATENCY) => setting({ latency }));
  const fix = graphs.length > 1 ? ', or simulate each graph separately' : '';
  throw inputError(
    msg`it is unclear which latencies to take from the ${graphs.length > 1 ? 'graphs' : 'graph'}: use ${joinMessages(choices, ' or ')}${fix}`,
    FIELD,
  );
}

/** Returns the latency that the locations in a node table imply. Regions such as "north" imply none. */
function findLocations(source: GraphSource): string | undefined {
  const findColumn = (pattern: RegExp) =>
    source.nodeTable?.columns.find((name) => pattern.test(name));
  const column = findColumn(REGION);
  const find = createRegionSearch(SHIPPED_REGIONS.names);
  if (column && attributeTexts(source, column)?.some((text) => find(text) !== undefined))
    return 'regions';
  return [LATITUDE, LATITUDE_FIRST, LONGITUDE_FIRST].some(findColumn) ? 'distance' : undefined;
}
