const FEWER = 'use fewer processes (--processes)';
/** Some runtimes abort or hang without a message if they cannot start threads. */
const SOMETHING_SHORT = `threads (ulimit -u) or memory may be exhausted: raise the limit, or ${FEWER}`;
const NO_THREADS = `this user cannot start more processes or threads: raise the limit (ulimit -u, or the container's), or ${FEWER}`;
const NO_MEMORY = `out of memory: raise the limit (ulimit -v, NODE_OPTIONS=--max-old-space-size=…), or ${FEWER}`;

/** Explanations for error codes of the system that report an exhausted resource. */
const SHORT_OF: Readonly<Record<string, string>> = {
  EMFILE: `too many open files: raise the limit (ulimit -n), or ${FEWER}`,
  ENFILE: `this machine has too many open files: stop programs that hold many, or ${FEWER}`,
  EAGAIN: NO_THREADS,
  ENOMEM: NO_MEMORY,
};
/** Explanations for messages that runtimes print before they exit. */
const LAST_SIGNS: readonly [RegExp, string][] = [
  [/out of memory|cannot allocate memory/i, NO_MEMORY],
  [/pthread_create|resource temporarily unavailable/i, NO_THREADS],
  [/EMFILE|too many open files/i, SHORT_OF.EMFILE],
];

/** Explains why a process did not start. */
export function whyNotStarted({ code = '', message }: NodeJS.ErrnoException): string {
  return `did not start: ${SHORT_OF[code] ?? message}`;
}

/** Explains how a process ended. `said` is the end of its standard error output. */
export function howEnded(code: number | null, signal: string | null, said: string): string {
  const ended = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
  const short = LAST_SIGNS.find(([sign]) => sign.test(said))?.[1];
  const words = short ?? (signal === 'SIGABRT' ? SOMETHING_SHORT : lastWords(said));
  return words === '' ? ended : `${ended}: ${words}`;
}

/** Explanation for a process that hangs while it starts. */
export const HUNG = `hung during its start: ${SOMETHING_SHORT}`;

/** Returns its output without log entries and stack traces. */
function lastWords(said: string): string {
  return said
    .split('\n')
    .filter((line) => !/^\s*($|\{|at )/.test(line))
    .join('\n')
    .trim();
}
