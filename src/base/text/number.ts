/** Parses a number as people type it, such as 12, -.5 or 1e-3. Returns undefined for other text, such as "0,5". */
export function parseNumber(text: string): number | undefined {
  const number = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text.trim()) ? Number(text) : NaN;
  return Number.isFinite(number) ? number : undefined;
}

/** Parses a whole number from `min` to `max`. Returns undefined for other text. */
export function parseWholeNumber(
  text: string,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): number | undefined {
  const number = parseNumber(text) ?? NaN;
  return Number.isInteger(number) && number >= min && number <= max ? number : undefined;
}

/** Returns the end of a message that says how to write a number such as "0,5" or "1,000". Empty for other text. */
export function suggestWithoutComma(text: string, isValid: (number: number) => boolean): string {
  const [, whole, rest] = /^(\d{1,16}),(\d{0,16})$/.exec(text) ?? [];
  if (whole === undefined) return '';
  const number = Number(`${whole}.${rest}`);
  if (!Number.isInteger(number) && isValid(number))
    return `; if you mean ${number}, write it with a point`;
  return /^0\d\d$/.test(rest) && isValid(Number(whole + rest))
    ? `; if you mean ${Number(whole + rest)}, write it without a comma`
    : '';
}
