let failures = 0;

/** Prints the result of a check and its problems. */
export function report(what: string, wrong: readonly string[]): void {
  console.log(`${wrong.length === 0 ? 'ok   ' : 'FAIL '} ${what}`);
  for (const line of wrong.slice(0, 10)) console.log(`      ${line}`);
  if (wrong.length > 0) failures++;
}

/** Prints that a check was left out, and why. It counts neither as passed nor as failed. */
export function skip(what: string, why: string): void {
  console.log(`skip  ${what}: ${why}`);
}

/** Runs a check, which returns its problems. An error also counts as a problem. */
export async function check(what: string, action: () => Promise<readonly string[]>): Promise<void> {
  const begin = performance.now();
  const wrong = await action().catch((error: Error & { stderr?: string }) => [
    error.message,
    ...String(error.stderr ?? '')
      .split('\n')
      .slice(0, 5),
  ]);
  report(`${what} (${((performance.now() - begin) / 1000).toFixed(0)} s)`, wrong);
}

/** Returns exit code 1 if any check has failed. */
export function exitCode(): number {
  return failures === 0 ? 0 : 1;
}
