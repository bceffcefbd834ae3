/** Returns a text as a CSV field, quoted if necessary (RFC 4180). For files that are read back, whose texts are exact. */
export function csvField(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Returns a text as a field of a CSV file for people. An apostrophe before it prevents spreadsheets from evaluating it
 * as a formula. Numbers such as -1 stay numbers.
 */
export function guardedField(text: string): string {
  return csvField(/^[=+\-@\t\r]/.test(text) && Number.isNaN(Number(text)) ? `'${text}` : text);
}
