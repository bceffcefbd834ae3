/** Reads lists of latencies, for flags and for the web UI's form. It must not import the table of settings. */

/** Matches file names whose extension indicates a table, such as .csv or .xlsx. */
export const TABLE_FILE = /\.(csv|tsv|txt|dat|md|jsonl?|ya?ml|xlsx|gz)$/i;

/**
 * Matches the start of a latency value. It is used to find where regions:A,B,C ends in a comma-separated list: items
 * that do not match are further region names.
 */
const LATENCY = /^-?[\d.]+ ?[a-zµμ]*(\.\.|$)|^(\d+[hms]){2}|^(edges|regions)(:|$)|^distance$|^$/i;

/** Splits a list of latencies, keeping regions:A,B,C together as one item. */
export function splitLatencies(text: string): string[] {
  const values: string[] = [];
  for (const item of text.split(',').map((part) => part.trim())) {
    const isLatency = LATENCY.test(item) || TABLE_FILE.test(item);
    const isRegion = values.at(-1)?.startsWith('regions:') && !isLatency;
    values.push(isRegion ? `${values.pop()},${item}` : item);
  }
  return values;
}
