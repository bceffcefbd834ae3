/**
 * Builds human-readable titles for round-based and timed simulations. Titles simplify names and shorten seeds; commands
 * and detail views show the exact values.
 */

import {
  isMinorField,
  listFields,
  NONE,
  selectTitleFields,
  type TitleContext,
  timedProtocolOf,
  valueIn,
} from '../../../analysis/compare/data/distinguish/fields.ts';
import type { Simulation } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../base/text/index.ts';
import { KEPT_ORDER, termOf, textsOfColumn } from '../../../simulator/model/setting-texts.ts';
import { nameTables } from '../../../simulator/model/table-names.ts';
import { count } from './format.ts';

/** The fields from which a title is built. A `Simulation` message has all of them. */
export type Titled = Pick<Simulation, 'algorithm' | 'fields'> &
  Partial<Pick<Simulation, 'graphs' | 'seed' | 'name' | 'folder' | 'faults' | 'tableFiles'>>;

/** The parts of a title, which `titleText` joins. */
export interface Title {
  /** The strategy, a timed protocol or an epidemic: "Default with memory", "Gossipsub". */
  readonly subject: string;
  /** The settings that follow the subject, such as "10 % loss" and "d = 4". */
  readonly details: readonly string[];
}

const EPIDEMIC_FIELDS = ['protocol', 'schedule', 'start', 'fan_out', 'interest'];
/** For each epidemic, the fields that its name already tells. */
const IMPLIED_FIELDS = new Map([
  ['sir', EPIDEMIC_FIELDS],
  ['si', [...EPIDEMIC_FIELDS, 'gamma']],
  ['cascade', [...EPIDEMIC_FIELDS, 'gamma']],
]);

/** Returns the protocol of an epidemic, or an empty string for any other simulation. */
export function epidemicOf({ algorithm, fields }: Titled): string {
  // Parameters of strategies and of timed protocols are fields too, and can have these names.
  const hasParameters = algorithm !== 'default' || timedProtocolOf({ fields }) !== '';
  return !hasParameters && ('beta' in fields || 'gamma' in fields) ? (fields.protocol ?? '') : '';
}

/** Whether a simulation has the setting `runningFor`. */
export function isRunningCluster(simulation: Titled): boolean {
  return valueIn(simulation, 'running_for') !== NONE;
}

/** Returns the verb for a run that was not cut off. A rumor whose nodes can stop ends whether or not they agree. */
export function endVerbOf(simulation: Titled): 'converged' | 'ended' {
  return epidemicOf(simulation) !== '' || 'interest' in simulation.fields ? 'ended' : 'converged';
}

/** Returns the protocol that a simulation is named after, which is timed or an epidemic, or else an empty string. */
export function leadingProtocolOf(simulation: Titled): string {
  return timedProtocolOf(simulation) || epidemicOf(simulation);
}

/** Joins the parts of a title: "Default with memory on karate · 10 % loss". */
export function titleText({ subject, details }: Title, graph = ''): string {
  return [graph === '' ? subject : `${subject} on ${graph}`, ...details].join(' · ');
}

/**
 * Returns a distinct title for each simulation. Simulations that differ only in their graph can get the same title
 * here, because `titleText` adds the graph's name later.
 */
