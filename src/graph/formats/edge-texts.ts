/** Applies the text on edges to their numbers: durations such as "30 ms", and qualifiers such as a field `unit`. */
import { quoted } from '../../base/text/index.ts';
import { growArray } from '../edge-list.ts';
import { LATENCY_PREFIX } from '../listed-edges.ts';
import type { CellUnit } from '../source.ts';
import {
  findLatencyNames,
  isOtherMeasure,
  LATENCY_UNITS,
  type LatencyUnit,
  roundTripMentions,
  unitInName,
  unitsInText,
} from './latency-names.ts';
import {
  type Agreement,
  explainRow,
  findAgreement,
  findQualifier,
  isFlagName,
  MAX_QUALIFIER_VALUES,
  type Qualifier,
  type RowMeaning,
  type Subject,
} from './qualifiers.ts';
import { quotedList } from './tables/cells.ts';

/** Collects the text fields of edges, which are numbered in the order of the file. */
export interface EdgeTexts {
  /** Records that an edge's value for an attribute had a unit of its own. */
  addDuration(edge: number, name: string): void;
  addText(edge: number, name: string, text: string): void;
  /**
   * Returns what the texts say about the numbers. Where the edges differ in that, it adds the converted latencies to
   * `numbers`, under the attribute's name with `LATENCY_PREFIX`.
   *
   * @param weight the attribute that `numbers` also has under the name "weight"
   * @param fileTitle what the file says about all edges
   */
  apply(
    numbers: Map<string, Float64Array>,
    weight: string | undefined,
    fileTitle?: string,
  ): EdgeMeaning;
}

interface EdgeMeaning {
  readonly title: string;
  readonly cellUnits: Map<string, CellUnit>;
  readonly converted: Map<string, Agreement['varying']>;
  readonly warnings: readonly string[];
}

/** The values of a text field. `codes` has the position of each edge's value in `values`, whose first is empty. */
interface Field {
  readonly values: Map<string, number>;
  codes: Uint8Array;
}

/** The numbers of an edge attribute. `isRoundTrip` and `fileUnit` apply to the edges that do not say it themselves. */
interface Attribute {
  readonly name: string;
  readonly values: Float64Array;
  readonly isRoundTrip: boolean | undefined;
  readonly fileUnit: LatencyUnit | undefined;
}

/** Each field takes a byte per edge. */
const MAX_FIELDS = 32;

/** Creates an empty collection. With `isEarlier`, it ignores qualifiers: see `ReaderOptions`. */
export function createEdgeTexts(isEarlier = false): EdgeTexts {
  const fields = new Map<string, Field>();
  /** Per attribute: 1 for each edge whose value is a duration. */
  const durations = new Map<string, Uint8Array>();

  function addText(edge: number, name: string, text: string): void {
    if (!fields.has(name) && fields.size < MAX_FIELDS && !isEarlier)
      fields.set(name, { values: new Map([['', 0]]), codes: new Uint8Array(0) });
    const field = fields.get(name);
    if (field === undefined || field.values.size > MAX_QUALIFIER_VALUES + 1) return;
    if (!field.values.has(text)) field.values.set(text, field.values.size);
    field.codes = setByte(field.codes, edge, field.values.get(text)!);
  }

  return {
    addDuration(edge, name) {
      durations.set(name, setByte(durations.get(name) ?? new Uint8Array(0), edge, 1));
    },
    addText,
    apply(numbers, weight, fileTitle = '') {
      const names = [...numbers.keys()];
      const flags = names.filter((name) => isFlagName(name) && numbers.get(name)!.every(isBit));
      for (const name of flags)
        for (const [edge, bit] of numbers.get(name)!.entries())
          addText(edge, name, bit >= 0 ? `${bit}` : '');
      const subject = findSubject(
        names.filter((name) => !flags.includes(name)),
        weight,
      );
      const qualifiers = Array.from(subject ? fields : []).flatMap(
        ([name, { values }]) => findQualifier(name, [...values.keys()], subject!) ?? [],
      );
      const count = qualifiers.length > 0 ? (numbers.get(names[0])?.length ?? 0) : 0;
      const rows = explainEdges(qualifiers, fields, count);
      const { title, varying } = findAgreement([...new Set(rows)]);
      const cellUnits = new Map<string, CellUnit>();
      const [fileUnit] = unitsInText(fileTitle);
      const converted: EdgeMeaning['converted'] = new Map();
      for (const name of names) {
        const original = name === 'weight' ? (weight ?? name) : name;
        const [isRoundTrip] = [original, fileTitle].flatMap(roundTripMentions);
        const attribute = { name: original, values: numbers.get(name)!, isRoundTrip, fileUnit };
        const said = isOtherMeasure(original) ? { rows: [], varying: [] } : { rows, varying };
        const found = convert(attribute, durations.get(original), said);
        if (found.cellUnit) cellUnits.set(name, found.cellUnit);
        if (found.latencies === undefined) continue;
        converted.set(name, varying);
        if (found.latencies.some((value, edge) => !Object.is(value, attribute.values[edge])))
          numbers.set(LATENCY_PREFIX + name, found.latencies);
      }
      // A unit beside a length, for example, is none of Gossip's concern.
      const mayBeLatency =
        subject && (subject.name === weight || findLatencyNames([subject.name]).length > 0);
      const warnings = mayBeLatency ? qualifiers.flatMap(listWarnings) : [];
      return { title, cellUnits, converted, warnings };
    },
  };
}

