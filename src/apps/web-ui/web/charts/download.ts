import { shortenName } from '../../../../base/text/index.ts';
import { guardedField } from '../../../../simulator/results/csv-field.ts';

/** Makes the browser download `content` as a file. */
export function download(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Revoke the URL later, because some browsers read it only after `click` has returned.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Downloads a string as a CSV file. `name` is the file name without its extension. */
export function downloadCsv(name: string, text: string): void {
  download(`${name}.csv`, new Blob([text], { type: 'text/csv' }));
}

/** File systems allow 255 bytes, and a letter of most scripts takes at most three. */
const MAX_NAME_LENGTH = 80;

/** Converts a title to a file name of letters, digits and hyphens. It keeps the end, which says what the file has. */
export function fileName(text: string): string {
  const name = text.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-').replace(/^-|-$/g, '');
  return shortenName(name, MAX_NAME_LENGTH).replace(/-?…-?/, '-') || 'chart';
}

/** Formats records as CSV (RFC 4180, but with \n as line end). Null becomes an empty field. */
export function csv(records: Iterable<readonly (string | number | boolean | null)[]>): string {
  let text = '';
  for (const record of records) text += `${record.map(field).join(',')}\n`;
  return text;
}

function field(value: string | number | boolean | null): string {
  return typeof value === 'string' ? guardedField(value) : `${value ?? ''}`;
}
