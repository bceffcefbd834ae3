/** Converts a time of the API server to milliseconds since 1970; 0 if it is missing. */
export function timeOf(text: string | undefined): number {
  return Date.parse(text ?? '') || 0;
}
