/** The settings that a question offers, the values that the user has chosen, and their encoding in the URL. */
import { parseNumber, suggestWithoutComma } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';

/** The value of a setting: a number in the setting's unit, the name of a choice, or invalid text as it was entered. */
export type Value = number | string;

/** Setting values, keyed by setting name. */
export type Values = Readonly<Record<string, Value>>;

/** The setting values that the user has chosen for a question. */
export interface QuestionInput {
  /** The values that the user set explicitly. All other settings have their defaults. */
  readonly given: Values;
  /** A second value for one setting, to compare with that setting's first value. */
  readonly other?: { readonly name: string; readonly value: Value };
}

/** One setting of a question, shown as a form control. */
export type Setting = {
  /** The name of the setting's URL parameter. */
  readonly name: string;
  readonly label: string;
  /**
   * A template for mentioning a value of this setting in a sentence, such as "a mesh of #", where # stands for the
   * value. The user can compare two values of a setting only if the setting has such a template.
   */
  readonly phrase?: string;
  /** The default value, or a function that derives it from the values of the preceding settings. */
  readonly defaultValue: Value | ((before: Values) => Value);
  /** Returns whether the setting applies, given the other choices. If omitted, the setting always applies. */
  readonly matters?: (input: QuestionInput) => boolean;
  /** The settings that are reset to their defaults when this setting changes. */
  readonly resets?: readonly string[];
} & (Range | { readonly choices: Readonly<Record<string, string>> });

/** The range of a numeric setting. */
export interface Range {
  /** The slider's positions, in ascending order. The user can also type any number between the first and the last. */
  readonly stops: readonly number[];
  /** The unit of the value. A setting without a unit is a count, and so must be an integer. */
  readonly unit?: string;
}

/** Parses a value for a setting. Returns undefined if the value is invalid or out of range. */
export function parseValue(setting: Setting, text: string): Value | undefined {
  if ('choices' in setting) return Object.hasOwn(setting.choices, text) ? text : undefined;
  const { stops, unit } = setting;
  // Round to 3 decimal places. Any further digits would be lost when kilobytes are converted to bytes, or milliseconds
  // to microseconds.
  const value = Number(parseNumber(text)?.toFixed(3));
  const isInRange = value >= stops[0] && value <= stops.at(-1)!;
  return isInRange && (unit !== undefined || Number.isInteger(value)) ? value : undefined;
}

/** Returns how to correct a value, or undefined if it is valid. */
export function findProblem(setting: Setting, value: Value): string | undefined {
  if (parseValue(setting, `${value}`) !== undefined) return undefined;
  if ('choices' in setting) return `${setting.label}: "${value}" is unknown. Select an option.`;
  const { label, stops, unit } = setting;
  const [min, max] = [stops[0], stops.at(-1)!].map((limit) => valueText(setting, limit));
  const hint = suggestWithoutComma(
    `${value}`.trim(),
    (number) => parseValue(setting, `${number}`) !== undefined,
  );
  return `${label}: enter ${unit === undefined ? 'a whole number' : 'a number'} from ${min} to ${max}${hint}.`;
}

/** Returns the labels of the settings that apply and have an invalid value. */
export function listInvalid(settings: readonly Setting[], input: QuestionInput): string[] {
  const { given, other } = input;
  return settings
    .filter((setting) => {
      const { name, matters } = setting;
      if (!(name in given) || matters?.(input) === false) return false;
      const values = other?.name === name ? [given[name], other.value] : [given[name]];
      return values.some((value) => findProblem(setting, value) !== undefined);
    })
    .map(({ label }) => label);
}

/** Stands in a URL parameter for a comma within a value, so that a typed "0,5" does not compare 0 with 5. */
const TYPED_COMMA = '%2C';

/**
 * Parses URL parameters such as "nodes=500&mesh=8,4", where the comma separates two values to compare. Invalid values
 * stay as text. So do further values, since only one setting can have a second one.
 */
export function parseQuestionInput(
  settings: readonly Setting[],
  params: URLSearchParams,
): QuestionInput {
  const given: Record<string, Value> = {};
  let other: QuestionInput['other'];
  for (const setting of settings) {
    const { name, phrase } = setting;
    const texts =
      params
        .get(name)
        ?.split(',')
        .map((text) => text.replaceAll(TYPED_COMMA, ',')) ?? [];
    const [first, second] = texts.map((text) => parseValue(setting, text) ?? text);
    if (first === undefined || first === '') continue;
    const isPair = texts.length === 2 && phrase !== undefined && other === undefined;
    given[name] = texts.length === 1 || isPair ? first : texts.join();
    if (isPair) other = { name, value: second };
  }
  return { given, other };
}

/** Converts the chosen values to URL parameters; the inverse of `parseQuestionInput`. Unset settings map to null. */
export function toUrlParams(
  settings: readonly Setting[],
  { given, other }: QuestionInput,
): Record<string, string | null> {
  const formatParam = (name: string) =>
    [given[name], ...(other?.name === name ? [other.value] : [])]
      .map((value) => `${value}`.replaceAll(',', TYPED_COMMA))
      .join();
  return Object.fromEntries(
    settings.map(({ name }) => [name, name in given ? formatParam(name) : null]),
  );
}

/**
 * Returns the value of every setting, with defaults filled in. If the user compares two values of a setting, the result
 * contains the second value if `isOther` is true, and the first value otherwise.
 */
export function resolveValues(
  settings: readonly Setting[],
  input: QuestionInput,
  isOther = false,
): Values {
  const values: Record<string, Value> = {};
  for (const { name, defaultValue, matters } of settings) {
    const chosen = isOther && input.other?.name === name ? input.other.value : input.given[name];
    const isSet = chosen !== undefined && (matters?.(input) ?? true);
    values[name] = isSet
      ? chosen
      : typeof defaultValue === 'function'
        ? defaultValue(values)
        : defaultValue;
  }
  return values;
}

/** Formats a value for display: "1,000", "50 ms", "WAN". */
export function valueText(setting: Setting, value: Value): string {
  if ('choices' in setting) return setting.choices[value];
  return [count(Number(value)), setting.unit].filter(Boolean).join(' ');
}
