import { flagOf } from '../../../../../base/errors/index.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import type { Trial } from './questions.ts';

/**
 * Returns the commands that print the numbers of a trial. Two values get a command each: in a list, both would get the
 * warm-up and the duration of the slower one, and so other runs.
 */
export function commandsOf({ sides, change }: Trial): string[] {
  const all = sides.map(({ options }) => options);
  if (change !== undefined || all.length === 1) return all.map(commandOf);
  // In a list of protocols, each gets the options that it uses, and push-pull spreads a rumor by itself.
  const { start: _, redraw: __, ...shared }: TimedOptions = Object.assign({}, ...all);
  return [commandOf({ ...shared, protocol: all.map(({ protocol }) => protocol).join() })];
}

function commandOf({ faults, parameters, repetitions, seed, ...options }: TimedOptions): string {
  const { loss, crash } = faults ?? {};
  const flags = [
    ...Object.entries({ ...options, loss, crash: crash && `${crash.count}@${crash.at}` }),
    ...Object.entries(parameters ?? {}).map(([name, value]) => ['parameter', `${name}=${value}`]),
    ...Object.entries({ repetitions, seed }),
  ].filter(([, value]) => value !== undefined);
  return `gossip run ${flags.map(([name, value]) => `${flagOf(name)} ${value}`).join(' ')}`;
}
