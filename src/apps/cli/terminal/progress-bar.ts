import cliProgress, { MultiBar, Presets } from 'cli-progress';
import { visible } from '../../../base/text/index.ts';
import { indented } from './print.ts';
import { openTerminal } from './visible-output.ts';

/** Creates a terminal progress bar that counts up to `total` runs and shows the remaining time. */
export function createProgressBar(total: number) {
  const bars = new MultiBar(
    {
      stream: openTerminal(),
      format(options, params, payload) {
        const format = `{bar} {finished} of {total} runs, ${payload.left ?? '{eta_formatted}'} left`;
        return cliProgress.Format.Formatter({ ...options, format }, params, payload);
      },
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
  const bar = bars.create(total, 0, { finished: 0 });
  let finished = 0;
  let begun = 0;
  const show = () => bar.update(Math.min(total, finished + begun), { finished });
  return {
    step() {
      finished++;
      show();
    },
    move(runs: number, left?: string) {
      begun = runs;
      bar.update({ left });
      show();
    },
    say: (line: string) => bars.log(`${indented(visible(line))}\n`),
    stop: () => bars.stop(),
  };
}
