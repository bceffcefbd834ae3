import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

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
const DEFAULTS: Readonly<Record<string, string>> = {
  faults: 'none',
  protocol: 'push-pull',
  fan_out: '1',
};

/**
 * Returns how each simulation differs from the others in its group, such as "schedule=synchronous start=source"; an
 * empty text if it does not. By default, simulations with the same name form a group.
 */
export function differences<T extends Pick<Simulation, 'name' | 'fields'>>(
  all: readonly T[],
  groupOf: (one: T) => string = ({ name }) => name,
  omitted: readonly string[] = [],
): ReadonlyMap<T, string> {
  const texts = new Map<T, string>();
  for (const group of Map.groupBy(all, groupOf).values()) {
    const names = differingFields(group).filter((name) => !omitted.includes(name));
    for (const one of group)
      texts.set(one, names.map((name) => `${name}=${textOf(one, name)}`).join(' '));
  }
  return texts;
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
  return [fields, DEFAULTS].find((texts) => Object.hasOwn(texts, name))?.[name];
}

function textOf(one: WithFields, name: string): string {
  return fieldOf(one, name) ?? '-';
}
