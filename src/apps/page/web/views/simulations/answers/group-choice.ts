import type { Simulation } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { contestants, parseChoice } from '../contestants.ts';
import { differences } from '../differences.ts';
import type { Group } from './groups.ts';

/** Returns the title of a comparison: "karate · 3 strategies · start source, seed 7". */
export function groupTitle({ differ, graphs, members }: Group, conditions = ''): string {
  const what =
    differ === 'faults' ? `${members[0].algorithm} under faults` : `${members.length} strategies`;
  return [graphs.join(', '), what, conditions].filter(Boolean).join(' · ');
}

/** Returns how groups on the same graphs differ: "start source, seed 7". */
export function conditionsOf(groups: readonly Group[]): ReadonlyMap<Group, string> {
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
  const choices = members.map(({ folder }) => parseChoice(folder));
  const found = contestants(choices, members);
  return 'with' in found ? found.with : [];
}
