import { format } from 'node:util';
import { visible } from '../../../base/errors/index.ts';

const CONSOLE = { log: 'stdout', info: 'stdout', warn: 'stderr', error: 'stderr' } as const;

/**
 * Makes control characters visible in all text that this process prints from now on. Messages quote names and files
 * from untrusted sources, which could otherwise control the terminal. Bytes are data and pass unchanged.
 */
export function makeOutputVisible(): void {
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (chunk: unknown, ...more: unknown[]) => boolean;
    stream.write = (chunk: unknown, ...more: unknown[]) =>
      write(typeof chunk === 'string' ? visible(chunk) : chunk, ...more);
  }
  // On Deno, the console does not use these streams.
  for (const [method, stream] of Object.entries(CONSOLE)) {
    Object.assign(console, {
      [method]: (...values: unknown[]) => process[stream].write(`${format(...values)}\n`),
    });
  }
}

/**
 * Returns standard error for output that moves the cursor, such as a progress bar. Escape quoted text before writing.
 */
export function openTerminal(): NodeJS.WriteStream {
  return Object.create(process.stderr, {
    write: { value: (text: string) => process.stderr.write(Buffer.from(text)) },
  });
}
