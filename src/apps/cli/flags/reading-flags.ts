import { type Command, InvalidArgumentError, Option } from 'commander';
import { flagOf, type GossipError, wordsOf } from '../../../base/errors/index.ts';
import {
  INPUT_FORMATS,
  isSwitch,
  parseReadingTexts,
  READING_FIELDS,
  type Reading,
  readingSpec,
} from '../../../graph/formats/index.ts';
import { createChoiceOption } from './flags.ts';

/** How help shows the values of the flags. */
const VALUES: Partial<Record<keyof Reading, string>> = {
  inputFormat: 'format',
  columns: 'columns',
  skipLines: 'n',
  missing: 'cells',
  weight: 'column',
};

/** Adds the flags of a Reading, as a group of their own. pickReading gets it from the parsed flags. */
export function readingOptions(command: Command): Command {
  command.optionsGroup('Reading graph files (default: found from their content):');
  for (const field of READING_FIELDS) {
    const description = readingSpec.shape[field].description!;
    const flag = flagOf(field);
    if (isSwitch(field)) {
      command.option(flag, description.replace('whether ', ''));
      command.option(`--no-${wordsOf(field, '-')}`, `the opposite of ${flag}`);
      continue;
    }
    const flags = `${flag} <${VALUES[field] ?? 'which'}>`;
    command.addOption(
      field === 'inputFormat'
        ? createChoiceOption(flags, description, INPUT_FORMATS)
        : new Option(flags, description).argParser((text) => parseFlag(field, text)),
    );
  }
  return command;
}

function parseFlag(field: keyof Reading, text: string): Reading[keyof Reading] {
  try {
    return parseReadingTexts({ [field]: text }, '')[field];
  } catch (error) {
    const { words } = error as GossipError;
    throw new InvalidArgumentError(`${words[0].toUpperCase()}${words.slice(1)}.`);
  }
}
