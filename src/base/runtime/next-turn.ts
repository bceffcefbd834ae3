/** Resolves after all pending callbacks of this thread have run. In browsers this takes a few milliseconds. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    if ('setImmediate' in globalThis) setImmediate(resolve);
    else setTimeout(resolve);
  });
}
