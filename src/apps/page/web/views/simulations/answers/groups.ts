import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { placeLink } from '../../../place.ts';
import { fieldName, nameText, titlesOf } from '../../../simulation-titles.ts';
import { differingFields, OF_STRATEGIES } from '../differences.ts';
import { comparisonOf, MOST_COMPARED, MOST_IN_TREND, parseSelected } from '../selection.ts';

/** The fields of a simulation that groups depend on. */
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

/** Simulations on the same graphs with the same seed, so that comparing them shows the effect of what differs. */
export interface SimulationGroup<T extends Grouped = Simulation> {
  /**
   * `strategies`: only these differ. `faults`: one simulation with faults and the same without them. Both are ranked.
   * `settings`: anything else, which a trend shows.
   */
  readonly differ: 'strategies' | 'faults' | 'settings';
  /** The graphs that all have. */
  readonly graphs: readonly string[];
  /** At least two. The baseline of a ranking is first. */
  readonly members: readonly T[];
}

/** Fields whose values are compared even if separate commands played them. */
const SWEPT = ['faults', 'protocol', 'fan_out', 'interest'];

/** Returns the comparisons that these simulations allow, the latest first, and a sweep before its parts. */
export function groupsOf<T extends Grouped>(simulations: readonly T[]): SimulationGroup<T>[] {
  const usable = simulations.filter(({ finished, hasManifest }) => hasManifest && finished > 0);
  const groupBy = (key: (one: T) => string) => [...Map.groupBy(usable, key).values()];
  const strategies = groupBy((one) => keyOf(one, OF_STRATEGIES)).map((members) =>
    newest(members)
      .slice(0, MOST_COMPARED)
      .sort((a, b) => Number(a.algorithm !== 'default') - Number(b.algorithm !== 'default')),
  );
  // What one command or study has played belongs together, whatever it varies.
  const sweeps = [
    ...groupBy((one) => keyOf(one, [...OF_STRATEGIES, ...SWEPT])),
    ...groupBy(({ graphs, seed, timestamp }) => JSON.stringify([graphs, `${seed}`, timestamp])),
  ]
    .filter((members) => new Set(members.map((one) => keyOf(one, OF_STRATEGIES))).size > 1)
    .map((members) => newest(members).sort((a, b) => (a.folder < b.folder ? -1 : 1)))
    .filter(({ length }) => length <= MOST_IN_TREND)
    .sort((a, b) => b.length - a.length)
    .filter((members, at, all) => !all.slice(0, at).some((other) => isPart(members, other)));
  const groups = [
    ...sweeps.map((members) => withAndWithout(members) ?? { differ: 'settings' as const, members }),
    ...strategies.map((members) => ({ differ: 'strategies' as const, members })),
  ];
  return groups
    .filter(({ members }) => members.length > 1)
    .map((group) => ({ ...group, graphs: group.members[0].graphs }))
    .sort((a, b) => latest(b.members).localeCompare(latest(a.members)));
}

/** Returns the group of two simulations on one graph that differ only in that one has faults; else null. */
function withAndWithout<T extends Grouped>(members: readonly T[]) {
  const [plain, faulty] = [false, true].map((has) =>
    members.find(({ fields }) => 'faults' in fields === has),
  );
  if (members.length > 2 || !plain || !faulty || plain.graphs.length > 1) return null;
  const isSame = plain.algorithm === faulty.algorithm && `${differingFields(members)}` === 'faults';
  return isSame ? { differ: 'faults' as const, members: [plain, faulty] } : null;
}

/** Returns the first groups, without those that are part of an earlier one. */
export function mainGroups<T extends SimulationGroup<Grouped>>(
  groups: readonly T[],
  most: number,
): T[] {
  const main: T[] = [];
  for (const group of groups) {
    if (main.length < most && !main.some(({ members }) => isPart(group.members, members)))
      main.push(group);
  }
  return main;
}

function isPart(members: readonly Grouped[], whole: readonly Grouped[]): boolean {
  return members.every((one) => whole.includes(one));
}

/** Returns what identifies a simulation, except for its algorithm and some fields. */
function keyOf({ graphs, seed, fields }: Grouped, except: readonly string[] = []): string {
  const conditions = Object.entries(fields)
    .filter(([name, value]) => value !== '-' && !except.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([graphs, `${seed}`, conditions]);
}

/** Returns the newest simulation of each strategy and settings, the newest first. */
function newest<T extends Grouped>(members: readonly T[]): T[] {
  const newestFirst = members.toSorted((a, b) => (a.timestamp < b.timestamp ? 1 : -1));
  const same = Map.groupBy(newestFirst, (one) => one.algorithm + keyOf(one));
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
    ...differingFields(members).filter((name) => !OF_STRATEGIES.includes(name)),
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

/** Returns the faults and other unusual settings of each group, and how it differs from others on its graphs. */
export function conditionsOf<T extends SimulationGroup<Grouped>>(
  groups: readonly T[],
): ReadonlyMap<T, string> {
  const conditions = ({ members }: T) => {
    const [{ fields, seed, faults }] = members;
    // What varies within a group is no condition of it.
    const varied = [...OF_STRATEGIES, ...differingFields(members)];
    const fixed = Object.entries(fields).filter(([name]) => !varied.includes(name));
    const own = varied.includes('faults') ? [] : faults;
    return { algorithm: 'default', seed, fields: Object.fromEntries(fixed), faults: own };
  };
  return new Map(
    [...Map.groupBy(groups, ({ graphs }) => graphs.join()).values()].flatMap((some) =>
      titlesOf(some.map(conditions)).map(
        ({ details }, index) => [some[index], details.join(' · ')] as const,
      ),
    ),
  );
}

/** Returns the link to the view that compares a group. */
export function linkOf({ differ, members }: SimulationGroup): string {
  return differ !== 'settings'
    ? placeLink('compare', { with: withOf(members) })
    : placeLink('trend', { with: members.map(({ folder }) => folder) });
}

/** Returns the URL parameters that compare these simulations. All have the same graphs. */
export function withOf(members: readonly Simulation[]): string[] {
  const choices = members.map(({ folder }) => parseSelected(folder));
  const found = comparisonOf(choices, members);
  return 'with' in found ? found.with : [];
}
