// Our own logger, because pino makes the start of a host 10 % slower.
/** Logs a message with machine-readable fields. */
export type Log = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

/** Logs JSON lines to standard error. */
export const jsonLog: Log = (message, fields) => console.error(jsonLine(message, fields));

/** Formats a line of such a log, without the line end. */
export function jsonLine(...[message, fields = {}]: Parameters<Log>): string {
  return JSON.stringify({ time: new Date().toISOString(), message, ...fields });
}

/**
 * Returns a log that writes at most one line per second, for events that callers can cause at will. The next line has the
 * number of omitted ones.
 */
export function atMostOneASecond(log: Log): Log {
  let last = Number.NEGATIVE_INFINITY;
  let omitted = 0;
  return (message, fields) => {
    const now = performance.now();
    if (now - last < 1000) {
      omitted++;
      return;
    }
    log(message, omitted === 0 ? fields : { ...fields, omitted });
    last = now;
    omitted = 0;
  };
}
