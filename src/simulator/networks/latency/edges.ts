/**
 * Reads latencies from a numeric edge attribute. The values are stored with the graph exactly as its file has them. The
 * spec records their unit, and whether they are round-trip times.
 */

import { inputError, type Message, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  roundTripMentions,
  separateWords,
  suggestLatencyName,
  unitInName,
  unitsInText,
} from '../../../graph/formats/latency-names.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { LATENCY_PREFIX, latenciesByEntry } from '../../../graph/listed-edges.ts';
import { edgeCountOf, RESOURCE_FORMAT } from '../../../graph/source.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { MAX_LATENCY_MS } from '../../model/time/regions.ts';
import type { Latency } from '../../model/time/settings.ts';
import { edgeText } from '../../networks/edge-attributes.ts';
import { graphError } from '../../networks/graph-error.ts';
import { DEFAULT_LATENCY } from '../../plan/model/time-settings.ts';
import { FIELD, parseForm } from './form.ts';
import {
  delayRange,
  describeMeaning,
  describeRange,
  findMeaning,
  type LatencyMeaning,
  type LatencyReading,
  oneWayFactor,
  rejectDoubts,
} from './meaning.ts';

/**
 * The edge attributes that may hold latencies, in order of preference. The other names are only used if a file has no
 * `weight` attribute. `column3` is included because the third column of an edge list is not always read as the weight.
 */
const WEIGHTS = ['weight', 'latency', 'delay', 'ms', 'column3'];

const LATENCY_WORD = /latenc|delay|rtt|round.?trip|(?<![a-z])(ping|owd)|one.?way.?ms/i;
/** Matches the units of delays that are not those of a network, as in `delay_days`. */
const LONG_UNIT = /\b(minutes?|mins|hours?|hrs?|days?|weeks?|months?|years?)\b/;

/** Returns the names of a graph's numeric edge attributes, as they appear in its file. */
function listNumericAttributes({ listedEdges }: GraphSource): string[] {
  const names = Array.from(listedEdges?.attributes.keys() ?? [], (name) =>
    name.startsWith(LATENCY_PREFIX) ? name.slice(LATENCY_PREFIX.length) : name,
  );
  return [...new Set(names)];
}

const settingFor = (name: string): Message => setting({ latency: `edges:${name}` });

/**
 * Returns the name of the edge attribute that holds the latencies.
 *
 * @throws GossipError `input` if several attributes are candidates
 */
export function findEdgeAttribute(spec: SimulationSpec, source: GraphSource): string {
  const names = listNumericAttributes(source);
  const named = parseForm(spec).argument ?? WEIGHTS.find((name) => names.includes(name));
  const found = named === undefined ? findLatencyNames(names) : [named];
  // A stored graph marks the attribute that was chosen, which today's rules may no longer choose.
  const stored = names.find(
    (name) =>
      source.listedEdges!.attributes.has(LATENCY_PREFIX + name) && !source.converted?.has(name),
  );
  if (found.length < 2) return found[0] ?? stored ?? WEIGHTS[0];
  throw graphError(
    source.file,
    msg`the edge latencies could be in any of the attributes ${found.map(quoted).join(', ')}: specify which one, as in ${settingFor(suggestLatencyName(found) ?? 'NAME')}`,
    FIELD,
  );
}

/**
 * Returns the name that an edge attribute has in the file. For example, `weight: rtt_ms` copies the attribute `rtt_ms`
 * to `weight`.
 */
function findOriginalName(source: GraphSource, name: string): string {
  if (name !== 'weight') return name;
  const names = [...(source.listedEdges?.attributes.keys() ?? [])];
  return findLatencyNames(names.filter((other) => isCopyOfWeights(source, other)))[0] ?? name;
}

/** Whether an edge attribute has the same values as the attribute `weight`. */
export function isCopyOfWeights({ listedEdges }: GraphSource, name: string): boolean {
  const weights = listedEdges?.attributes.get('weight');
  const values = listedEdges?.attributes.get(name);
  if (weights === undefined || values === undefined) return false;
  return values.every((value, edge) => Object.is(value, weights[edge]));
}

/**
 * Returns the spec with `roundTrip` and `latencyUnit` set to describe the edge latencies. A field that has its default
 * (one-way, or milliseconds) is left unset, unless the user specified it explicitly.
 *
 * @throws GossipError `input` if the unit or the round-trip setting is ambiguous, or differs between the graphs
 */
export function withEdgeMeaning(
  spec: SimulationSpec,
  { latencyColumn, ...given }: LatencyReading,
  graphs: readonly GraphSource[],
  warnings: Message[],
): SimulationSpec {
  const named = latencyColumn === undefined ? spec : { ...spec, latency: `edges:${latencyColumn}` };
  const all = graphs.map((source) => {
    rejectOtherLatencies(named, source);
    const { roundTrip, latencyUnit } = findEdgeMeaning(named, source, given, warnings);
    rejectEdgeDoubts(named, source, { roundTrip, latencyUnit });
    // Without the file, the name alone would have the latencies halved again.
    const contradictsName =
      roundTrip === false && roundTripMentions(findEdgeAttribute(named, source))[0];
    return {
      roundTrip: given.roundTrip ?? (contradictsName ? false : roundTrip || undefined),
      latencyUnit: latencyUnit === 'ms' && given.latencyUnit !== 'ms' ? undefined : latencyUnit,
    };
  });
  const other = all.findIndex((meaning) => JSON.stringify(meaning) !== JSON.stringify(all[0]));
  if (other < 0) return { ...named, ...(all[0] ?? given) };
  throw inputError(
    `the latencies of the graphs ${graphs[0].name} and ${graphs[other].name} differ in their unit or in whether they are round trips: simulate each graph separately`,
    FIELD,
  );
}

