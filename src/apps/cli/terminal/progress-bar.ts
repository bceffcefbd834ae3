import { MultiBar, Presets } from 'cli-progress';
import { visible } from '../../../base/text/index.ts';
import { indented } from './print.ts';
import { createProgressState } from './progress-state.ts';
import { openTerminal } from './visible-output.ts';

/** Creates a terminal progress bar that counts up to `total` runs and shows the remaining time. */
export function createProgressBar(total: number, unit?: string) {
  const bars = new MultiBar(
    {
      stream: openTerminal(),
      format: '{bar} {text}',
      // This leaves room for the longest text in 80 columns.
      barsize: 20,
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
  const state = createProgressState(total, undefined, unit);
  const bar = bars.create(total, 0, { text: state.describe() });

  function withRedraw<Args extends unknown[]>(change: (...args: Args) => void) {
    return (...args: Args): void => {
      change(...args);
      bar.update(state.value(), { text: state.describe() });
    };
  }

  return {
    step: withRedraw(state.step),
    pause: withRedraw(state.pause),
    move: withRedraw(state.move),
    say: (line: string) => bars.log(`${indented(visible(line))}\n`),
    stop: () => bars.stop(),
  };
}
