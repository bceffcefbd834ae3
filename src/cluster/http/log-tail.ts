import { jsonLine, type Log } from './log.ts';

/** A log on standard error whose last lines can be read again. */
export interface KeptLog {
  readonly log: Log;
  text(): string;
}

/** Creates a log of JSON lines that keeps the last lines, up to a number of bytes in UTF-8. */
export function createKeptLog(mostBytes: number): KeptLog {
  const lines: Buffer[] = [];
  let bytes = 0;
  return {
    log(message, fields) {
      const line = jsonLine(message, fields);
      console.error(line);
      const kept = Buffer.from(`${line}\n`);
      lines.push(kept);
      bytes += kept.length;
      while (bytes > mostBytes) bytes -= lines.shift()!.length;
    },
    text: () => Buffer.concat(lines).toString(),
  };
}
