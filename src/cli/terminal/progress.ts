import { MultiBar, Presets } from 'cli-progress';
import { visible } from '../../errors/index.ts';
import { indented } from './print.ts';
import { openTerminal } from './visible-output.ts';

/** The progress on standard error while simulations run. */
export interface Progress {
  /** Counts one more finished run. */
  step(): void;
  /** Prints a line without breaking the bar. */
  say(line: string): void;
  stop(): void;
}

/** Creates a progress bar with the remaining time. Without a terminal, it prints only messages. */
export function createProgress(total: number): Progress {
  if (!process.stderr.isTTY)
    return { step() {}, say: (line) => console.error(indented(line)), stop() {} };
  const bars = new MultiBar(
    {
      stream: openTerminal(),
      format: '{bar} {value} of {total} runs, {eta_formatted} left',
      clearOnComplete: true,
      // A hidden cursor would stay hidden if a signal terminated the process.
      hideCursor: false,
      linewrap: true,
      stopOnComplete: false,
      // Commands handle Ctrl-C themselves.
      gracefulExit: false,
    },
    Presets.shades_classic,
  );
  const bar = bars.create(total, 0);
  return {
    step: () => bar.increment(),
    say: (line) => bars.log(`${indented(visible(line))}\n`),
    stop: () => bars.stop(),
  };
}
