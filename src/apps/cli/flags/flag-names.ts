/**
 * Rewrites the planner's errors for the command line. The planner refers to settings by their field names in a YAML
 * Simulation, but users who typed flags should see flag names.
 */
import { GossipError } from '../../../base/errors/index.ts';
import type { PlanProblem } from '../../../simulation/plan/plan-resources.ts';
import { flagForField } from './run-flags.ts';
import { SETTING_FLAGS } from './setting-flags.ts';

/** Stands in for the file name in error messages, if a Simulation is defined by flags instead of a file. */
export const COMMAND_LINE = 'the command line';

/**
 * Matches a suggested fix in a planner error that names both a field and its flag, such as "add start: source (--start
 * source)".
 */
const FIX =
  /(?<=(?:\b(?:add|adding|set|write|raise|lower|remove|or|and)|,) )([\w.]+)(?:: \S+)? \((--[a-z-]+)([^)]*)\)/g;
/**
 * Matches field names that cannot be mistaken for ordinary words: faults.* and camelCase names. It also matches quoted
 * text as a whole, so that user input inside quotes is not rewritten.
 */
const FIELD =
  /"(?:[^"\\]|\\.)*"|(?<![^\s(])(?:faults\.(\w+)(?:\.\w+)*|([a-z]+(?:[A-Z][a-z]*)+))(?![\w./=-]*\w)/g;

/**
 * Returns the error of a planning problem with flag names instead of field names. An error about a setting that came
 * from a file is returned unchanged.
 *
 * @param flags the parsed flags, which override the settings of a file
 */
export function withFlagNames({ error, simulation }: PlanProblem, flags: object): GossipError {
  const [, setting = ''] = /^spec\.(?:faults\.)?(\w+)/.exec(error.field ?? '') ?? [];
  const isFromFile = simulation !== null && simulation.place !== COMMAND_LINE;
  if (isFromFile && !Object.hasOwn(flags, setting)) return error;
  // Do not rewrite words that the user typed, because a node, attribute or parameter can have the same name as a field.
  const typed = JSON.stringify(Object.values(flags));
  const words = error.words
    .replace(FIX, (text, field, flag, value) =>
      flagForField(field) === flag ? flag + value : text,
    )
    .replace(FIELD, (text, fault, field) =>
      typed.includes(text) ? text : (toSettingFlag(fault ?? field) ?? text),
    )
    .replace(
      new RegExp(`^(?:${setting}(?=[ :])|\\w+(?= is set to ))`),
      (word) => toSettingFlag(word) ?? word,
    )
    .replace(/(--[a-z-]+) \(\1\)/g, '$1')
    .replace(/^(--[a-z-]+)( .* remove it) \(\1\)/, '$1$2');
  const { code, place, reason, field, others } = error;
  return new GossipError(code, words, {
    place: place === null || place.file === COMMAND_LINE ? undefined : place,
    reason: reason ?? undefined,
    field: field ?? undefined,
    others: others.map((other) => withFlagNames({ error: other, simulation }, flags)),
    cause: error,
  });
}

function toSettingFlag(name: string): string | null {
  return SETTING_FLAGS.includes(name) ? flagForField(name) : null;
}
