import { Buffer } from 'node:buffer';
import { PROGRAM_LIMITS } from './program.ts';

/** Splits the bytes that a program writes to one stream into lines. */
export interface LineSplitter {
  /** Adds bytes, which the caller may reuse afterward. Throws if a line exceeds the limit on output. */
  write(bytes: Uint8Array): void;
  /** Passes on the unfinished line, if there is one. */
  flush(): void;
}

const NEWLINE = 0x0a;

/** Creates a splitter that decodes lines as UTF-8, and passes them to `onLine` without their line ends. */
export function createLineSplitter(onLine: (line: string) => void): LineSplitter {
  let unfinished: Uint8Array[] = [];
  let unfinishedBytes = 0;

  function finish(last: Buffer): void {
    const lines = unfinished.length === 0 ? last : Buffer.concat([...unfinished, last]);
    unfinished = [];
    unfinishedBytes = 0;
    // Decoding each line on its own would take minutes for millions of short lines.
    for (const line of lines.toString().split('\n')) onLine(line);
  }

  return {
    write(bytes) {
      const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      const end = buffer.lastIndexOf(NEWLINE);
      if (end >= 0) finish(buffer.subarray(0, end));
      const rest = buffer.subarray(end + 1);
      if (rest.length === 0) return;
      unfinishedBytes += rest.length;
      if (unfinishedBytes > PROGRAM_LIMITS.outputBytes) {
        throw new Error(
          `the program wrote a line of more than ${PROGRAM_LIMITS.outputBytes / 2 ** 20} MiB: end each message with a newline`,
        );
      }
      unfinished.push(Buffer.from(rest));
    },
    flush() {
      if (unfinishedBytes > 0) finish(Buffer.alloc(0));
    },
  };
}
