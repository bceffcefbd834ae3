/**
 * Ends the process although a lookup or a file operation hangs. Neither can be canceled, and even `process.exit` waits
 * for the threads that run them.
 */

/** How long the process may take to end by itself, in milliseconds. */
const GRACE_MS = 100;
const THREAD_REQUEST = /^(GetAddrInfoReqWrap|FSReq)/;

/** Exits unless the process ends by itself in a moment. */
export function exitSoon(code: number): void {
  setTimeout(() => process.exit(code), GRACE_MS).unref();
}

/**
 * A listener for the event `exit`. If threads are busy, it replaces the program with one that only exits, which ends
 * them. A signal would lose the exit code, and PID 1 of a container cannot kill itself.
 */
export function abandonThreads(code: number): void {
  // Deno does not wait for its threads, and Windows cannot replace a program.
  if ('Deno' in globalThis || process.platform === 'win32') return;
  if (!process.getActiveResourcesInfo().some((type) => THREAD_REQUEST.test(type))) return;
  const args = [process.execPath, '--eval', `process.exit(${code})`];
  process.execve?.(process.execPath, args, { ...process.env, NODE_OPTIONS: '' });
}
