import {
  differingFields,
  isFollowing,
  isMinorField,
} from '../../../../../../analysis/compare/data/distinguish/fields.ts';
import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { placeLink } from '../../../place.ts';
import {
  createTitles,
  fieldName,
  formatSubject,
  leadingProtocolOf,
  nameText,
} from '../../../simulation-titles.ts';
import { getFieldValue, STRATEGY_FIELDS } from '../differences.ts';
import type { Row } from '../rows.ts';
import { MAX_SELECTED } from '../selection.ts';

/** The fields of a simulation that grouping depends on. */
export type Grouped = Omit<Row, 'name'> & Pick<Simulation, 'hasManifest'>;

/**
 * A group of simulations to compare. They share their graphs and their seed, so a comparison shows only the effect of
 * the settings in which they differ.
 */
export interface SimulationGroup<T extends Grouped = Simulation> {
  /**
   * How the members differ, which determines the title of their comparison, and which run the overview shows:
   * - `strategies`: they differ only in their strategy.
   * - `faults`: they are the same simulation with and without faults.
   * - `settings`: they differ in any other way, or are timed.
   */
  readonly differ: 'strategies' | 'faults' | 'settings';
  /** The graphs that all members share. */
  readonly graphs: readonly string[];
  /** At least two simulations. */
  readonly members: readonly T[];
}

/** Simulations that differ in these fields are grouped as a sweep, even if they were started by separate commands. */
const SWEPT = ['faults', 'protocol', 'fan_out', 'interest', 'beta', 'gamma'];

/**
 * Groups simulations that can be compared with each other, and returns the most recent group first. A sweep is listed
 * before any smaller group whose members all belong to that sweep.
 */
export function groupSimulations<T extends Grouped>(
  simulations: readonly T[],
): SimulationGroup<T>[] {
  // Without all finalists and all their runs, a ranking would name a winner that the search has not found.
  const usable = simulations.filter(
    ({ finished, hasManifest, isSearchUnfinished }) =>
      hasManifest && finished > 0 && !isSearchUnfinished,
  );
  const inRounds = usable.filter(({ isTimed }) => !isTimed);
  const timed = usable.filter(({ isTimed }) => isTimed);
  const groupBy = (key: (simulation: T) => string, all = inRounds) => [
    ...Map.groupBy(all, key).values(),
  ];
  const toCommandKey = ({ graphs, seed, timestamp }: T) =>
    JSON.stringify([graphs, `${seed}`, timestamp]);
  const strategies = groupBy((simulation) => toSettingsKey(simulation, STRATEGY_FIELDS)).map(
    (members) => newest(members).slice(0, MAX_SELECTED).sort(byFolder),
  );
  // Simulations from the same command or study share a timestamp. They form a group regardless of the fields in which
  // they differ.
  const sweeps = [
    ...groupBy((simulation) => toSettingsKey(simulation, [...STRATEGY_FIELDS, ...SWEPT])),
    ...groupBy(toCommandKey),
  ]
    .filter(
      (members) =>
        new Set(members.map((member) => toSettingsKey(member, STRATEGY_FIELDS))).size > 1,
    )
    .concat(
      groupBy(
        ({ graphs, seed, fields }) => JSON.stringify([graphs, `${seed}`, fields.latency]),
        timed,
      ),
      groupBy(toCommandKey, timed),
    )
    .map((members) => newest(members).sort(byFolder))
    .filter(({ length }) => length <= MAX_SELECTED)
    .sort((a, b) => b.length - a.length)
    .filter((members, at, all) => !all.slice(0, at).some((other) => isSubset(members, other)));
  const groups = [
    ...sweeps.map((members) => toFaultsGroup(members) ?? { differ: 'settings' as const, members }),
    ...strategies.map((members) => ({ differ: 'strategies' as const, members })),
  ];
  return groups
    .filter(({ members }) => members.length > 1)
    .map((group) => ({ ...group, graphs: group.members[0].graphs }))
    .sort((a, b) => latest(b.members).localeCompare(latest(a.members)));
}

/**
 * Returns a `faults` group if the members are a pair of otherwise identical simulations, one with faults and one
 * without. Returns null in all other cases.
 */
function toFaultsGroup<T extends Grouped>(members: readonly T[]) {
  const [plain, faulty] = [false, true].map((has) =>
    members.find(({ fields }) => 'faults' in fields === has),
  );
  if (members.length > 2 || !plain || !faulty || plain.isTimed) return null;
  const isSame = plain.algorithm === faulty.algorithm && `${differingFields(members)}` === 'faults';
  return isSame ? { differ: 'faults' as const, members: [plain, faulty] } : null;
}

