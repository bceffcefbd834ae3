import { type Command, InvalidArgumentError, Option } from 'commander';
import type { GossipError } from '../../../base/errors/index.ts';
import { splitCamelCase } from '../../../base/text/index.ts';
import {
  INPUT_FORMATS,
  isSwitch,
  parseReadingTexts,
  READING_FIELDS,
  type Reading,
  readingSpec,
} from '../../../graph/formats/index.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { TOPICS } from '../program/help/topics.ts';
import { createChoiceOption } from './flags.ts';

/** The placeholders that the help shows for the values of the flags. */
const VALUES: Partial<Record<keyof Reading, string>> = {
  inputFormat: 'format',
  columns: 'columns',
  skipLines: 'n',
  missing: 'cells',
  weight: 'column',
};

/**
 * Adds the flags for parsing graph files (the fields of `Reading`) as a separate help group. `pickReading` extracts
 * them from the parsed flags.
 */
export function readingOptions(command: Command): Command {
  command.optionsGroup(TOPICS.files);
  for (const field of READING_FIELDS) {
    const description = readingSpec.shape[field].description!;
    const flag = toFlag(field);
    if (isSwitch(field)) {
      command.option(flag, description.replace('whether ', ''));
      command.option(`--no-${splitCamelCase(field, '-')}`, `the opposite of ${flag}`);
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
