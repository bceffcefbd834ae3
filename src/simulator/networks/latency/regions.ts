/** Latencies by region: the table that a simulation uses, and the region of each node. */

import { fieldError, inputError, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import { attributeTexts, findAttribute } from '../../../graph/node-data/attributes.ts';
import { usedTexts } from '../../../graph/source.ts';
import { type SimulationSpec, tableName } from '../../model/settings.ts';
import {
  createRegionSearch,
  createRegions,
  MAX_LATENCY_MS,
  MAX_LISTED_REGIONS,
  type Regions,
  regionDelays,
  regionKey,
  SHIPPED_REGIONS,
} from '../../model/time/regions.ts';
import type { RegionLatency } from '../../model/time/settings.ts';
import { graphError } from '../../networks/graph-error.ts';
import { FIELD, parseForm } from './form.ts';
import { type LatencyMeaning, oneWayFactor } from './meaning.ts';

/** Matches the name of the node attribute that holds each node's region. */
export const REGION = /^region$/i;

/**
 * Returns the spec with `regions` set to a table of only the regions that the simulation uses. The table is normalized,
 * so that equal latencies are always serialized identically. For a custom table, `latency` becomes a name derived from
 * the table's hash, because result rows and comparisons must distinguish tables.
 *
 * @param meaning the unit of a custom table's values, and whether they are round trips
 * @throws GossipError `input` if a region is unknown or the table is invalid
 */
export function withRegions(
  spec: SimulationSpec,
  meaning: LatencyMeaning,
  graphs: readonly GraphSource[],
): SimulationSpec {
  const { regions: custom, latency } = spec;
  const { argument } = parseForm(spec);
  if (custom === undefined && latency!.startsWith('table')) {
    throw inputError(
      msg`the latency ${quoted(latency!)} refers to a table that was not provided: specify the table's file on the command line or in a study, or add ${setting('regions')}`,
      FIELD,
    );
  }
  const table = custom ?? SHIPPED_REGIONS;
  const factor = custom === undefined ? 1 : oneWayFactor(meaning);
  const { byName: _, ...whole } = table;
  const isFinal =
    table.packed !== undefined &&
    table.names.length > MAX_LISTED_REGIONS &&
    argument === undefined &&
    factor === 1;
  const used = isFinal ? whole : chooseRegions(table, argument, factor);
  const byName = graphs.some((source) => isNamedAfter(source, used));
  const named = argument === undefined ? 'regions' : `regions:${used.names}`;
  return {
    ...spec,
    latency: custom === undefined ? named : regionTableName(used),
    regions: byName ? { ...used, byName } : used,
  };
}

/** Returns the value of `latency` that identifies a custom table in result rows, such as `table:3fa9c1d2`. */
export function regionTableName(regions: Regions): string {
  const { names, packed = '' } = regions;
  return tableName(JSON.stringify([names, packed ? [] : [...checkTable(regions)]]) + packed);
}

/**
 * Caches the delays of the most recently unpacked table. The array can take 50 MB, so all simulations of a sweep share
 * one copy.
 */
let unpacked: { readonly packed: string; readonly delays: WeakRef<Float64Array> } | undefined;

/** Returns the delays of a table in microseconds. Throws GossipError `input` if it is invalid. */
function checkTable(regions: Regions): Float64Array {
  const { names, packed } = regions;
  const known = unpacked?.packed === packed ? unpacked?.delays.deref() : undefined;
  const delays = known ?? regionDelays(regions);
  if (delays?.length !== names.length ** 2)
    throw fieldError(
      'regions',
      `the matrix "ms" must have ${names.length} rows of ${names.length} numbers: one row and one column for each region name`,
    );
  if (packed !== undefined) unpacked = { packed, delays: new WeakRef(delays) };
  const find = createRegionSearch(names);
  const invalidIndex = names.findIndex(
    (name, region) => regionKey(name) === '' || find(name) !== region,
  );
  if (invalidIndex === -1) return delays;
  throw fieldError(
    'regions',
    `${quoted(names[invalidIndex])} is not a valid, unique name: names must contain letters or digits, and two names must not differ only in case`,
  );
}

/**
 * Returns the subtable for the regions in the comma-separated `list`, or the whole table if `list` is undefined. All
 * latencies are multiplied by `factor`.
 */
function chooseRegions(table: Regions, list: string | undefined, factor: number): Regions {
  const { names, ms } = table;
  const all = checkTable(table);
  const find = createRegionSearch(names);
  const chosen = list?.split(',').map((name) => {
    const region = find(name);
    if (region !== undefined) return region;
    throw fieldError(
      'latency',
      `unknown region ${quoted(name.trim())}: choose from ${listRegions(names)}, or provide a custom latency table`,
    );
  }) ?? [...names.keys()];
  const duplicate = chosen.find((region, at) => chosen.indexOf(region) < at);
  if (duplicate !== undefined)
    throw fieldError('latency', `${names[duplicate]} is named twice: name each region once`);
  const delays = new Float64Array(chosen.length ** 2).map((_, cell) => {
    const from = chosen[Math.floor(cell / chosen.length)];
    const to = chosen[cell % chosen.length];
    return Math.round(factor * (ms ? 1000 * ms[from][to] : all[from * names.length + to]));
  });
  if (delays.some((delay) => delay > 1000 * MAX_LATENCY_MS))
    throw fieldError(
      'regions',
      msg`a latency is longer than an hour: check ${setting('latencyUnit')}`,
    );
  return createRegions(
    chosen.map((region) => names[region]),
    delays,
  );
}

function listRegions(names: readonly string[]): string {
  return `${names.slice(0, 20).join(', ')}${names.length > 20 ? ' …' : ''}`;
}

/**
 * The string that identifies each node's region, and the attribute that it comes from. `attribute` is absent if the
 * strings are node labels.
 */
interface Placement {
  readonly attribute?: string;
  readonly texts: readonly string[];
}

/**
 * Returns a placement that uses the nodes' labels or names as their regions. Returns null unless most of those labels
 * or names match regions in the table.
 */
function findNames(source: GraphSource, { names }: Regions): Placement | null {
  const { graph, origin, isComplete } = source;
  // Generated nodes have only indices, which are not region names.
  if (graph.labels === null && (origin !== undefined || isComplete)) return null;
  const find = createRegionSearch(names);
  const attribute = findAttribute(source, /^(name|label)$/i);
  const countKnown = (texts: readonly string[]) =>
    texts.filter((text) => find(text) !== undefined).length;
  // Node labels are unique, so if there are at least twice as many nodes as regions, most labels cannot be region
  // names. Skip the labels in that case.
  const length = graph.nodeCount < 2 * names.length ? graph.nodeCount : 0;
  const labels = Array.from({ length }, (_, node) => labelOf(graph, node));
  const found = countKnown(labels);
  // Numeric labels may match region names by chance, so require all of them to match. For other labels, a majority is
  // enough.
  if (graph.labels === null ? found === graph.nodeCount : 2 * found > graph.nodeCount)
    return { texts: labels };
  const texts = attribute === undefined ? null : attributeTexts(source, attribute);
  return texts !== null && 2 * countKnown(texts) > graph.nodeCount ? { attribute, texts } : null;
}

/**
 * Checks whether placing the nodes by name differs from the default placement, which splits the nodes evenly among the
 * regions in node order. The spec only needs to record `byName` if the two placements differ.
 */
function isNamedAfter(source: GraphSource, regions: Regions): boolean {
  if (findAttribute(source, REGION) !== undefined) return false;
  const { names } = regions;
  const find = createRegionSearch(names);
  const { texts = [] } = findNames(source, regions) ?? {};
  return texts.some((text, node) => find(text) !== defaultRegion(node, texts.length, names.length));
}

function defaultRegion(node: number, nodeCount: number, regionCount: number): number {
  return Math.floor((node * regionCount) / nodeCount);
}

/**
 * Returns the data that assigns a graph's nodes to regions, or null if the nodes are split evenly among the regions in
 * node order.
 */
export function findPlacement(source: GraphSource, regions: Regions): Placement | null {
  const attribute = findAttribute(source, REGION);
  if (attribute === undefined) return regions.byName ? findNames(source, regions) : null;
  // Use the attribute values in the form in which they are stored with the results.
  return {
    attribute,
    texts: usedTexts({ ...source, usedAttributes: [attribute] })[attribute].split(','),
  };
}

/**
 * Returns the latencies between the nodes of a graph, and a summary of how the nodes were assigned to regions.
 *
 * @throws GossipError `input` if the table is invalid or lacks a node's region
 */
export function regionLatency(
  source: GraphSource,
  regions: Regions,
): { latency: RegionLatency; summary: string } {
  const { graph, file } = source;
  const { names } = regions;
  const delays = checkTable(regions);
  const placement = findPlacement(source, regions);
  const find = createRegionSearch(names);
  const isByRegion = REGION.test(placement?.attribute ?? '');
  const regionOf = new Uint32Array(graph.nodeCount).map((_, node) => {
    if (placement === null) return defaultRegion(node, graph.nodeCount, names.length);
    const text = placement.texts[node];
    const region = find(text);
    if (region !== undefined) return region;
    const has = !isByRegion
      ? 'a name that is not a region in the latency table, although most other nodes are named after regions'
      : text === ''
        ? `no ${placement.attribute}`
        : `the unknown ${placement.attribute} ${quoted(text)}`;
    throw graphError(
      file,
      `node ${quoted(labelOf(graph, node))} of the graph ${source.name} has ${has}: give each node one of the regions ${listRegions(names)}, or provide a latency table that includes this node's region`,
      FIELD,
    );
  });
  const how = isByRegion
    ? `by their attribute ${quoted(placement!.attribute!)}`
    : (placement ?? findNames(source, regions))
      ? 'by their names'
      : 'in groups of equal size, in node order';
  const summary = `nodes placed in ${new Set(regionOf).size} of ${names.length} regions ${how}`;
  return { latency: { kind: 'regions', count: names.length, delays, regionOf }, summary };
}
