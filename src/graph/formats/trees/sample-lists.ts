/** Decides whether the latencies of a table of pairs are in lists, as in {"from": "p", "to": "q", "samples": [9, 11]}. */
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { findLatencyNames, isOtherMeasure, parseLatency } from '../latency-names.ts';
import { findNamedEndpoints } from '../lists/names.ts';
import { isNumber } from '../tables/cells.ts';
import { type Fields, flattenRecord } from './records.ts';
import { isBranch, isNull, type Tree } from './tree.ts';

/** Matches the names that say that a number is the measurement, but not what was measured. */
const MEASURED = /(^|[._ -])(values?|times?|weight|cost)$/i;
const SAMPLES = /samples|measurements|pings/i;
/** As many records decide as in a table of text. */
const MAX_RECORDS = 1000;

const toNumber = ({ text }: Tree) =>
  isNumber(text) ? Number(text.replace(',', '.')) : parseLatency(text);
const isValue = (field: Tree) => !Number.isNaN(toNumber(field));

/** Returns the samples in a list: its numbers, or the latency of each of its records. */
export function listItems({ children }: Tree): Tree[] {
  return children.flatMap((item) => {
    if (!isBranch(item)) return isNull(item) ? [] : item;
    const fields = flattenRecord(item);
    const names = findLatencyNames([...fields.keys()]);
    return names.length === 1 ? fields.get(names[0])! : [];
  });
}

/**
 * Returns the field whose lists hold the latencies, or undefined if they are single numbers.
 *
 * @param selected the field that the user has selected
 * @throws GossipError `input` if both a list and a number could be the latency
 */
export function findSampleField(
  file: string,
  records: IteratorObject<Fields>,
  selected: string | undefined,
): string | undefined {
  const all = records.take(MAX_RECORDS).toArray();
  const names = [...new Set(all.flatMap((fields) => [...fields.keys()]))];
  const ends = findNamedEndpoints([{ cells: names }])?.map((end) => names[end]) ?? [];
  const namesWhere = (test: (field: Tree) => boolean) =>
    names.filter(
      (name) =>
        !ends.includes(name) && all.some((fields) => fields.has(name) && test(fields.get(name)!)),
    );
  const lists = namesWhere((field) => listItems(field).some(isValue));
  if (selected !== undefined) return lists.find((name) => name === selected);
  const numbers = namesWhere(isValue).filter((name) => !isOtherMeasure(name));
  const [named = numbers.find((name) => MEASURED.test(name))] = findLatencyNames(numbers);
  const candidates = lists.filter((name) => !isOtherMeasure(name));
  if (named !== undefined || candidates.length === 0) return lists.find((name) => name === named);

  const saysSo = (name: string) =>
    findLatencyNames([name]).length > 0 || SAMPLES.test(name) || MEASURED.test(name);
  const likely = candidates.some(saysSo) ? candidates.filter(saysSo) : candidates;
  const [list] = likely;
  const rivals = [...likely, ...numbers].filter((name) => name !== list);
  if (rivals.length === 0) return list;
  const advice = msg`If the latencies are in ${quoted(list)}, use ${setting({ latencyColumn: list })}`;
  const liesWithin = (fields: Fields, name: string) => {
    if (!fields.has(name) || !fields.has(list)) return true;
    const value = toNumber(fields.get(name)!);
    const samples = listItems(fields.get(list)!).map(toNumber);
    const isOutside =
      samples.every((sample) => sample > value) || samples.every((sample) => sample < value);
    return samples.length === 0 || !isOutside;
  };
  // A number among the samples is their summary.
  if (numbers.some((name) => all.every((fields) => liesWithin(fields, name)))) return undefined;
  throw inputError(
    msg`both ${quoted(list)} and ${quoted(rivals[0])} could be the latency. ${advice}; otherwise, name the other field`,
    { place: file },
  );
}
