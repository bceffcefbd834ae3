import { indented } from './print.ts';

/** The progress on standard error while simulations run. */
export interface Progress {
  /** Counts one more finished run. */
  step(): void;
  /** Prints a line without breaking the bar. */
  say(line: string): void;
  stop(): void;
}

/** Creates a progress bar with the remaining time. Without a terminal, it prints only messages. */
export async function createProgress(total: number): Promise<Progress> {
  if (!process.stderr.isTTY)
    return { step() {}, say: (line) => console.error(indented(line)), stop() {} };
  // Loaded on demand, so that commands in scripts start sooner.
  const { createProgressBar } = await import('./progress-bar.ts');
  return createProgressBar(total);
}
