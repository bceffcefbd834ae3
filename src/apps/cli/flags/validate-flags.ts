import type { EventEmitter } from 'node:events';
import type { Argument, Command, Option } from 'commander';
import { inputError } from '../../../base/errors/index.ts';

const mayBeEmpty = new WeakSet<Argument | Option>();

/** Marks an argument or a flag for which an empty text means something. */
export function allowEmpty<Parameter extends Argument | Option>(parameter: Parameter): Parameter {
  mayBeEmpty.add(parameter);
  return parameter;
}

/**
 * Returns whether a flag takes a list of values, in which case it may be given several times. The help shows the value
 * of such a flag as <a,b,…>, except for the fault flags, whose repeated values form a schedule.
 */
export function isList({ flags, variadic, parseArg }: Option): boolean {
  return variadic || flags.includes('…') || (parseArg !== undefined && 'isRepeatable' in parseArg);
}

/**
 * Makes a command reject three mistakes: an empty value, a repeated flag that does not take a list, and a flag whose
 * value is missing. If a value is missing, commander would otherwise take the next flag as the value. Each problem is
 * thrown as a GossipError `input` that names the flag or argument.
 */
export function addFlagValidation(command: Command): void {
  const given = new Set<Option>();
  for (const option of command.options) {
    const reject = (problem: string) => {
      throw inputError(`${option.long} ${problem}`);
    };
    const check = (value: string | null | undefined) => {
      if (given.has(option) && !isList(option)) reject('is given twice: specify it only once');
      given.add(option);
      // The flag has no value, or its optional value was left out.
      if (typeof value !== 'string') return;
      if (value.trim() === '' && !mayBeEmpty.has(option))
        reject('is empty: add a value, or remove the flag');
      if (
        command.options.some(
          ({ short, long }) => value === long || (value === short && value.startsWith('--')),
        )
      ) {
        reject(`has no value: it is followed by the flag ${value}`);
      }
      if (option.flags.includes(',…') && value.split(',').some((item) => item.trim() === '')) {
        reject(`has an empty item in ${JSON.stringify(value)}: remove the extra comma`);
      }
    };
    // This must run before commander's own listener, which consumes the value.
    (command as unknown as EventEmitter).prependListener(`option:${option.name()}`, check);
  }
  command.hook('preAction', (_, { args, registeredArguments }) => {
    for (const [index, text] of args.entries()) {
      const argument = registeredArguments[index] ?? registeredArguments.at(-1);
      if (text.trim() === '' && !mayBeEmpty.has(argument))
        throw inputError(`the argument ${argument?.name()} is empty: add a value, or remove it`);
    }
  });
}
