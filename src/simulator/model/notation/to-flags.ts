/** Writes settings as flags of `gossip run`. The web UI's questions use this file, and must not load zod. */
import type { Spelling } from '../../../base/errors/index.ts';
import { isRecord, type Settings, toRecord } from '../../../base/schema/record.ts';
import { shellWord, splitCamelCase } from '../../../base/text/index.ts';
import { isControl } from './amounts.ts';
import { listAlternatives, nestPaths } from './lists.ts';
import { HAS_FLAG } from './setting-defaults.gen.ts';

/** A request as arguments of `gossip run`. */
export interface FlagsAndRest {
  /** Each flag and each value is one item. They are not quoted for a shell. */
  readonly flags: readonly string[];
  /** The settings that flags cannot express, which need a Simulation file. */
  readonly rest: Settings;
}

/** Returns the flag for a setting's path: `--fan-out` for `fanOut`, `--crash` for `faults.crash.at`, also in a schedule. */
export function toFlag(path: string): string {
  const [name] = path.replace(/^faults\.(schedule\[\d+]\.)?/, '').split('.');
  return `--${name === 'parameters' ? 'parameter' : splitCamelCase(name, '-')}`;
}

/** Converts settings, which may have lists, to the flags from which `gossip run` parses the same request. */
export function toFlags(settings: Settings): FlagsAndRest {
  const flags: string[] = [];
  const rest: Record<string, unknown> = {};
  for (const [path, value] of splitByFlag(settings)) {
    const words =
      path === 'faults.schedule'
        ? formatSchedule(toRecord(settings.faults))
        : formatFlag(path, value);
    if (words === null) rest[path] = value;
    else flags.push(...words);
  }
  return { flags, rest: nestPaths(rest) };
}

/** The fields of faults that only a Simulation file can set. */
const ONLY_IN_FILES = /^faults\..*\.(rate|recover|amnesia|shape|distribution|community|nodes)$/;

/** Spells settings as flags: `--max-rounds`, `--start source`. */
export const spellFlag: Spelling = (setting, entry) => {
  if (typeof setting !== 'string') {
    const { flags, rest } = toFlags(setting);
    const inFile =
      Object.keys(rest).length > 0 ? [`${JSON.stringify(rest)} in a Simulation file`] : [];
    return [...flags.map(shellWord), ...inFile].join(' ');
  }
  if (setting === 'faults') return 'the fault flags';
  if (setting === 'faults.schedule')
    return 'the schedule (repeated fault flags, and bursts of loss)';
  if (HAS_FLAG[setting] === false || ONLY_IN_FILES.test(setting))
    return `spec.${setting} of a Simulation file`;
  const value =
    isRecord(entry) &&
    (formatFlag(`faults.${setting.split('.')[2]}`, entry)?.[1] ?? JSON.stringify(entry));
  if (value) return `${toFlag(setting)} ${shellWord(value)}`;
  const option = FAULT_OPTIONS.find((name) => /^faults\.\w+\.(\w+)$/.exec(setting)?.[1] === name);
  if (option !== undefined) return `the option ${option} of ${toFlag(setting)}`;
  const [, parameter] = /^parameters\.(.+)/s.exec(setting) ?? [];
  return parameter === undefined ? toFlag(setting) : `${toFlag(setting)} ${shellWord(parameter)}`;
};

/** Lists the given settings by path. Each fault and each parameter has its own flag. */
function splitByFlag(settings: Settings): [path: string, value: unknown][] {
  return Object.entries(settings)
    .flatMap(([name, value]): [string, unknown][] =>
      (name === 'faults' || name === 'parameters') && isRecord(value)
        ? Object.entries(value).map(([inner, field]) => [`${name}.${inner}`, field])
        : [[name, value]],
    )
    .filter(([, value]) => value !== undefined);
}

/** The settings whose flags do not split a single value at commas. */
const WHOLE = ['source', 'communities', 'clock', 'interest'];

/** Returns a flag with its value, or null if the flag cannot express the value. */
function formatFlag(path: string, value: unknown): string[] | null {
  const flag = toFlag(path);
  if (HAS_FLAG[path] === false || path === 'faults') return null;
  if (value === true && !path.includes('.')) return [flag];
  // Switches that are not settings of a Simulation, such as `header`, take no value.
  if (value === false && !path.includes('.') && !HAS_FLAG[path]) return [`--no-${flag.slice(2)}`];
  const texts = (
    path.startsWith('faults.') || path in FORMS ? listAlternatives(value) : [value].flat()
  ).map((item) => (isRecord(item) ? formatNested(path, item) : String(item)));
  // A comma would split the value, unless the flag's syntax has commas of its own.
  const isWhole = WHOLE.includes(path) || !(path.split('.')[0] in HAS_FLAG);
  const mayHaveComma = path === 'latency' || (texts.length === 1 && isWhole);
  const isWritable = (text: string | null) =>
    text !== null && !text.includes('\n') && (mayHaveComma || !text.includes(','));
  if (!texts.every(isWritable)) return null;
  // Several sources mean the nodes of one simulation, unless they are selections such as class=home.
  if (path === 'source' && texts.length > 1 && !texts.every((text) => text!.includes('=')))
    return null;
  const parameter = path.startsWith('parameters.') ? `${path.slice('parameters.'.length)}=` : '';
  return [flag, parameter + texts.join()];
}

