/** Formats a count with its noun for a message: "1 host", "2,000 hosts". */
export function formatCount(count: number, noun: string, plural = `${noun}s`): string {
  return `${Math.round(count).toLocaleString('en')} ${count === 1 ? noun : plural}`;
}

const utf8 = new TextEncoder();

/** Returns the length of a text in UTF-8. */
export function countBytes(text = ''): number {
  // Encoding allocates, which takes far longer than this test.
  return /[\u0080-\uffff]/.test(text) ? utf8.encode(text).length : text.length;
}
