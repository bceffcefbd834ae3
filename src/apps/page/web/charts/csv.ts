/** Formats records as CSV (RFC 4180, but with \n as line end). Null becomes an empty field. */
export function csv(records: Iterable<readonly (string | number | boolean | null)[]>): string {
  let text = '';
  for (const record of records) text += `${record.map(field).join(',')}\n`;
  return text;
}

function field(value: string | number | boolean | null): string {
  if (typeof value !== 'string') return `${value ?? ''}`;
  // The quote prevents spreadsheets from evaluating the text as a formula.
  const safe = /^[=+\-@\t\r]/.test(value) && Number.isNaN(Number(value)) ? `'${value}` : value;
  return /[",\n\r]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
