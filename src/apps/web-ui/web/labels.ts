/**
 * The labels and hints of the form. A hint is the description of its setting, unless that description is written
 * for authors of YAML files.
 */

import { capitalized } from '../../../analysis/answer/format.ts';
import { type Spelling, spellYaml } from '../../../base/errors/index.ts';
import { HAS_FLAG } from '../../../model/setting-defaults.gen.ts';
import { textsOfSetting } from '../../../model/setting-texts.ts';
import { flattenPaths } from '../../../simulation/requests/lists.ts';
import { spellFlag } from '../../../simulation/requests/to-flags.ts';
import { fieldName } from './simulation-titles.ts';
import type { FieldSchema } from './views/start/schema.ts';

/** A field's label and optional hint. If the hint is omitted, the form shows the description from the schema. */
type FieldText = readonly [label: string, hint?: string];

/** Returns the labels of the fields that select which nodes a fault affects. */
function selection(fault: string, verb: string): Record<string, FieldText> {
  return {
    [`faults.${fault}.share`]: [
      `Share of nodes that ${verb}`,
      'Use this instead of a number. For example, 0.1 means 10 %.',
    ],
    [`faults.${fault}.count`]: [
      `Number of nodes that ${verb}`,
      'Each run selects a new random set of nodes.',
    ],
    [`faults.${fault}.where`]: [
      `Nodes that ${verb}, by attribute`,
      'Use this instead of a number. For example, class=home or region=east-us.',
    ],
  };
}

/** Returns the labels of the fields that set the distribution of uptimes or downtimes under churn. */
function lengths(field: string, state: string): Record<string, FieldText> {
  return {
    [`faults.churn.${field}.mean`]: [
      `Mean time ${state}`,
      `How long a node is ${state} each time, on average.`,
    ],
    [`faults.churn.${field}.distribution`]: [
      `Distribution of the time ${state}`,
      'Determines how much the durations vary. The Pareto distribution produces a few very long durations.',
    ],
    [`faults.churn.${field}.shape`]: [`Shape for the time ${state}`],
  };
}

/** The texts of the parts of settings, and of other controls. A setting declares its own. */
const FIELD_TEXTS = new Map(
  Object.entries<FieldText>({
    name: [
      'Name',
      "The name under which the results are stored. Listed values and the strategy's name are appended to it.",
    ],
    'clock.rate': ['Turns per round'],
    'interest.after': ['Exchanges that count'],
    'interest.by': ['How a node gives up'],
    'interest.k': [
      'Exchanges until a node gives up (k)',
      'By default, nodes never stop spreading the rumor. Setting any field in this group turns on loss of interest, and k then defaults to 1.',
    ],
    'faults.loss': [
      'Share of lost messages',
      'For example, 0.05 or 5 %. Streams, which flood and gossipsub use, send lost packets again: that adds time, but is not counted as bytes.',
    ],
    'faults.crash': ['Crashes'],
    ...selection('crash', 'crash'),
    'faults.crash.at': ['Time of the crash', 'The nodes are down from then on.'],
    'faults.crash.until': [
      'End of the crash',
      'The nodes are up again from then on. Use this instead of "Mean time until recovery".',
    ],
    'faults.crash.rate': [
      'Chance of a crash',
      'The chance per round, or per second in a timed simulation. Use this instead of "Time of the crash".',
    ],
    'faults.crash.recover': ['Mean time until recovery'],
    'faults.crash.amnesia': ['Lose state in a crash'],
    'faults.churn': ['Churn'],
    ...selection('churn', 'come and go'),
    ...lengths('session', 'up'),
    ...lengths('pause', 'down'),
    'faults.churn.amnesia': ['Lose state while away'],
    'faults.partition': ['Partition'],
    ...selection('partition', 'are cut off'),
    'faults.partition.community': ['Community that is cut off'],
    'faults.partition.from': ['Time of the split'],
    'faults.partition.until': ['Time of the repair'],
    'faults.partition.oneWay': ['Cut one way only'],
    'faults.partition.inbound': ['Cut only incoming messages'],
    'faults.partition.datagrams': ['Cut only datagrams'],
    'faults.partition.peers': ['Nodes on the other side'],
    'faults.restart': ['Restarts'],
    ...selection('restart', 'restart'),
    'faults.restart.from': ['Time at which nodes go down'],
    'faults.restart.until': ['Time at which nodes start again'],
    'faults.restart.address': ['Address after a restart'],
    'faults.leave': ['Graceful leaves'],
    ...selection('leave', 'leave'),
    'faults.leave.at': ['Time at which nodes begin to leave'],
    'faults.leave.until': ['Time at which nodes return'],
    'faults.leave.grace': ['Grace period of a leave'],
    'faults.leave.address': ['Address after a leave'],
    'faults.rollingRestart': ['Rolling restart'],
    ...selection('rollingRestart', 'restart in turn'),
    'faults.rollingRestart.at': [
      'Start of the rolling restart',
      'The time at which the first batch stops, or begins to leave. By default, all nodes restart.',
    ],
    'faults.rollingRestart.batch': ['Nodes in a batch'],
    'faults.rollingRestart.down': ['Downtime of a batch'],
    'faults.rollingRestart.wait': ['Wait between batches'],
    'faults.rollingRestart.stagger': ['Longest random delay of a batch'],
    'faults.rollingRestart.leave': ['Leave before restarting'],
    'faults.rollingRestart.grace': ['Grace period before restarting'],
    'faults.rollingRestart.address': ['Address after a rolling restart'],
    'faults.schedule': [
      'Schedule of faults',
      'A YAML list of faults that all happen in each run, one entry per line. To compare several values of a field, put them in brackets, as in count: [1, 3].',
    ],
    'faults.slow': ['Slow nodes'],
    ...selection('slow', 'are slow'),
    'faults.slow.delay': ['Delay at a slow node'],
    'faults.slow.from': ['Time at which nodes slow down'],
    'faults.slow.until': ['Time at which nodes recover'],
    'faults.join': ['Late joins'],
    ...selection('join', 'join late'),
    'faults.join.at': ['Time of the first join'],
    'faults.join.over': ['Period of the joins'],
    'faults.join.contact': ['Node to contact'],
    'faults.pause': ['Pauses'],
    'faults.pause.length': ['Length of repeated pauses'],
    'faults.pause.every': ['Mean time between pauses'],
    ...selection('pause', 'pause'),
    'faults.pause.from': ['Time at which nodes stop'],
    'faults.pause.until': ['Time at which nodes resume'],
    'until.among': ['Nodes that must agree'],
    'until.rounds': ['Rounds of agreement'],
    'until.coverage': ['Share of nodes to reach'],
    'until.fixed': ['Fixed number of rounds'],
    // The controls of the compare view.
    outcome: ['Outcome'],
    by: ['Against'],
    panels: ['Panels'],
    details: ['Rank under each set of conditions'],
    require: ['Find the cheapest setting with'],
    minimize: ['Cost'],
    baseline: ['Baseline'],
    inputFormat: ['Input format'],
    columns: ['Columns'],
    header: ['Header'],
    skipLines: ['Skip lines'],
    separator: ['Separator'],
    comments: ['Comments'],
    missing: ['Missing'],
    direction: ['Direction'],
    weight: ['Weight'],
  }),
);

