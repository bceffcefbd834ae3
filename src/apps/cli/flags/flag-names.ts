/** The planner names the fields of a Simulation, as in YAML files. Errors on the command line name flags instead. */
import { GossipError } from '../../../base/errors/index.ts';
import { flagForField } from './run-flags.ts';
import { SETTING_FLAGS } from './setting-flags.ts';

/** The place of a Simulation that flags define, without a file. */
export const COMMAND_LINE = 'the command line';

/** Matches a fix that the planner gives in both forms, such as "add start: source (--start source)". */
const FIX =
  /(?<=(?:\b(?:add|adding|set|write|raise|lower|remove|or|and)|,) )([\w.]+)(?:: \S+)? \((--[a-z-]+)([^)]*)\)/g;
/** Matches text in quotes, which is the user's, or else a field that cannot be an ordinary word. */
const FIELD =
  /"(?:[^"\\]|\\.)*"|(?<![^\s(])(?:faults\.(\w+)(?:\.\w+)*|([a-z]+(?:[A-Z][a-z]*)+))(?![\w./=-]*\w)/g;

/**
 * Returns an error of the planner with flags in place of fields, if it is about the command line.
 *
 * @param flags the parsed flags; the fields that they set override those of a file
 */
export function withFlagNames(error: GossipError, flags: object): GossipError {
  const [, setting = ''] = /^spec\.(?:faults\.)?(\w+)/.exec(error.field ?? '') ?? [];
  const isFromFile = error.place !== null && error.place.file !== COMMAND_LINE;
  if (isFromFile && !Object.hasOwn(flags, setting)) return error;
  // A node, an attribute or a parameter can have the name of a field.
  const typed = JSON.stringify(Object.values(flags));
  const words = error.words
    .replace(FIX, (text, field, flag, value) =>
      flagForField(field) === flag ? flag + value : text,
    )
    .replace(FIELD, (text, fault, field) =>
      typed.includes(text) ? text : (toSettingFlag(fault ?? field) ?? text),
    )
    .replace(/^\w+(?=[ :])/, (word) => (word === setting && toSettingFlag(word)) || word)
    .replace(/^(--[a-z-]+)( .* remove it) \(\1\)/, '$1$2');
  const { code, reason, field, others } = error;
  return new GossipError(code, words, {
    reason: reason ?? undefined,
    field: field ?? undefined,
    others: others.map((other) => withFlagNames(other, flags)),
    cause: error,
  });
}

function toSettingFlag(name: string): string | null {
  return SETTING_FLAGS.includes(name) ? flagForField(name) : null;
}
