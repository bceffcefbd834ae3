/** For tests: runs a command while `Date.now()` is in the past, so that its certificates are old. */
export async function daysAgo<T>(days: number, run: () => Promise<T>): Promise<T> {
  const { now } = Date;
  Date.now = () => now() - days * 86_400_000;
  try {
    return await run();
  } finally {
    Date.now = now;
  }
}
