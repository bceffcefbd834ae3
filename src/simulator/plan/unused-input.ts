/** Accounts for what a graph's file gave: a part of the plan reads it, or a notice says that none does. */

import { type Message, msg, setting } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { isTimed } from '../model/settings.ts';
import { parseForm } from '../networks/latency/form.ts';
import { REGION } from '../networks/latency/regions.ts';
import { formatGraphNames, type Planned } from './notices.ts';
import { reportUnusedEdgeData } from './unused-edge-data.ts';

/**
 * For each property of a graph, the function that reports it if the plan does not read it. Otherwise, the reason why
 * it needs none.
 */
export const ACCOUNTS: Record<keyof GraphSource, string | ((plan: Planned) => Message[])> = {
  graph: unusedEdges,
  listedEdges: reportUnusedEdgeData,
  attributes: 'withStatedNetwork reads the uploads unless a setting replaces them',
  numericAttributes: 'part of attributes',
  nodeTable: unusedRegions,
  valueList: 'resolveStart reads it unless a setting replaces it',
  communities: 'the setting "communities" chooses between these and detected ones',
  isComplete: 'part of graph',
  hasAddedValues: 'part of valueList',
  title: 'part of listedEdges',
  cellUnits: 'part of listedEdges',
  converted: 'part of listedEdges',
  usedAttributes: 'what the parts of the plan declare that they read',
  usedEdgeAttributes: 'what the parts of the plan declare that they read',
  reading: 'obeyed by the reader',
  hasOneWayArcs: 'refused by withEpidemic',
  read: 'printed, with the direction of edges',
  warnings: 'printed',
  name: 'metadata',
  labels: 'metadata',
  graphType: 'metadata',
  origin: 'metadata',
  properties: 'metadata',
  adjacencyText: 'metadata',
  file: 'metadata',
};

/** Returns the notices about the data of a plan's graphs that it does not read. */
export function reportUnusedInput(plan: Planned): Message[] {
  return [...new Set(Object.values(ACCOUNTS))].flatMap((report) =>
    typeof report === 'string' ? [] : report(plan),
  );
}

function unusedEdges({ graphs, protocol }: Planned): Message[] {
  const listed = graphs.filter(({ source }) => source.graph.edgeCount > 0);
  if (listed.length === 0 || !isMembership(protocol.protocol)) return [];
  return [
    `${formatGraphNames(listed)}: ${protocol.name} ignores the edges of the graph, because in this protocol nodes find their peers themselves`,
  ];
}

/** Returns a notice if a node table's regions have no latencies, or if it has none of the regions that do. */
function unusedRegions({ graphs, spec, given }: Planned): Message[] {
  if (!isTimed(spec) || spec.nodeTable === undefined) return [];
  const { kind } = parseForm(spec);
  const hasRegions = graphs.some(({ source }) =>
    source.nodeTable?.columns.some((name) => REGION.test(name)),
  );
  if (hasRegions && kind === undefined && given.latency === undefined)
    return [
      msg`the node table's regions are not built in, so all nodes are ${spec.latency!} apart; give a table of their latencies in ${setting('latency')}`,
    ];
  if (kind !== 'regions' || spec.nodes === undefined || hasRegions || spec.regions?.byName)
    return [];
  return [
    'the node table has no column named "region", so the nodes are divided evenly among the regions, in row order',
  ];
}