export function createTitles(all: readonly Titled[], context: TitleContext = 'alone'): Title[] {
  const mentioned = selectTitleFields(all, context);
  const tables = nameTables(all.map(({ tableFiles }) => tableFiles));
  const drafts = all.map((simulation, index) => {
    const subject = formatSubject(simulation);
    const describeField = (name: string) => {
      if (name === 'faults' && simulation.faults?.length) return simulation.faults;
      if (name === 'schedule' && isRunningCluster(simulation)) return [KEPT_ORDER];
      return fieldTexts(name, tables.get(valueIn(simulation, name)) ?? valueIn(simulation, name));
    };
    const implied = IMPLIED_FIELDS.get(epidemicOf(simulation));
    const names = mentioned[index].filter((name) => !implied?.includes(name));
    return { one: simulation, subject, details: names.flatMap(describeField) };
  });
  const seeds = seedTexts(all.map(({ seed }) => seed));
  const tieBreakers: ((simulation: Titled) => string)[] = [
    ...listFields(all)
      .filter(isMinorField)
      .map((name) => (simulation: Titled) => fieldTexts(name, valueIn(simulation, name)).join()),
    ({ seed }) => seeds.get(seed)!,
    ({ name }) => name ?? '',
    ({ folder }) => folder ?? '',
  ];
  for (const tieBreaker of tieBreakers) {
    const byTitle = Map.groupBy(drafts, (draft) => titleText(draft, `${draft.one.graphs}`));
    for (const group of byTitle.values()) {
      if (new Set(group.map(({ one }) => tieBreaker(one))).size === 1) continue;
      for (const { one, details } of group)
        if (tieBreaker(one) !== '') details.push(tieBreaker(one));
    }
  }
  return drafts.map(({ subject, details }) => ({ subject, details }));
}

/**
 * Returns the name of a simulation for display. Stored names end with the strategy, which for most timed simulations is
 * the default and says nothing. This names their protocol instead, unless the name already does.
 *
 * @param protocol empty for a simulation in rounds
 */
export function displayName(
  { name, algorithm }: Pick<Simulation, 'name' | 'algorithm'>,
  protocol: string,
): string {
  if (protocol === '' || algorithm !== 'default' || !name.endsWith('-default')) return name;
  const stem = name.slice(0, -'-default'.length);
  const isNamed = `-${stem}-`.includes(`-${protocol.toLowerCase().replaceAll(/[^a-z\d]+/g, '-')}-`);
  return isNamed ? stem : `${stem}-${protocol}`;
}

/** Returns the subject of a title: the leading protocol, the strategy, or both. */
export function formatSubject(simulation: Titled): string {
  const strategy = simulation.algorithm === 'default' ? [] : [nameText(simulation.algorithm)];
  const protocol = nameText(leadingProtocolOf(simulation));
  const text = [protocol, ...strategy].filter(Boolean).join(', ') || 'default strategy';
  // Capitalize the first letter, except in a mixed-case name such as "eDonkey".
  return text.replace(/^[a-z](?![a-z]*[A-Z])/, (first) => first.toUpperCase());
}

/**
 * Formats the name of a strategy or protocol for display: "default with complex memory". No word of the name is
 * dropped.
 */
export function nameText(name: string): string {
  if (['swim', 'sir', 'si'].includes(name)) return name.toUpperCase();
  const words = name.replace(/(?<=.)(?<!_with)_((complex_)?memory)$/, '_with_$1');
  return words.replaceAll(/_+/g, ' ').trim() || name;
}

/**
 * Adapts a text that was written for the command line to the web UI. It formats snake_case names as words, and shortens
 * long seeds. The values of flags, and limits such as p99_ms<=500, stay, because users must type them exactly.
 */
export function humanizeText(text: string): string {
  return text
    .replaceAll(/(?<![\w/=-]|--[\w-]+ )[a-z]\w*_\w+(?![\w:]*[<>])/gi, nameText)
    .replaceAll(/(?<!-)\bseed (\d+)/g, (_, seed) => [...seedTexts([BigInt(seed)]).values()][0]);
}

/**
 * Returns a copy of a simulation that describes just one of its executions. The fields of a simulation normally list
 * the parameter values of all executions. In the copy, those lists are replaced by the values in `parameters`, a string
 * such as "factor=2 favor=inside".
 */
export function withParameters<T extends Titled>(simulation: T, parameters = ''): T {
  const overrides = [...parameters.matchAll(/([^\s=]+)=(.*?)(?= [^\s=]+=|$)/g)].map(
    ([, name, value]) => [
      `parameter_${name}` in simulation.fields ? `parameter_${name}` : name,
      value,
    ],
  );
  return { ...simulation, fields: { ...simulation.fields, ...Object.fromEntries(overrides) } };
}