/**
 * Returns the unit of a graph's edge latencies, and whether they are round-trip times. A unit that is written with the
 * value itself, as in "30 ms", overrides every other setting.
 */
function findEdgeMeaning(
  spec: SimulationSpec,
  source: GraphSource,
  given: LatencyMeaning,
  warnings: Message[],
): LatencyMeaning {
  const { file, title } = source;
  const attribute = findEdgeAttribute(spec, source);
  const name = findOriginalName(source, attribute);
  const cells = source.cellUnits?.get(attribute);
  const latencyUnit = cells?.hasPlainNumbers === false ? cells.unit : given.latencyUnit;
  if (given.latencyUnit !== undefined && given.latencyUnit !== latencyUnit)
    warnings.push(
      msg`${file}: ${setting('latencyUnit')} has no effect: every value of ${quoted(name)} is written with its own unit`,
    );
  const isHalved = source.converted?.get(attribute)?.includes('roundTrip');
  if (isHalved && given.roundTrip !== undefined)
    throw graphError(
      file,
      msg`the edges state which of their latencies are round trips, and only those are halved: omit ${setting('roundTrip')}`,
      FIELD,
    );
  const roundTrip = isHalved ? false : given.roundTrip;
  const meaning = findMeaning({ file, name, title }, { roundTrip, latencyUnit });
  if (cells === undefined || cells.unit === (meaning.latencyUnit ?? 'ms')) return meaning;
  throw graphError(
    file,
    `some values of the edge attribute ${quoted(name)} have a unit, while others are plain numbers in ${meaning.latencyUnit ?? 'ms'}: write all values with a unit, or all without`,
    FIELD,
  );
}

/**
 * Adapts a spec so that it gives the same latencies after its graph has been converted to a Graph resource. The
 * resource keeps only the numeric edge values. It loses the file's title, the units in the file's cells, and the other
 * attributes. The planner inferred `latencyUnit` and `roundTrip` from that information, so the spec must now state both
 * settings, and the latency if it was a default.
 *
 * @param planned the spec that was planned from the original file
 */
export function withStatedMeaning(
  spec: SimulationSpec,
  planned: SimulationSpec,
  source: GraphSource,
): SimulationSpec {
  if (parseForm(planned).kind !== 'edges') return spec;
  const name = findEdgeAttribute(planned, source);
  const stated = { ...spec, latency: planned.latency };
  const ofResource = findMeaning({ file: source.file, name }, spec);
  if (oneWayFactor(ofResource) === oneWayFactor(planned)) return stated;
  return { ...stated, roundTrip: planned.roundTrip, latencyUnit: planned.latencyUnit };
}

/**
 * Returns the latencies of a graph's edges, a summary of how they were read, and their range as text.
 *
 * @throws GossipError `input` if an edge has no valid latency
 */
export function edgeLatency(
  spec: SimulationSpec,
  source: GraphSource,
  warnings: Message[],
): { latency: Latency; summary: Message; range: string } {
  const { graph, file, listedEdges } = source;
  const name = findEdgeAttribute(spec, source);
  const needs = `the latency is read from the edge attribute ${quoted(name)}`;
  const found = listedEdges && latenciesByEntry(graph, listedEdges, name);
  if (!found)
    throw graphError(
      file,
      msg`${needs}, but the edges of the graph ${source.name} have ${suggestOtherAttributes(source)}`,
      FIELD,
    );
  const { values, differing } = found;
  const factor = oneWayFactor(spec);
  const invalidIndex = values.findIndex(
    (value) => !(value >= 0 && value * factor <= MAX_LATENCY_MS),
  );
  if (invalidIndex !== -1) {
    const isMissing = Number.isNaN(values[invalidIndex]);
    const has = isMissing ? 'none' : values[invalidIndex];
    const otherwise = isMissing
      ? msg`To ignore the attribute, use ${setting({ latency: DEFAULT_LATENCY })}`
      : msg`If the values are not in ${spec.latencyUnit ?? 'ms'}, use ${setting('latencyUnit')}`;
    throw graphError(
      file,
      msg`${needs}, but ${edgeText(source, invalidIndex)} has ${has}: on every line that lists this edge, give it a latency between 0 and one hour. ${otherwise}`,
      FIELD,
    );
  }
  const delays = values.map((value) => Math.round(value * factor * 1000));
  if (differing !== -1) {
    warnings.push(
      `${edgeText(source, differing)} is listed with different latencies; the smallest, ${delays[differing] / 1000} ms, is used in both directions`,
    );
  }
  const original = findOriginalName(source, name);
  // The spec omits the defaults (one-way, milliseconds) even if the file states them. Check the file again, to tell
  // whether the file stated these values or the planner only assumed them.
  const { title = '', cellUnits } = source;
  const isOneWay = [original, title].flatMap(roundTripMentions)[0] === false;
  const unit = cellUnits?.get(name)?.unit ?? unitInName(original) ?? unitsInText(title)[0];
  const meaning: LatencyMeaning = {
    roundTrip: spec.roundTrip ?? (isOneWay ? false : undefined),
    latencyUnit: spec.latencyUnit ?? (unit === 'ms' ? unit : undefined),
  };
  const range = delayRange(delays);
  const varying = source.converted?.get(name);
  const summary = msg`latencies from ${quoted(original)} of each edge, ${describeMeaning(meaning, varying)}`;
  return { latency: { kind: 'edges', delays }, summary, range: describeRange(range) };
}

