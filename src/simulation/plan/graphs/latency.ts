/**
 * The latencies of a graph, from the settings `latency` and `regions`. What they use of the graph are attributes of its
 * nodes or edges, and what they use of a table is part of the planned spec. So all of it is in ids and results.
 */

import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError, quoted, shellWord } from '../../../base/errors/index.ts';
import { createSha256 } from '../../../base/runtime/sha256.ts';
import { amountOf } from '../../../base/schema/units.ts';
import { listAttributes } from '../../../graph/communities/attributes.ts';
import { type GraphSource, labelOf } from '../../../graph/index.ts';
import { LATENCY_OF, latenciesByEntry } from '../../../graph/listed-edges.ts';
import { type UsedAttributes, usedTexts } from '../../../graph/source.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import {
  LONGEST_LATENCY,
  type Regions,
  regionKey,
  SHIPPED_REGIONS,
} from '../../../model/time/regions.ts';
import type { Latency } from '../../../model/time/settings.ts';
import type { SimulationSource } from '../simulation.ts';
import { edgeText } from './edge-attributes.ts';
import { graphError } from './graph-error.ts';

const FIELD = { field: 'spec.latency' };

/** The names of coordinates in real files, and their limits in degrees. Plain x and y are mostly those of a drawing. */
const COORDINATES = [
  { what: 'latitude', names: /^lat(itude)?$/i, most: 90 },
  { what: 'longitude', names: /^(lon|long|lng|longitude)$/i, most: 180 },
];
/** The weight, and what stands for it in files without one. Not every list's third column is read as weights. */
const WEIGHTS = ['weight', 'latency', 'delay', 'ms', 'column3'];
const REGION = /^region$/i;

/** Splits a latency such as edges:delay. A table of one's own is played like `regions`. */
function formOf(latency = ''): { kind?: string; argument?: string } {
  const [, kind, argument] = /^(edges|distance$|regions|table)(?::(.*))?$/s.exec(latency) ?? [];
  return kind === 'table' ? { kind: 'regions' } : { kind, argument };
}

/** Checks whether a latency has one of its forms. The command line and studies take any other text for a file. */
export function isLatency(text: string): boolean {
  return formOf(text).kind !== undefined || rangeOf(text) !== null;
}

function rangeOf(text: string): [low: number, high: number] | null {
  const [low, high = low, ...more] = text.split('..').map((one) => amountOf(one, 'duration'));
  return low === null || high === null || more.length > 0 ? null : [low, high];
}

/**
 * Returns the spec with the table of just the regions that it uses, and with one text for equal latencies. A table of one's own
 * is called by its hash, since rows and comparisons must tell tables apart.
 *
 * @throws GossipError `input` if a region is unknown, or the table is invalid or unused
 */
export function withRegions({ spec, isStored }: SimulationSource): SimulationSpec {
  if (isStored) return spec;
  const { regions: own, latency = own && 'regions' } = spec;
  const { kind, argument } = formOf(latency);
  if (kind !== 'regions') {
    if (own === undefined) return spec;
    throw inputError(
      `regions has no effect with the latency ${quoted(latency!)}: remove one of them`,
      { field: 'spec.regions' },
    );
  }
  if (own === undefined && latency!.startsWith('table')) {
    throw inputError(
      `the latency ${quoted(latency!)} stands for a table that is not given: name its file on the command line or in a study, or add the field regions`,
      FIELD,
    );
  }
  const table = own ?? SHIPPED_REGIONS;
  checkTable(table);
  const chosen = argument === undefined ? [...table.names.keys()] : chooseRegions(table, argument);
  const regions = {
    names: chosen.map((region) => table.names[region]),
    // The clock counts microseconds.
    ms: chosen.map((from) => chosen.map((to) => microseconds(table.ms[from][to]) / 1000)),
  };
  const named = argument === undefined ? 'regions' : `regions:${regions.names}`;
  return { ...spec, latency: own === undefined ? named : tableName(regions), regions };
}

