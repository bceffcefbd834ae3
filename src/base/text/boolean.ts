/** Parses `true` or `false` in any case. Returns other text unchanged, for the caller to validate. */
export function toBoolean(text: string): boolean | string {
  return /^(true|false)$/i.test(text) ? text.toLowerCase() === 'true' : text;
}