const UNITS = {
  duration: 'Include a unit, as in 200ms or 10s.',
  size: 'Include a unit, as in 200B or 10kB.',
  rate: 'Include a unit, as in 20Mbit.',
};

/** Returns the label of a field. If no label is defined, derives one from the name: "Item interval" for "itemInterval". */
export function labelOf(name: string): string {
  const label = textsOfSetting(name)?.label ?? FIELD_TEXTS.get(name)?.[0];
  return label ?? capitalized(fieldName(name.replaceAll('.', ' ')));
}

/** Matches a path into the schedule of faults, and captures the entry's index and the rest. */
const ENTRY_PATH = /^faults\.schedule\[(\d+)](?:\.(.+))?$/;

/**
 * Spells settings as the labels of their controls: `"Round limit"`, `"Start values: source"`. A setting that has no
 * control is spelled as a flag of the command, and a field in the schedule of faults as in its YAML.
 */
export const spellLabel: Spelling = (setting, entry) => {
  const [, index, inEntry] = (typeof setting === 'string' && ENTRY_PATH.exec(setting)) || [];
  if (inEntry !== undefined) return spellYaml(inEntry, entry);
  if (index !== undefined) return `entry ${Number(index) + 1} of the schedule`;
  const given = typeof setting === 'string' ? { [setting]: undefined } : flattenPaths(setting);
  if (!Object.keys(given).every(hasControl)) return `the command's flag ${spellFlag(setting)}`;
  return Object.entries(given)
    .map(([path, value]) => {
      const label = labelOf(path.replace(/^parameters\./, ''));
      return value === undefined || path === 'faults.schedule'
        ? `"${label}"`
        : `"${label}: ${value}"`;
    })
    .join(' and ');
};

function hasControl(path: string): boolean {
  return FIELD_TEXTS.has(path) || (path !== 'live' && HAS_FLAG[path.split('.')[0]] === true);
}

/** Returns the hint for a field of the spec, falling back to the schema's description, and says which unit it takes. */
export function hintOf(name: string, { description = '', ...schema }: FieldSchema): string {
  const hint =
    textsOfSetting(name)?.hint ??
    FIELD_TEXTS.get(name)?.[1] ??
    sentence(description.replace(/^timed only: /, ''));
  const unit = schema['x-duration'] ? 'Enter it in rounds.' : UNITS[schema['x-dimension']!];
  return unit === undefined || name === 'latency' ? hint : `${hint} ${unit}`;
}

/** Formats a schema description as a sentence. */
export function sentence(description: string): string {
  return capitalized(description.replaceAll('`', '').replace(/[^.]$/, '$&.'));
}
