import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { differences } from '../differences.ts';
import { comparisonOf, MOST_COMPARED, parseSelected } from '../selection.ts';

/** The fields of a simulation that groups depend on. */
export type Grouped = Pick<
  Simulation,
  'folder' | 'algorithm' | 'graphs' | 'seed' | 'finished' | 'timestamp' | 'fields' | 'hasManifest'
>;

/** Simulations that differ in only one thing, so that comparing them shows its effect. */
export interface SimulationGroup<T extends Grouped = Simulation> {
  readonly differ: 'strategies' | 'faults';
  /** The graphs that all have. */
  readonly graphs: readonly string[];
  /** At least two; the baseline is first. */
  readonly members: readonly T[];
}

/** Fields that belong to strategies. */
const OF_STRATEGIES = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor', 'parameters'];

/** Returns the comparisons that these simulations allow, the latest first. */
export function groupsOf<T extends Grouped>(simulations: readonly T[]): SimulationGroup<T>[] {
  const usable = simulations.filter(({ finished, hasManifest }) => hasManifest && finished > 0);
  const groupBy = (differ: SimulationGroup['differ'], same: (one: T) => string) =>
    [...Map.groupBy(usable, (one) => keyOf(one) + same(one)).values()]
      .map((members) => distinct(members))
      .filter((members) => members.length > 1)
      .map((members) => ({ differ, graphs: members[0].graphs, members }));
  return [...groupBy('strategies', faultsOf), ...groupBy('faults', strategyOf)].sort((a, b) =>
    latest(b.members).localeCompare(latest(a.members)),
  );
}

function faultsOf({ fields }: Grouped): string {
  return fields.faults ?? '';
}

function strategyOf({ algorithm, fields }: Grouped): string {
  return JSON.stringify([algorithm, ...OF_STRATEGIES.map((name) => fields[name] ?? '-')]);
}

function keyOf({ graphs, seed, fields }: Grouped): string {
  const conditions = Object.entries(fields)
    .filter(([name, value]) => value !== '-' && name !== 'faults' && !OF_STRATEGIES.includes(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return JSON.stringify([graphs, `${seed}`, conditions]);
}

/** Returns the newest simulation of each strategy and faults. `default` and no faults come first. */
function distinct<T extends Grouped>(members: readonly T[]): T[] {
  const newestFirst = members.toSorted((a, b) => (a.timestamp < b.timestamp ? 1 : -1));
  const one = new Map<string, T>();
  for (const member of newestFirst) {
    const key = strategyOf(member) + faultsOf(member);
    if (!one.has(key)) one.set(key, member);
  }
  const isFirst = (member: T) =>
    Number(member.algorithm !== 'default') + Number(faultsOf(member) !== '');
  return [...one.values()].slice(0, MOST_COMPARED).sort((a, b) => isFirst(a) - isFirst(b));
}

function latest(members: readonly Grouped[]): string {
  return members.reduce((last, { timestamp }) => (timestamp > last ? timestamp : last), '');
}

/** Returns the title of a comparison: "karate · 3 strategies · start source, seed 7". */
export function groupTitle({ differ, graphs, members }: SimulationGroup, conditions = ''): string {
  const what =
    differ === 'faults' ? `${members[0].algorithm} under faults` : `${members.length} strategies`;
  return [graphs.join(', '), what, conditions].filter(Boolean).join(' · ');
}

/** Returns how groups on the same graphs differ: "start source, seed 7". */
export function conditionsOf(
  groups: readonly SimulationGroup[],
): ReadonlyMap<SimulationGroup, string> {
  const baselines = groups.map(({ members: [baseline] }) => ({
    ...baseline,
    fields: { ...baseline.fields, seed: `${baseline.seed ?? '-'}` },
  }));
  const apart = differences(baselines, ({ graphs }) => graphs.join(' '));
  return new Map(
    groups.map((group, index) => {
      const parts = (apart.get(baselines[index]) ?? '')
        .split(/ (?=\S+=)/)
        .filter((part) => !/=-?$/.test(part));
      return [group, parts.map((part) => part.replace('=', ' ')).join(', ')];
    }),
  );
}

/** Returns the URL parameters that compare these simulations. All have the same graphs. */
export function withOf(members: readonly Simulation[]): string[] {
  const choices = members.map(({ folder }) => parseSelected(folder));
  const found = comparisonOf(choices, members);
  return 'with' in found ? found.with : [];
}
