import { toFlag } from '../../../../../base/errors/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import type { Trial } from './questions.ts';

/**
 * Returns the shell commands that reproduce a trial's results.
 *
 * If two values of a setting are compared, each value gets its own command. A single command with a list of both values
 * would run both simulations with the warm-up and duration that the slower simulation needs. The command's runs would
 * then differ from the runs that the web UI shows.
 */
export function formatTrialCommands({ sides, change }: Trial): string[] {
  const all = sides.map(({ options }) => options);
  if (change !== undefined || all.length === 1) return all.map(formatRunCommand);
  // Use one command with a list of protocols. Given such a list, `gossip run` passes each protocol only the options
  // that the protocol uses. The command also configures push-pull to spread a rumor, so the options `start` and
  // `redraw` can be left out.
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