/** Returns the flags for the schedule of some faults, or null if flags cannot express it. */
function formatSchedule({ schedule, ...singles }: Settings): string[] | null {
  const isEntry = (entry: unknown) => isRecord(entry) && Object.keys(entry).length === 1;
  if (!Array.isArray(schedule) || !schedule.every(isEntry)) return null;
  const byKind = Map.groupBy(schedule.flatMap(Object.entries), ([kind]) => kind);
  const flags = [...byKind].flatMap(([kind, entries]) => {
    const written = entries.map(([, fault]) => formatFlag(`faults.${kind}`, fault));
    if (kind === 'loss') return written;
    if (singles[kind] !== undefined) return [null];
    // A flag that is given once is a single fault, which has other random draws. A control makes it an entry.
    return written.length === 1 ? [...written, formatFlag(`faults.${kind}`, 0)] : written;
  });
  return flags.includes(null) ? null : (flags as string[][]).flat();
}

const SPAN = '{nodes}@{from}-{until}';
const AT = ['{nodes}@{at}', '{nodes}@{at}-{until}'];
const withSpans = (form: string) => [form, `${form}@{from}`, `${form}@{from}-{until}`];

/** The options of the flag for rolling restarts. */
export const ROLLOUT_OPTIONS: readonly string[] = [
  'batch',
  'down',
  'wait',
  'stagger',
  'leave',
  'grace',
  'address',
];
/** The fields that a fault's flag has as `:name=value` after its times. */
const FAULT_OPTIONS = [...ROLLOUT_OPTIONS, 'contact'];

/** The forms of the flags for nested settings. `nodes` stands for a share, a count or a selection. */
const FORMS: Readonly<Record<string, readonly string[]>> = {
  'faults.loss': withSpans('{probability}').slice(1),
  'faults.crash': AT,
  'faults.leave': AT,
  'faults.rollingRestart': ['{nodes}@{at}', 'all@{at}'],
  'faults.partition': [SPAN],
  'faults.pause': [SPAN, ...withSpans('{nodes}:{length}/{every}')],
  'faults.churn': ['{nodes}:{meanDown}/{meanUp}'],
  'faults.restart': [SPAN],
  'faults.slow': withSpans('{nodes}:{delay}'),
  'faults.join': ['{nodes}@{at}'],
  interest: ['{after},{by},{k}'],
  until: ['{among}', 'rounds={rounds}', 'coverage={coverage}', 'fixed={fixed}'],
  clock: ['{rate}'],
};

/** The flag for churn has only mean lengths, and its nodes lose their state. Any other churn matches no form. */
function flattenChurn(churn: Settings): Settings {
  const { session, pause, amnesia, ...nodes } = churn;
  const [up, down] = [session, pause].map(toRecord);
  const isPlain =
    amnesia === true && [up, down].every((lengths) => `${Object.keys(lengths)}` === 'mean');
  return isPlain ? { ...nodes, meanUp: up.mean, meanDown: down.mean } : churn;
}

function formatNested(path: string, nested: Settings): string | null {
  if (path.startsWith('faults.') && isControl(nested)) return '0';
  const value = path === 'faults.churn' ? flattenChurn(nested) : nested;
  // A switch that is off is the same as one that is left out.
  const { options = [], given = [] } = Object.groupBy(
    Object.entries(value).filter(([, field]) => field !== false),
    ([name]) => (FAULT_OPTIONS.includes(name) ? 'options' : 'given'),
  );
  const { share, count, where, oneWay, inbound, datagrams, peers, ...others } =
    Object.fromEntries(given);
  // Without a decimal point, the flag would read a share as a count.
  const selections = [share === 1 ? '1.0' : share, count, where].filter(
    (nodes) => nodes !== undefined,
  );
  if (selections.length > 1 || 'nodes' in others) return null;
  // The name of a contact may contain the flag's separators.
  if (options.some(([, field]) => /[:=@]/.test(`${field}`))) return null;
  const ways = [oneWay && 'one-way', inbound && 'inbound', datagrams && 'datagrams', peers];
  const nodes = [selections[0], ...ways.filter(Boolean)].join(':');
  const fields = toRecord(selections.length > 0 ? { ...others, nodes } : others);
  const names = `${Object.keys(fields).sort()}`;
  const form = FORMS[path]?.find((text) => `${text.match(/(?<={)\w+/g)!.sort()}` === names);
  if (form === undefined) return null;
  const text = form.replaceAll(/{(\w+)}/g, (_, name) => `${fields[name]}`);
  return [text, ...options.map(([name, field]) => `${name}=${field}`)].join(':');
}
