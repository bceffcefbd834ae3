import * as z from 'zod';
import { inputError } from '../../base/errors/index.ts';
import { csvRecords, firstLines } from './csv-records.ts';
import { ROUNDS_FORM } from './run-record.ts';
import { RUN_COLUMNS, type RunRow } from './runs-csv.ts';

/**
 * Parses a runs.csv as written by `runsCsv`, and yields its rows one at a time. The columns that describe the
 * simulation as a whole, such as its settings, are left out. Only the file's text is kept in memory, not the parsed
 * rows.
 *
 * @param place the name of the file in messages
 * @throws GossipError `input` with the line and the field if the file is invalid
 */
export function* parseRunsCsv(
  bytes: Uint8Array,
  place: string,
  { first, last = [], row } = ROUNDS_FORM,
): Generator<RunRow> {
  const text = decodeText(bytes, place);
  const records = csvRecords(text);
  const header = records.next().value;
  if (!header || first.some((column, index) => header[index] !== column)) {
    throw invalidFileError(`${place}, line 1`, `its first columns must be ${first.join(',')}`);
  }
  // The columns from `id` on describe the simulation, and may have any name. Only those in `last` belong to the run.
  const described = header.indexOf('id', first.length);
  const isOwn = (column: string, index: number): boolean =>
    index < described
      ? Object.hasOwn(row.shape, column) && !first.includes(column)
      : last.includes(column);
  const columns = header.flatMap((column, index) =>
    index < first.length || isOwn(column, index)
      ? { column, index, isText: row.shape[column] instanceof z.ZodString }
      : [],
  );
  // The table of a timed simulation omits any `RUN_COLUMNS` that would always be empty. Fill those columns with null.
  const empty = RUN_COLUMNS.filter((name) => name in row.shape && !first.includes(name));
  const nulls = empty.map((name) => [name, null]);
  let record = 0;
  const rowError = (why: string, field = '') =>
    invalidFileError(
      `${place}, line ${firstLines(csvRecords(text).take(record))[record]}${field}`,
      why,
    );
  for (const fields of records) {
    record++;
    if (fields === null) throw rowError('a quotation mark or the final line break is missing');
    if (fields.length !== header.length) {
      throw rowError(`it has ${fields.length} fields, not ${header.length}`);
    }
    const entries = columns.map(({ column, index, isText }) => [
      column,
      isText ? fields[index] : parseCell(fields[index]),
    ]);
    const result = row.safeParse(Object.fromEntries([...nulls, ...entries]));
    if (!result.success) {
      const { path, message } = result.error.issues[0];
      throw rowError(message, `, field ${path.join('.')}`);
    }
    yield result.data as RunRow;
  }
}

function parseCell(text: string): string | number | boolean | null {
  if (text === '') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  // Number() would convert whitespace to 0.
  return /^[-+.\de]+$/.test(text) ? Number(text) : text;
}

function decodeText(bytes: Uint8Array, place: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch (error) {
    throw invalidFileError(place, (error as Error).message, error);
  }
}

function invalidFileError(place: string, why: string, cause?: unknown): Error {
  return inputError(
    `${place} is invalid: ${why}; remove the file, and the results will be read from the stored records of the runs instead`,
    { cause },
  );
}