const isBit = (value: number) => value === 0 || value === 1 || Number.isNaN(value);

/** Returns the attribute that is most likely the latency. The user selects one only after the graph is read. */
function findSubject(names: readonly string[], weight: string | undefined): Subject | undefined {
  const inFile = names.filter((name) => name !== 'weight' || weight === name);
  const [main = weight ?? inFile[0]] = findLatencyNames(inFile);
  if (main === undefined) return undefined;
  return { name: main, others: inFile.filter((name) => name !== main), isEdge: true };
}

function listWarnings({ name, warning, rivals }: Qualifier): string[] {
  const ambiguity =
    rivals &&
    `the latency of an edge may be in the rows whose ${quoted(name)} is any of ${quotedList(rivals)}. The smallest is used; to use one of them, remove the other rows.`;
  return [warning, ambiguity].filter((text) => text !== undefined);
}

function setByte(bytes: Uint8Array, index: number, value: number): Uint8Array {
  const grown = index < bytes.length ? bytes : growArray(bytes, 2 * index + 16);
  grown[index] = value;
  return grown;
}

/** Returns the meaning of each edge. Edges with the same qualifiers share one object. */
function explainEdges(
  qualifiers: readonly Qualifier[],
  fields: ReadonlyMap<string, Field>,
  count: number,
): RowMeaning[] {
  const known = new Map<string, RowMeaning>();
  const columns = qualifiers.map(({ name }) => fields.get(name)!);
  const explain = (edge: number) =>
    explainRow(qualifiers, ({ name }) => {
      const { values, codes } = fields.get(name)!;
      return [...values.keys()][codes[edge] ?? 0];
    });
  return Array.from({ length: count }, (_, edge) => {
    let key = '';
    for (const { codes } of columns) key += `${codes[edge] ?? 0},`;
    if (!known.has(key)) known.set(key, explain(edge));
    return known.get(key)!;
  });
}

/**
 * Converts an attribute to the unit in its name or to milliseconds, and halves round trips, unless all edges agree. A
 * number that is no latency becomes Infinity, so that an edge's smallest value is that of another row.
 */
function convert(
  { name, values, isRoundTrip, fileUnit }: Attribute,
  isDuration: Uint8Array | undefined,
  { rows, varying }: { rows: readonly RowMeaning[]; varying: Agreement['varying'] },
): { cellUnit?: CellUnit; latencies?: Float64Array } {
  const hasUnits = varying.includes('latencyUnit');
  const isHalved = varying.includes('roundTrip');
  const unit = unitInName(name) ?? 'ms';
  const unitOf = (edge: number) =>
    isDuration?.[edge] ? unit : hasUnits ? (rows[edge].latencyUnit ?? fileUnit) : undefined;
  const isPlain = (value: number, edge: number) =>
    !Number.isNaN(value) && !rows[edge]?.isOther && unitOf(edge) === undefined;
  const cellUnit =
    hasUnits || isDuration ? { unit, hasPlainNumbers: values.some(isPlain) } : undefined;
  if (varying.length === 0 && !rows.some(({ isOther }) => isOther)) return { cellUnit };
  const latencies = values.map((value, edge) => {
    const { isOther, roundTrip = isRoundTrip } = rows[edge];
    if (isOther) return Infinity;
    const scaled = (value * LATENCY_UNITS[unitOf(edge) ?? unit]) / LATENCY_UNITS[unit];
    return isHalved && roundTrip ? scaled / 2 : scaled;
  });
  return { cellUnit, latencies };
}
