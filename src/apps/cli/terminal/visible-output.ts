import { format } from 'node:util';
import { visible } from '../../../base/text/index.ts';

const CONSOLE = { log: 'stdout', info: 'stdout', warn: 'stderr', error: 'stderr' } as const;

/**
 * Escapes control characters in all strings that this process prints from now on. Messages quote names and files from
 * untrusted sources, which could otherwise control the terminal. Byte buffers are treated as data and are written
 * unchanged.
 */
export function makeOutputVisible(): void {
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (chunk: unknown, ...more: unknown[]) => boolean;
    stream.write = (chunk: unknown, ...more: unknown[]) =>
      write(typeof chunk === 'string' ? visible(chunk) : chunk, ...more);
  }
  // On Deno, `console` bypasses the standard output and error streams, so redirect its methods to these streams.
  for (const [method, stream] of Object.entries(CONSOLE)) {
    Object.assign(console, {
      [method]: (...values: unknown[]) => process[stream].write(`${format(...values)}\n`),
    });
  }
}

/**
 * Returns a view of standard error that does not escape control characters, for output that moves the cursor, such as a
 * progress bar. The caller must escape any quoted text before writing it.
 */
export function openTerminal(): NodeJS.WriteStream {
  return Object.create(process.stderr, {
    write: { value: (text: string) => process.stderr.write(Buffer.from(text)) },
  });
}