/**
 * Returns a label for each seed, such as "seed 7". A long seed is shortened to as many digits as are needed to
 * distinguish it from the other seeds: "seed 4821…".
 */
function seedTexts(
  seeds: readonly (bigint | undefined)[],
): ReadonlyMap<bigint | undefined, string> {
  const distinct = [...new Set(seeds)];
  for (let digits = 4; ; digits++) {
    const texts = distinct.map((seed) => {
      if (seed === undefined) return 'unknown seed';
      return `seed ${`${seed}`.length > digits + 2 ? `${`${seed}`.slice(0, digits)}…` : seed}`;
    });
    if (new Set(texts).size === texts.length)
      return new Map(distinct.map((seed, index) => [seed, texts[index]]));
  }
}

/** Formatters for the fields whose values must be rewritten, which a declared `phrase` cannot do. */
const FIELD_FORMATTERS = new Map<string, (value: string) => string>(
  Object.entries({
    protocol: nameText,
    preset: (value) => `${nameText(value)} preset`,
    interest: (value) => `interest lost by ${value.replace(/^(\w+) (\w+) /, '$1 $2, k = ')}`,
    until: (value) =>
      value.replace(/^fixed (\d+)$/, 'for $1 rounds').replace(/^(?!for )/, 'until '),
    latency: (value) => `latency ${spaced(value.replace('..', ' to ').replace(':', ' '))}`,
  } satisfies Record<string, (value: string) => string>),
);

const UNITS = new Map([
  ['ms', 'ms'],
  ['mbit', 'Mbit/s'],
  ['bytes', 'bytes'],
]);

/**
 * Describes any field of `Simulation.fields` in words: "upload 20 Mbit/s". Faults have separate descriptions in
 * `Simulation.faults`.
 */
export function fieldTexts(name: string, value: string): string[] {
  const { absentText, phrase, valuePhrases = {} } = textsOfColumn(name) ?? {};
  if (value === NONE) return absentText === undefined ? [] : [absentText];
  if (Object.hasOwn(valuePhrases, value)) return [valuePhrases[value]];
  if (FIELD_FORMATTERS.has(name)) return [FIELD_FORMATTERS.get(name)!(value)];
  if (name.startsWith('graph ')) return [`${name} ${value}`];
  const unit = UNITS.get(name.split('_').at(-1)!);
  const amount = unit === 'bytes' && /^\d+$/.test(value) ? count(Number(value)) : value;
  if (phrase !== undefined) return [fillPhrase(phrase, amount)];
  if (unit !== undefined && name.includes('_')) return [`${fieldName(name)} ${amount} ${unit}`];
  return [`${fieldName(name)} = ${spaced(shortened(value))}`];
}

/** Puts a value into the braces of a setting's `phrase`. */
function fillPhrase(phrase: string, value: string): string {
  return phrase.replace(/\{(\w*)\}/, (_, noun) =>
    noun === '' ? value : formatCount(Number(value), noun),
  );
}

/** Returns the name of a field in words, without its unit: "probe interval", "fan-out". */
export function fieldName(name: string): string {
  const term = termOf(name);
  if (term !== undefined) return term;
  return name
    .replace(/^(property|parameter)_|_(ms|mbit|bytes)$/g, '')
    .replace(/^warm_/, 'warm-')
    .replaceAll(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`)
    .replaceAll('_', ' ');
}

/** Rounds irrational numbers such as ln 10, and gives whole hours as such: "24h" instead of "86400s". */
function shortened(value: string): string {
  if (/^\d+\.\d{10,}$/.test(value)) return `${Number(Number(value).toPrecision(4))}`;
  return value.replace(/^(\d{4,})s$/, (text, seconds) =>
    seconds % 3600 === 0 ? `${seconds / 3600}h` : text,
  );
}

/** Inserts a space between the number and the unit of each duration: "50 ms". */
function spaced(text: string): string {
  return text.replaceAll(/(?<=(?:^| )[\d.]+)(?=(?:us|ms|s|min|h)\b)/g, ' ');
}
