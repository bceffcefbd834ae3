// This is a custom parser because the csv-parse package can yield records one at a time only through a stream. Its
// synchronous API keeps all records in memory.
/**
 * Matches a field and its delimiter. The limit on escaped quotes keeps the regular expression from overflowing the
 * stack.
 */
const FIELD = /(?:"([^"]*(?:""[^"]*){0,9999})"|([^",\n]*))(,|\n)/y;

/** Maximum number of fields per record. A table of runs has a column for each field and property of a simulation. */
const MAX_FIELDS = 10_000;

/**
 * Yields the fields of each record of a CSV text (RFC 4180, but lines end with \n). If a part of the text is not valid
 * CSV, yields null and stops.
 */
export function* csvRecords(text: string): Generator<string[] | null, undefined> {
  let end = 0;
  let fields: string[] = [];
  while (end < text.length) {
    // All callers share this sticky regular expression, so set its position before each match.
    FIELD.lastIndex = end;
    const match = FIELD.exec(text);
    if (match === null || fields.length === MAX_FIELDS) {
      yield null;
      return;
    }
    end = FIELD.lastIndex;
    const [, quoted, plain, ending] = match;
    fields.push(quoted?.replaceAll('""', '"') ?? plain);
    if (ending === ',') continue;
    yield fields;
    fields = [];
  }
  if (fields.length > 0) yield null;
}

/**
 * Returns the 1-based line number at which each record starts, followed by the line number after the last record.
 * Quoted fields may span several lines.
 */
export function firstLines(records: Iterable<readonly string[] | null>): number[] {
  let line = 1;
  const lines = [line];
  for (const fields of records) {
    line++;
    for (const field of fields ?? []) line += field.split('\n').length - 1;
    lines.push(line);
  }
  return lines;
}
