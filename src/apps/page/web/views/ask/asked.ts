/** What a question lets people set, what they have set, and how the URL holds it. */
import { count } from '../../format.ts';

/** The value of a setting: a number in its unit, or the name of a choice. */
export type Value = number | string;

/** Values by the names of their settings. */
export type Values = Readonly<Record<string, Value>>;

/** The settings that someone has chosen. */
export interface Asked {
  /** Only those that were set. */
  readonly given: Values;
  /** A second value of one setting, which is compared with the first. */
  readonly other?: { readonly name: string; readonly value: Value };
}

/** One control of a question. */
export type Setting = {
  /** The name in the URL. */
  readonly name: string;
  readonly label: string;
  /** How a sentence names a value, which stands for the #: "a mesh of #". Absent: two values cannot be compared. */
  readonly phrase?: string;
  /** The default, which may follow from the values of the settings before it. */
  readonly usual: Value | ((before: Values) => Value);
  /** Whether it matters now. Absent: always. */
  readonly matters?: (asked: Asked) => boolean;
  /** The settings that return to their defaults when this one changes. */
  readonly resets?: readonly string[];
} & (Range | { readonly choices: Readonly<Record<string, string>> });

/** The numbers that a setting takes. */
export interface Range {
  /** Where its slider stops, ascending. Any number between the first and the last can be typed. */
  readonly stops: readonly number[];
  /** Absent: it is a count, and so a whole number. */
  readonly unit?: string;
}

/** Returns the value that a text stands for; undefined if the setting does not take it. */
export function parseValue(setting: Setting, text: string): Value | undefined {
  if ('choices' in setting) return Object.hasOwn(setting.choices, text) ? text : undefined;
  const { stops, unit } = setting;
  // Further decimals would be lost in bytes and microseconds.
  const value = text.trim() === '' ? Number.NaN : Number(Number(text).toFixed(3));
  const isInRange = value >= stops[0] && value <= stops.at(-1)!;
  return isInRange && (unit !== undefined || Number.isInteger(value)) ? value : undefined;
}

/** Reads "nodes=500&mesh=8,4". What is invalid is left out, and so is a second comparison. */
export function parseAsked(settings: readonly Setting[], params: URLSearchParams): Asked {
  const given: Record<string, Value> = {};
  let other: Asked['other'];
  for (const setting of settings) {
    const { name, phrase } = setting;
    const texts = params.get(name)?.split(',') ?? [];
    const [first, second] = texts.map((text) => parseValue(setting, text));
    if (first === undefined) continue;
    given[name] = first;
    if (second !== undefined && phrase !== undefined) other ??= { name, value: second };
  }
  return { given, other };
}

/** Returns the parameters of the URL, the inverse of parseAsked. Settings that are not given are null. */
export function paramsOf(
  settings: readonly Setting[],
  { given, other }: Asked,
): Record<string, string | null> {
  const textOf = (name: string) => `${given[name]}${other?.name === name ? `,${other.value}` : ''}`;
  return Object.fromEntries(
    settings.map(({ name }) => [name, name in given ? textOf(name) : null]),
  );
}

/** Returns the values of all settings: the first ones, or those with the second value. */
export function valuesOf(settings: readonly Setting[], asked: Asked, isOther = false): Values {
  const values: Record<string, Value> = {};
  for (const { name, usual, matters } of settings) {
    const own = isOther && asked.other?.name === name ? asked.other.value : asked.given[name];
    const isSet = own !== undefined && (matters?.(asked) ?? true);
    values[name] = isSet ? own : typeof usual === 'function' ? usual(values) : usual;
  }
  return values;
}

/** Returns a value as people read it: "1,000", "50 ms", "WAN". */
export function valueText(setting: Setting, value: Value): string {
  if ('choices' in setting) return setting.choices[value];
  return [count(Number(value)), setting.unit].filter(Boolean).join(' ');
}
