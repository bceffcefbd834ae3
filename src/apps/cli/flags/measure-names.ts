import { inputError, type Message, msg, nearest } from '../../../base/errors/index.ts';

/** The flag of all commands that load custom measures. */
export const MEASURES_FLAG = ['--measures <dir>', 'load custom measures from this folder'] as const;

/**
 * Returns the measures that a flag names, without duplicates.
 *
 * @param flag the flag's name for messages, such as --only
 * @param measures all known measures, by name
 * @throws GossipError `input` for an unknown name
 */
export function measureNames<Name extends string>(
  flag: Message,
  names: readonly string[],
  measures: Readonly<Record<Name, unknown>>,
): readonly Name[] {
  const known = Object.keys(measures) as Name[];
  const unknown = names.find((name) => !known.includes(name as Name));
  if (unknown === undefined) return [...new Set(names as readonly Name[])];
  const near = nearest(unknown, known);
  const hint = near === null ? `choose from ${known.join(', ')}` : `did you mean ${near}?`;
  throw inputError(msg`${flag}: unknown measure ${JSON.stringify(unknown)}; ${hint}`);
}
