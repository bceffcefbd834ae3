import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { SETTING_DEFAULTS } from '../../../../../model/setting-defaults.gen.ts';
import { titlesOf } from '../../simulation-titles.ts';

type WithFields = Pick<Simulation, 'fields'>;

/** Fields that belong to strategies. */
export const OF_STRATEGIES = [
  'factor',
  'priorPartnerFactor',
  'weightingParamA',
  'favor',
  'parameters',
];

/** The values of settings that are no fields of a simulation that has their default. */
const ABSENT: Readonly<Record<string, string>> = {
  faults: 'none',
  protocol: SETTING_DEFAULTS.protocol,
  fan_out: SETTING_DEFAULTS.fan_out,
};

/**
 * Returns the details of each simulation's title among those on the same graphs, such as "10 % loss · a rumor". Lists show
 * names and seeds anyway, so these omit them.
 */
export function differences<
  T extends Pick<Simulation, 'algorithm' | 'graphs' | 'fields' | 'faults'>,
>(all: readonly T[]): ReadonlyMap<T, string> {
  return new Map(
    [...Map.groupBy(all, ({ graphs }) => graphs.join()).values()].flatMap((group) =>
      titlesOf(group.map(({ algorithm, fields, faults }) => ({ algorithm, fields, faults }))).map(
        ({ details }, index) => [group[index], details.join(' · ')] as const,
      ),
    ),
  );
}

/** Returns the fields whose values differ. Only simulations on a graph have that graph's field. */
export function differingFields(group: readonly WithFields[]): string[] {
  const names = new Set(group.flatMap(({ fields }) => Object.keys(fields)));
  return [...names].filter((name) => {
    const known = group.filter(({ fields }) => name in fields || !name.startsWith('graph '));
    return new Set(known.map((one) => textOf(one, name))).size > 1;
  });
}

/** Returns the value of a field, or its default; undefined if it has none. */
export function fieldOf({ fields }: WithFields, name: string): string | undefined {
  return [fields, ABSENT].find((texts) => Object.hasOwn(texts, name))?.[name];
}

function textOf(one: WithFields, name: string): string {
  return fieldOf(one, name) ?? '-';
}
