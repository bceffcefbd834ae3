// Our own logger, because pino makes the start of a host 10 % slower.
/** Logs a message with machine-readable fields. */
export type Log = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

/** Logs JSON lines to standard error. */
export const jsonLog: Log = (message, fields) => console.error(jsonLine(message, fields));

/** Formats a line of such a log, without the line end. */
function jsonLine(...[message, fields = {}]: Parameters<Log>): string {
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

/** A log on standard error whose last lines can be read again. */
export interface LogTail {
  readonly log: Log;
  text(): string;
}

/** Creates a log of JSON lines that keeps the last lines, up to a number of bytes in UTF-8. */
export function createLogTail(mostBytes: number): LogTail {
  const lines: Buffer[] = [];
  let bytes = 0;
  return {
    log(message, fields) {
      const line = jsonLine(message, fields);
      console.error(line);
      const encoded = Buffer.from(`${line}\n`);
      lines.push(encoded);
      bytes += encoded.length;
      while (bytes > mostBytes) bytes -= lines.shift()!.length;
    },
    text: () => Buffer.concat(lines).toString(),
  };
}