/** Returns the latency that stands for a table of one's own in rows, such as table:3fa9c1d2. */
export function tableName({ names, ms }: Regions): string {
  const hash = createSha256();
  hash.update(JSON.stringify([names, ms.flat().map(microseconds)]));
  return `table:${bytesToHex(hash.digest()).slice(0, 8)}`;
}

function checkTable({ names, ms }: Regions): void {
  const refuse = (problem: string) => inputError(`regions: ${problem}`, { field: 'spec.regions' });
  if (ms.length !== names.length || ms.some((row) => row.length !== names.length))
    throw refuse(`ms must have ${names.length} rows of ${names.length} numbers, one for each name`);
  const keys = names.map(regionKey);
  const wrong = keys.findIndex((key, region) => key === '' || keys.indexOf(key) < region);
  if (wrong === -1) return;
  throw refuse(
    `${quoted(names[wrong])} is no name of its own: names must differ in their letters or digits`,
  );
}

function chooseRegions({ names }: Regions, list: string): number[] {
  const keys = names.map(regionKey);
  const chosen = new Set<number>();
  for (const name of list.split(',')) {
    const region = keys.indexOf(regionKey(name));
    if (region === -1) {
      throw inputError(
        `latency: unknown region ${quoted(name.trim())}: choose from ${names.join(', ')}, or give a table of your own (--latency FILE.csv)`,
        FIELD,
      );
    }
    if (chosen.has(region))
      throw inputError(`latency: ${names[region]} is named twice: name each region once`, FIELD);
    chosen.add(region);
  }
  return [...chosen];
}

/** Returns the attributes of a graph that the latencies are from. */
export function latencyAttributes(spec: SimulationSpec, source: GraphSource): UsedAttributes {
  const { kind, argument } = formOf(spec.latency ?? (spec.regions && 'regions'));
  if (kind === 'edges')
    return { usedEdgeAttributes: [LATENCY_OF + (argument ?? weightOf(source))] };
  const wanted = kind === 'distance' ? COORDINATES.map(({ names }) => names) : kind ? [REGION] : [];
  return { usedAttributes: wanted.flatMap((names) => attributeNamed(source, names) ?? []) };
}

/** Returns the number of edges that `edges` means. */
function weightOf({ listedEdges }: GraphSource): string {
  const has = (name: string) => listedEdges?.attributes.has(name);
  return WEIGHTS.find((name) => has(name) || has(LATENCY_OF + name)) ?? WEIGHTS[0];
}

function attributeNamed({ attributes, numericAttributes }: GraphSource, names: RegExp) {
  const all = [...(attributes?.keys() ?? []), ...(numericAttributes?.keys() ?? [])];
  return all.sort().find((name) => names.test(name));
}

/**
 * Returns the latencies on a graph.
 *
 * @param spec a result of `withRegions`, or the spec of a manifest
 * @param warnings receives what users should know about the numbers
 * @throws GossipError `input` if the latency has none of its forms, or the graph lacks what it needs
 */
export function latencyOf(spec: SimulationSpec, source: GraphSource, warnings: string[]): Latency {
  const { latency = '', regions } = spec;
  const { kind, argument } = formOf(latency);
  if (kind === 'edges')
    return { kind, delays: edgeDelays(source, argument ?? weightOf(source), warnings) };
  if (kind === 'distance') {
    const [latitudes, longitudes] = COORDINATES.map((one) => degreesOf(source, one));
    return { kind, latitudes, longitudes };
  }
  if (kind === 'regions' && regions !== undefined) {
    checkTable(regions);
    const delays = Float64Array.from(regions.ms.flat(), microseconds);
    return { kind, count: regions.names.length, delays, regionOf: regionsOf(source, regions) };
  }
  const range = rangeOf(latency);
  if (range === null) {
    throw inputError(
      `latency: ${quoted(latency)} is none of 50ms, 10ms..150ms, edges, edges:NAME, distance, regions and regions:A,B,C; only the command line and studies can name a file, elsewhere the field regions has the table`,
      FIELD,
    );
  }
  const [low, high] = range;
  return low === high ? { kind: 'constant', delay: low } : { kind: 'uniform', low, high };
}

