// A minimal logger. pino is not used because it slows the startup of a host by 10 %.
/** Logs a message with machine-readable fields. */
export type Log = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

export const jsonLog: Log = (message, fields) => console.error(jsonLine(message, fields));

/** Formats a log entry as one line of JSON, without the trailing newline. */
function jsonLine(...[message, fields = {}]: Parameters<Log>): string {
  return JSON.stringify({ time: new Date().toISOString(), message, ...fields });
}

/**
 * Returns a log that writes at most one line per second, for events that callers can trigger at will. The next line
 * that is written reports the number of dropped lines in the field `omitted`.
 */
export function throttleLog(log: Log): Log {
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

/** A log that writes to standard error and keeps its most recent lines in memory. */
export interface LogTail {
  readonly log: Log;
  text(): string;
}

/** Creates a log of JSON lines that keeps its most recent lines, up to `maxBytes` bytes of UTF-8. */
export function createLogTail(maxBytes: number): LogTail {
  const lines: Buffer[] = [];
  let bytes = 0;
  return {
    log(message, fields) {
      const line = jsonLine(message, fields);
      console.error(line);
      const encoded = Buffer.from(`${line}\n`);
      lines.push(encoded);
      bytes += encoded.length;
      while (bytes > maxBytes) bytes -= lines.shift()!.length;
    },
    text: () => Buffer.concat(lines).toString(),
  };
}

/**
 * Runs a program's callback once the current exchange is complete, so that it may use the node, and cannot break it.
 *
 * @param option names the callback in the log, if it fails
 */
export function runCallback(option: string, callback: () => unknown, log: Log): void {
  Promise.resolve()
    .then(callback)
    .catch((error) => log(`${option} failed`, { problem: `${error}` }));
}
