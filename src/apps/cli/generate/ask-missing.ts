import { createInterface } from 'node:readline/promises';
import { inputError } from '../../../base/errors/index.ts';
import type { ParameterFlag } from './parameter-flags.ts';

/** The given parameters by name: a text, or true for a flag without a value. */
export type Given = Readonly<Record<string, string | true | undefined>>;

/** The streams of a user who can answer questions. */
export interface Person {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

/** Returns the user at the terminal, or null if there is no terminal. */
export function personAtTerminal(): Person | null {
  const { stdin, stderr } = process;
  return stdin.isTTY && stderr.isTTY ? { input: stdin, output: stderr } : null;
}

/**
 * Asks for the missing required parameters of a family.
 *
 * @throws GossipError `input` that names the first missing flag, if there is no user to ask
 */
export async function askMissing(
  flags: readonly ParameterFlag[],
  given: Given,
  person: Person | null,
): Promise<Given> {
  const missing = flags.filter(({ name, isNeeded }) => isNeeded && given[name] === undefined);
  if (missing.length === 0) return given;
  if (person === null) {
    const [{ written, option }] = missing;
    throw inputError(`${written} is missing: ${option.description}`);
  }
  const answers: Record<string, string> = {};
  const terminal = createInterface(person);
  try {
    for (const { name, option } of missing) {
      const answer = await terminal.question(`${name} (${option.description}): `);
      answers[name] = answer.trim();
    }
  } finally {
    terminal.close();
  }
  return { ...given, ...answers };
}
