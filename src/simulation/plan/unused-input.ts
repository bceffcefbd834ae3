/** Accounts for what a graph's file gave: a part of the plan reads it, or a notice says that none does. */

import { type Message, msg, setting } from '../../base/errors/index.ts';
import { LATITUDE, LATITUDE_FIRST, LONGITUDE_FIRST } from '../../graph/formats/position-names.ts';
import type { GraphSource } from '../../graph/index.ts';
import { isMembership } from '../../model/protocols/timed-protocol.ts';
import { isTimed } from '../../model/settings.ts';
import { parseForm } from '../networks/latency/form.ts';
import { REGION } from '../networks/latency/regions.ts';
import { findUploadAttribute } from '../networks/uploads.ts';
import { formatGraphNames, type Planned } from './notices.ts';
import { reportUnusedEdgeData } from './unused-edge-data.ts';

/**
 * For each property of a graph, the function that reports it if the plan does not read it. Otherwise, the reason why
 * it needs none.
 */
export const ACCOUNTS: Record<keyof GraphSource, string | ((plan: Planned) => Message[])> = {
  graph: unusedEdges,
  listedEdges: reportUnusedEdgeData,
  attributes: unusedNodeAttributes,
  numericAttributes: unusedNodeAttributes,
  nodeTable: unusedNodeAttributes,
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
  read: 'printed, with the direction of edges',
  warnings: 'printed, with the direction of edges',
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

/** Returns notices about node attributes that describe the network but that a timed simulation does not use. */
function unusedNodeAttributes({ graphs, spec }: Planned): Message[] {
  if (!isTimed(spec)) return [];
  const { kind } = parseForm(spec);
  const inTable = (pattern: RegExp) =>
    graphs.some(({ source }) => source.nodeTable?.columns.some((name) => pattern.test(name)));
  const withUploads = graphs.filter(({ source }) => findUploadAttribute(source) !== undefined);
  const places = [
    inTable(REGION) && 'regions',
    [LATITUDE, LATITUDE_FIRST, LONGITUDE_FIRST].some(inTable) && 'distance',
  ].filter(Boolean);
  return [
    spec.upload !== 'nodes' &&
      withUploads.length > 0 &&
      msg`${formatGraphNames(withUploads)}: the node attribute ${findUploadAttribute(withUploads[0].source)!} is not used; to use it as each node's upload rate, set ${setting({ upload: 'nodes' })}`,
    kind === undefined &&
      places.length > 0 &&
      msg`the node table has node locations, but the latency ${spec.latency!} ignores them; to use the locations, set ${setting({ latency: places[0] })}`,
    kind === 'regions' &&
      spec.nodes !== undefined &&
      spec.nodeTable !== undefined &&
      !(inTable(REGION) || spec.regions?.byName) &&
      'the node table has no column named "region", so the nodes are divided evenly among the regions, in row order',
  ].filter((notice) => notice !== false);
}
