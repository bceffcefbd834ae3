import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

type Fields = ReadonlyMap<string, string>;

/**
 * Returns how each simulation differs from the others in its group, such as "schedule=synchronous start=source"; an
 * empty text if it does not. By default, simulations with the same name form a group.
 */
export function differences<T extends Pick<Simulation, 'name' | 'fields'>>(
  all: readonly T[],
  groupOf: (one: T) => string = ({ name }) => name,
): ReadonlyMap<T, string> {
  const texts = new Map<T, string>();
  for (const group of Map.groupBy(all, groupOf).values()) {
    const fields = group.map((one): Fields => new Map(Object.entries(one.fields)));
    const names = differingFields(fields);
    for (const [index, one] of group.entries()) {
      const text = names.map((name) => `${name}=${textOf(fields[index], name)}`).join(' ');
      texts.set(one, text);
    }
  }
  return texts;
}

/** Returns the fields whose values differ. Only simulations on a graph have that graph's field. */
function differingFields(group: readonly Fields[]): string[] {
  const names = new Set(group.flatMap((fields) => [...fields.keys()]));
  return [...names].filter((name) => {
    const known = group.filter((fields) => fields.has(name) || !name.startsWith('graph '));
    return new Set(known.map((fields) => textOf(fields, name))).size > 1;
  });
}

function textOf(fields: Fields, name: string): string {
  return fields.get(name) ?? (name === 'faults' ? 'none' : '-');
}
