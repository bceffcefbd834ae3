/**
 * Formats a string as a CSV field, quoted if necessary (RFC 4180). Use it for files that are read back, where strings
 * must be preserved exactly.
 */
export function csvField(text: string): string {
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * Formats a string as a CSV field for files that users open. A leading apostrophe is added where needed to keep
 * spreadsheets from evaluating the field as a formula. Numbers such as -1 are unchanged.
 */
export function guardedField(text: string): string {
  return csvField(/^[=+\-@\t\r]/.test(text) && Number.isNaN(Number(text)) ? `'${text}` : text);
}