function microseconds(ms: number): number {
  return Math.round(ms * 1000);
}

function edgeDelays(source: GraphSource, name: string, warnings: string[]): Float64Array {
  const { graph, file, listedEdges } = source;
  const needs = `the latency is the number ${quoted(name)} of each edge, in milliseconds`;
  const found = listedEdges && latenciesByEntry(graph, listedEdges, name);
  if (!found) {
    const known = [...(listedEdges?.attributes.keys() ?? [])].slice(0, 10);
    const has =
      known.length === 0
        ? 'no numbers: add them to its file, or use another latency, such as 10ms..150ms'
        : `only ${known.map(quoted).join(', ')}: use --latency ${shellWord(`edges:${known[0].replace(LATENCY_OF, '')}`)}`;
    throw graphError(
      file,
      `${needs}, but the edges of the graph ${source.name} have ${has}`,
      FIELD,
    );
  }
  const { values, differing } = found;
  const wrong = values.findIndex((ms) => !(ms >= 0 && ms <= LONGEST_LATENCY));
  if (wrong !== -1) {
    const has = Number.isNaN(values[wrong]) ? 'none' : values[wrong];
    throw graphError(
      file,
      `${needs}, but ${edgeText(source, wrong)} has ${has}: give it a number from 0 to ${LONGEST_LATENCY}, without a unit, wherever it is listed`,
      FIELD,
    );
  }
  if (differing !== -1) {
    warnings.push(
      `${edgeText(source, differing)} is listed with different latencies; such an edge has the smallest of them in both directions, here ${values[differing]} ms`,
    );
  }
  return values.map(microseconds);
}

function degreesOf(source: GraphSource, { what, names, most }: (typeof COORDINATES)[number]) {
  const { name: graph, file } = source;
  const refuse = (problem: string) =>
    graphError(file, `the latency distance needs the ${what} of each node, but ${problem}`, FIELD);
  const name = attributeNamed(source, names);
  if (name === undefined) {
    throw refuse(
      `${listAttributes(source, true)}: give the nodes the attributes latitude and longitude in degrees, or use another latency`,
    );
  }
  // The label of the first node without a number stands for the numbers.
  const degrees = source.numericAttributes?.get(name) ?? labelOf(source.graph, 0);
  const fix = `set its attribute ${name} to a number of degrees from -${most} to ${most}`;
  if (typeof degrees === 'string')
    throw refuse(`node ${quoted(degrees)} of the graph ${graph} has none: ${fix}`);
  const wrong = degrees.findIndex((value) => Math.abs(value) > most);
  if (wrong === -1) return degrees;
  const node = quoted(labelOf(source.graph, wrong));
  throw refuse(`node ${node} of the graph ${graph} has ${degrees[wrong]}: ${fix}`);
}

/** Returns the region of each node: that of its attribute, or else equal shares in the order of the nodes. */
function regionsOf(source: GraphSource, { names }: Regions): Uint32Array {
  const { graph, file } = source;
  const name = attributeNamed(source, REGION);
  if (name === undefined) {
    const shareOf = (node: number) => Math.floor((node * names.length) / graph.nodeCount);
    return new Uint32Array(graph.nodeCount).map((_, node) => shareOf(node));
  }
  const known = new Map(names.map((one, region) => [regionKey(one), region]));
  // These are the texts that results store.
  const texts = usedTexts({ ...source, usedAttributes: [name] })[name].split(',');
  return Uint32Array.from(texts, (text, node) => {
    const region = known.get(regionKey(text));
    if (region !== undefined) return region;
    const has = text === '' ? `no ${name}` : `the unknown ${name} ${quoted(text)}`;
    throw graphError(
      file,
      `node ${quoted(labelOf(graph, node))} of the graph ${source.name} has ${has}: give each node one of ${names.join(', ')}, or give a table that has its region (--latency FILE.csv)`,
      FIELD,
    );
  });
}
