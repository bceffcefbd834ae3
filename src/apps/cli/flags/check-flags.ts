import type { Command } from 'commander';
import { PROPERTIES, type Property } from '../../../simulator/checks/properties.ts';
import type { Verdict } from '../../../simulator/evidence/verdict.ts';
import { createChoiceOption } from './flags.ts';

/** The exit code of each verdict. */
export const EXIT_CODES: Readonly<Record<Verdict, number>> = { meets: 0, fails: 1, undecided: 3 };

/** The flags that check the final state of runs. */
export interface CheckFlags {
  readonly check?: Property;
  readonly diagram?: string;
}

/**
 * Adds --check and --diagram.
 *
 * @param defaultText describes the default property, if there is one
 */
export function checkOptions(command: Command, defaultText?: string): Command {
  const meanings = Object.entries(PROPERTIES).map(
    ([name, meaning]) => `"${name}" means that ${meaning}`,
  );
  const help = `check the final state of each run, and exit with 1 if it breaks a property, or with 3 if the runs did not test it. ${meanings.join('; ')}. One of`;
  return command
    .addOption(createChoiceOption('--check <property>', help, Object.keys(PROPERTIES), defaultText))
    .option(
      '--diagram <file>',
      'where to write the sequence diagram of a violation, as SVG (default: violation.svg)',
    );
}