/**
 * Returns the end of the error message for a missing latency attribute. It lists the numeric attributes that the edges
 * do have, and suggests a fix.
 */
function suggestOtherAttributes(source: GraphSource): Message {
  const names = listNumericAttributes(source);
  const likely = suggestLatencyName(names);
  const has =
    names.length === 0
      ? 'no numeric attributes'
      : `only ${names.slice(0, 10).map(quoted).join(', ')}`;
  return likely === undefined
    ? msg`${has}: ${names.length > 1 ? msg`if one of them is the latency, name it as in ${settingFor('NAME')}; otherwise, ` : ''}add latencies to the graph file, or use another latency, such as ${setting({ latency: '10ms..150ms' })}`
    : msg`${has}: if ${quoted(likely)} is the latency, use ${settingFor(likely)}`;
}

/** An edge attribute that a file presents as times. */
interface OfferedLatencies {
  readonly name: string;
  /** The value of the setting `latency` that reads it. */
  readonly latency: string;
  /** Whether the file says that the times are latencies. They could otherwise be how long contacts last, for example. */
  readonly isStated: boolean;
}

/** Returns the edge attributes that the file presents as latencies. More than one means that the choice is open. */
export function listOfferedLatencies(source: GraphSource): OfferedLatencies[] {
  const { title = '', cellUnits, converted } = source;
  const names = listNumericAttributes(source);
  const plain = WEIGHTS.find((name) => names.includes(name));
  const isDescribed = unitsInText(title).length > 0 || roundTripMentions(title).includes(true);
  const isTime = (name: string) =>
    !isOtherMeasure(name) &&
    (cellUnits?.has(name) || (name === plain && (isDescribed || converted?.has(name))));
  const named = findLatencyNames(names);
  return (named.length > 0 ? named : names.filter(isTime)).map((name) => {
    const isDefault =
      plain === undefined ? named.length === 1 : findOriginalName(source, plain) === name;
    const words = `${name} ${named.length > 0 ? '' : title}`;
    const isStated =
      name === 'ms' || (LATENCY_WORD.test(words) && !LONG_UNIT.test(separateWords(name)));
    return { name, latency: isDefault ? 'edges' : `edges:${name}`, isStated };
  });
}

/** Whether a graph has an edge between every two nodes. */
export function hasAllPairs(source: GraphSource): boolean {
  const { nodeCount } = source.graph;
  return edgeCountOf(source) >= (nodeCount * (nodeCount - 1)) / 2;
}

/** Refuses to take the weights as latencies if another attribute is named like them. */
function rejectOtherLatencies(spec: SimulationSpec, source: GraphSource): void {
  if (parseForm(spec).argument !== undefined) return;
  if (findOriginalName(source, findEdgeAttribute(spec, source)) !== 'weight') return;
  const other = suggestLatencyName(findLatencyNames(listNumericAttributes(source)));
  if (other === undefined) return;
  throw graphError(
    source.file,
    msg`the latencies may be the weights or ${quoted(other)}: use ${settingFor('weight')} or ${settingFor(other)}`,
    FIELD,
  );
}

/** Refuses the latencies of a file's edges if they may be seconds or round trips. */
function rejectEdgeDoubts(
  spec: SimulationSpec,
  source: GraphSource,
  meaning: LatencyMeaning,
): void {
  const { file, graph, listedEdges, converted, read } = source;
  const name = findEdgeAttribute(spec, source);
  // Weights are not necessarily times, and a Graph resource has lost the title that may have stated the unit.
  if (findOriginalName(source, name) === 'weight' || read?.format === RESOURCE_FORMAT) return;
  const values = listedEdges && latenciesByEntry(graph, listedEdges, name)?.values;
  // `edgeLatency` names an edge that has no latency.
  if (!values?.every((value) => value >= 0)) return;
  const factor = 1000 * oneWayFactor(meaning);
  const delays = values.map((value) => Math.round(value * factor));
  // Single links can be slow, so only a table of sites is doubtful for its long latencies.
  rejectDoubts(file, meaning, delays, converted?.get(name), Infinity);
}
