import { createInterface } from 'node:readline/promises';
import { Option } from 'commander';
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { type Family, getParameterTraits } from '../../../graph/generators/index.ts';
import type { GivenParameters } from '../../../simulator/generate/parameter-sets.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';

/** A parameter of a graph family, with its command-line option. */
export interface ParameterFlag {
  readonly name: string;
  readonly option: Option;
  /** Whether the parameter is required, because the family has no default for it. */
  readonly isNeeded: boolean;
}

/** The placeholder that the help shows for a value of each type. */
const VALUES = { boolean: ' [true|false]', text: ' <text>', integer: ' <n>', real: ' <x>' };

/** Returns the flags of a family's parameters. The parameter `newEdges` has the flag --new-edges. */
export function parameterFlags({ parameters }: Family): ParameterFlag[] {
  return Object.entries(parameters.shape).map(([name, schema]) => {
    const { type, description, isNeeded, fallback } = getParameterTraits(schema);
    const about = fallback === undefined ? description : `${description} (default: ${fallback})`;
    const option = new Option(toFlag(name) + VALUES[type], about);
    return { name, isNeeded, option };
  });
}

/** The input and output streams for prompting the user. */
export interface PromptStreams {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
}

/** Returns the streams of the terminal, or null if the process is not interactive. */
export function terminalStreams(): PromptStreams | null {
  const { stdin, stderr } = process;
  return stdin.isTTY && stderr.isTTY ? { input: stdin, output: stderr } : null;
}

/**
 * Prompts the user for any required parameters of a graph family that were not given.
 *
 * @throws GossipError `input` that names the first missing flag, if there is no terminal to prompt on
 */
export async function promptForMissing(
  flags: readonly ParameterFlag[],
  given: GivenParameters,
  streams: PromptStreams | null,
): Promise<GivenParameters> {
  const missing = flags.filter(({ name, isNeeded }) => isNeeded && given[name] === undefined);
  if (missing.length === 0) return given;
  if (streams === null) {
    const [{ name, option }] = missing;
    throw inputError(msg`${setting(name)} is missing: ${option.description}`);
  }
  const answers: Record<string, string> = {};
  const terminal = createInterface(streams);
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
