import { toFlag } from '../../../../../base/errors/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import type { Trial } from './questions.ts';

/**
 * Returns the shell commands that reproduce a trial's results. When two values of a setting are compared, each gets its
 * own command: in a single command with a list of values, both would use the warm-up and duration of the slower one,
 * and the runs would differ from those shown.
 */
export function formatTrialCommands({ sides, change }: Trial): string[] {
  const all = sides.map(({ options }) => options);
  if (change !== undefined || all.length === 1) return all.map(formatRunCommand);
  // Use one command with a list of protocols. `gossip run` then passes each protocol only the options that it uses, and
  // sets up push-pull to spread a rumor, so `start` and `redraw` are not needed.
  const { start: _, redraw: __, ...shared }: TimedOptions = Object.assign({}, ...all);
  return [formatRunCommand({ ...shared, protocol: all.map(({ protocol }) => protocol).join() })];
}

function formatRunCommand({
  faults,
  parameters,
  repetitions,
  seed,
  ...options
}: TimedOptions): string {
  const { loss, crash } = faults ?? {};
  const flags = [
    ...Object.entries({ ...options, loss, crash: crash && `${crash.count}@${crash.at}` }),
    ...Object.entries(parameters ?? {}).map(([name, value]) => ['parameter', `${name}=${value}`]),
    ...Object.entries({ repetitions, seed }),
  ].filter(([, value]) => value !== undefined);
  return `gossip run ${flags.map(([name, value]) => `${toFlag(name)} ${value}`).join(' ')}`;
}
