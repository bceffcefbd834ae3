import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { placeLink } from '../../../place.ts';
import { createTitles, fieldName, nameText } from '../../../simulation-titles.ts';
import { differingFields, STRATEGY_FIELDS } from '../differences.ts';
import { MAX_COMPARED, MAX_IN_TREND, parseSelected, resolveComparison } from '../selection.ts';

/** The fields of a simulation that grouping depends on. */
export type Grouped = Pick<
  Simulation,
  | 'folder'
  | 'algorithm'
  | 'graphs'
  | 'seed'
  | 'finished'
  | 'timestamp'
  | 'fields'
  | 'faults'
  | 'hasManifest'
>;

/**
 * A group of simulations to compare. They share their graphs and their seed, so a comparison shows only the effect of
 * the settings in which they differ.
 */
export interface SimulationGroup<T extends Grouped = Simulation> {
  /**
   * How the members differ, which determines how they are compared:
   * - `strategies`: they differ only in their strategy. Shown as a ranking.
   * - `faults`: they are the same simulation with and without faults. Shown as a ranking.
   * - `settings`: they differ in any other way. Shown as a trend.
   */
  readonly differ: 'strategies' | 'faults' | 'settings';
  /** The graphs that all members share. */
  readonly graphs: readonly string[];
  /** At least two simulations. In a ranking, the baseline comes first. */
  readonly members: readonly T[];
}

/** Simulations that differ in these fields are grouped as a sweep, even if they were started by separate commands. */
const SWEPT = ['faults', 'protocol', 'fan_out', 'interest'];

/**
 * Groups simulations that can be compared with each other, and returns the most recent group first. A sweep is listed
 * before any smaller group whose members all belong to that sweep.
 */
export function groupSimulations<T extends Grouped>(
  simulations: readonly T[],
): SimulationGroup<T>[] {
  const usable = simulations.filter(({ finished, hasManifest }) => hasManifest && finished > 0);
  const groupBy = (key: (simulation: T) => string) => [...Map.groupBy(usable, key).values()];
  const strategies = groupBy((simulation) => toSettingsKey(simulation, STRATEGY_FIELDS)).map(
    (members) =>
      newest(members)
        .slice(0, MAX_COMPARED)
        .sort((a, b) => Number(a.algorithm !== 'default') - Number(b.algorithm !== 'default')),
  );
  // Simulations from the same command or study share a timestamp. They form a group regardless of the fields in which
  // they differ.
  const sweeps = [
    ...groupBy((simulation) => toSettingsKey(simulation, [...STRATEGY_FIELDS, ...SWEPT])),
    ...groupBy(({ graphs, seed, timestamp }) => JSON.stringify([graphs, `${seed}`, timestamp])),
  ]
    .filter(
      (members) =>
        new Set(members.map((member) => toSettingsKey(member, STRATEGY_FIELDS))).size > 1,
    )
    .map((members) => newest(members).sort((a, b) => (a.folder < b.folder ? -1 : 1)))
    .filter(({ length }) => length <= MAX_IN_TREND)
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
 * Returns a `faults` group if the members are a pair of otherwise identical simulations on a single graph, one with
 * faults and one without. Returns null in all other cases.
 */
function toFaultsGroup<T extends Grouped>(members: readonly T[]) {
  const [plain, faulty] = [false, true].map((has) =>
    members.find(({ fields }) => 'faults' in fields === has),
  );
  if (members.length > 2 || !plain || !faulty || plain.graphs.length > 1) return null;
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

function latest(members: readonly Grouped[]): string {
  return members.reduce((last, { timestamp }) => (timestamp > last ? timestamp : last), '');
}

/** Returns the title of a comparison: "karate · 3 strategies · a rumor · seed 7". */
export function groupTitle(
  { differ, graphs, members }: SimulationGroup<Grouped>,
  conditions = '',
): string {
  const algorithms = new Set(members.map(({ algorithm }) => algorithm));
  const varied = [
    ...(algorithms.size > 1 ? ['strategy'] : []),
    ...differingFields(members).filter((name) => !STRATEGY_FIELDS.includes(name)),
  ].map(fieldName);
  const [{ algorithm }] = members;
  const strategy = algorithm === 'default' ? 'the default strategy' : nameText(algorithm);
  const what = {
    strategies: `${members.length} strategies`,
    faults: `${strategy} under faults`,
    settings: `${members.length} simulations${algorithms.size > 1 ? '' : ` of ${strategy}`} by ${varied.join(', ')}`,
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
    const [{ fields, seed, faults }] = members;
    // Describe only the fields that have the same value in all members of the group.
    const varied = [...STRATEGY_FIELDS, ...differingFields(members)];
    const fixed = Object.entries(fields).filter(([name]) => !varied.includes(name));
    const fixedFaults = varied.includes('faults') ? [] : faults;
    return { algorithm: 'default', seed, fields: Object.fromEntries(fixed), faults: fixedFaults };
  };
  return new Map(
    [...Map.groupBy(groups, ({ graphs }) => graphs.join()).values()].flatMap((siblings) =>
      createTitles(siblings.map(conditions)).map(
        ({ details }, index) => [siblings[index], details.join(' · ')] as const,
      ),
    ),
  );
}

/** Returns the link to the view that compares a group. */
export function createGroupLink({ differ, members }: SimulationGroup): string {
  return differ !== 'settings'
    ? placeLink('compare', { with: toWithParams(members) })
    : placeLink('trend', { with: members.map(({ folder }) => folder) });
}

/**
 * Returns the values to put in the URL parameter `with` in order to compare these simulations. All the simulations must
 * have the same graphs.
 */
export function toWithParams(members: readonly Simulation[]): string[] {
  const choices = members.map(({ folder }) => parseSelected(folder));
  const found = resolveComparison(choices, members);
  return 'with' in found ? found.with : [];
}
