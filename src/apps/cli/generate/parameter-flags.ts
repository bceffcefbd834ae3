import { Option } from 'commander';
import { type Family, type ParameterType, traitsOf } from '../../../graph/generators/index.ts';

/** A parameter of a family and its command-line option. */
export interface ParameterFlag {
  readonly name: string;
  /** The name in messages, such as --new-edges. */
  readonly written: string;
  readonly option: Option;
  readonly type: ParameterType;
  /** Whether the family has no default for it. */
  readonly isNeeded: boolean;
}

/** The placeholder in help for a value of each type. */
const VALUES = { boolean: ' [true|false]', text: ' <text>', integer: ' <n>', real: ' <x>' };

/** Returns the flags of a family's parameters. The parameter `newEdges` has the flag --new-edges. */
export function parameterFlags({ parameters }: Family): ParameterFlag[] {
  return Object.entries(parameters.shape).map(([name, schema]) => {
    const { type, description, isNeeded, fallback } = traitsOf(schema);
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    const about = fallback === undefined ? description : `${description} (default: ${fallback})`;
    const option = new Option(flag + VALUES[type], about);
    return { name, written: flag, type, isNeeded, option };
  });
}