/** Returns the first `maxGroups` groups. Skips a group if an earlier group already contains all its members. */
export function mainGroups<T extends SimulationGroup<Grouped>>(
  groups: readonly T[],
  maxGroups: number,
): T[] {
  const main: T[] = [];
  for (const group of groups) {
    if (main.length < maxGroups && !main.some(({ members }) => isSubset(group.members, members)))
      main.push(group);
  }
  return main;
}

function isSubset(members: readonly Grouped[], whole: readonly Grouped[]): boolean {
  return members.every((member) => whole.includes(member));
}

/** Returns a key that identifies a simulation's settings, ignoring its algorithm and the fields in `except`. */
function toSettingsKey({ graphs, seed, fields }: Grouped, except: readonly string[] = []): string {
  const conditions = Object.entries(fields)
    .filter(([name, value]) => value !== '-' && !except.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([graphs, `${seed}`, conditions]);
}

/** Returns the newest simulation for each combination of strategy and settings, newest first. */
function newest<T extends Grouped>(members: readonly T[]): T[] {
  const newestFirst = members.toSorted((a, b) => (a.timestamp < b.timestamp ? 1 : -1));
  const same = Map.groupBy(newestFirst, (member) => member.algorithm + toSettingsKey(member));
  return [...same.values()].map(([first]) => first);
}

/** The order in which `gossip compare` reads a results folder. It breaks ties, and may choose the baseline. */
function byFolder(a: Grouped, b: Grouped): number {
  return a.folder < b.folder ? -1 : 1;
}

function latest(members: readonly Grouped[]): string {
  return members.reduce((last, { timestamp }) => (timestamp > last ? timestamp : last), '');
}

/** Returns the title of a comparison: "karate · 3 algorithms · a rumor · seed 7". */
export function groupTitle(
  { differ, graphs, members }: SimulationGroup<Grouped>,
  conditions = '',
): string {
  const algorithms = new Set(members.map(({ algorithm }) => algorithm));
  const [first] = members;
  // Of timed protocols, omit the parameters that only some have, and those that follow from others.
  const isShared = (name: string) =>
    members.every((member) => getFieldValue(member, name) !== undefined);
  const names = differingFields(members).filter(
    (name) =>
      !STRATEGY_FIELDS.includes(name) &&
      (!first.isTimed || (isShared(name) && !isMinorField(name))),
  );
  const fields = names.filter((name) => !isFollowing(members, name));
  const varied = [...(algorithms.size > 1 ? ['algorithm'] : []), ...fields].map(fieldName);
  const strategy =
    first.algorithm === 'default' ? 'the default strategy' : nameText(first.algorithm);
  const name = leadingProtocolOf(first) ? formatSubject(first) : strategy;
  const subjects = new Set(members.map(formatSubject));
  const subject = subjects.size > 1 ? '' : ` of ${name}`;
  const what = {
    strategies: `${members.length} algorithms`,
    faults: `${name} under faults`,
    settings: `${members.length} simulations${subject} by ${varied.join(', ') || 'settings'}`,
  }[differ];
  return [graphs.join(', '), what, conditions].filter(Boolean).join(' · ');
}

/**
 * Returns a caption for each group. The caption describes the settings that the group's members share: their faults,
 * their other non-default settings, and any settings that distinguish the group from other groups on the same graphs.
 */
export function describeGroupConditions<T extends SimulationGroup<Grouped>>(
  groups: readonly T[],
): ReadonlyMap<T, string> {
  const conditions = ({ members }: T) => {
    const [{ fields, seed, faults, tableFiles }] = members;
    // Describe only the fields that have the same value in all members of the group.
    const varied = [...STRATEGY_FIELDS, ...differingFields(members)];
    // What `shuffled` means depends on whether a cluster is running.
    if (varied.includes('running_for')) varied.push('schedule');
    const fixed = Object.entries(fields).filter(([name]) => !varied.includes(name));
    const fixedFaults = varied.includes('faults') ? [] : faults;
    return {
      algorithm: 'default',
      seed,
      fields: Object.fromEntries(fixed),
      faults: fixedFaults,
      tableFiles,
    };
  };
  return new Map(
    [...Map.groupBy(groups, ({ graphs }) => graphs.join()).values()].flatMap((siblings) =>
      createTitles(siblings.map(conditions)).map(
        ({ details }, index) => [siblings[index], details.join(' · ')] as const,
      ),
    ),
  );
}

/** Returns the link to the view that compares a group: all executions of its members, on all their graphs. */
export function createGroupLink({ members }: SimulationGroup<Grouped>): string {
  return placeLink('compare', { with: members.map(({ folder }) => folder) });
}
