import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The fields of a simulation that groups depend on. */
export type Grouped = Pick<
  Simulation,
  'folder' | 'algorithm' | 'graphs' | 'seed' | 'finished' | 'timestamp' | 'fields' | 'hasManifest'
>;

/** Simulations that differ in only one thing, so that comparing them shows its effect. */
export interface Group<T extends Grouped = Simulation> {
  readonly differ: 'strategies' | 'faults';
  /** The graphs that all have. */
  readonly graphs: readonly string[];
  /** At least two; the baseline is first. */
  readonly members: readonly T[];
}

/** The server's limit for one comparison. */
const MOST_MEMBERS = 16;
/** Fields that belong to strategies. */
const OF_STRATEGIES = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor', 'parameters'];

/** Returns the comparisons that these simulations allow, the latest first. */
export function groupsOf<T extends Grouped>(simulations: readonly T[]): Group<T>[] {
  const usable = simulations.filter(({ finished, hasManifest }) => hasManifest && finished > 0);
  const groupBy = (differ: Group['differ'], same: (one: T) => string) =>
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
  return [...one.values()].slice(0, MOST_MEMBERS).sort((a, b) => isFirst(a) - isFirst(b));
}

function latest(members: readonly Grouped[]): string {
  return members.reduce((last, { timestamp }) => (timestamp > last ? timestamp : last), '');
}
