/** Resolves the algorithms that users name: other spellings, and the keyword `all`. */
import { isIncludedInAll } from '../../strategies/algorithms.ts';
import { isAllKeyword, resolveAlgorithmName } from '../../strategies/index.ts';
import type { Strategies } from '../model/strategies.ts';
import type { Overrides } from './overrides.ts';
import type { SimulationSource } from './simulation.ts';

/** Returns the algorithms that `all` stands for. */
export function listAllAlgorithms(strategies: Strategies): string[] {
  return strategies.names().filter((name) => isIncludedInAll(name, strategies.isCustom(name)));
}

/**
 * Gives the algorithms of each group their canonical names, and expands `all`. An algorithm that another group names
 * runs only with that group's parameters. Unknown names stay, so that loading reports them with their place.
 */
export function resolveGroups(groups: readonly Overrides[], strategies: Strategies): Overrides[] {
  const names = strategies.names();
  const isAll = (name: string) => isAllKeyword(name, names);
  const lists = groups.map(({ algorithms }) =>
    algorithms?.map((name) => resolveAlgorithmName(name, names)),
  );
  return groups.map((group, index) => {
    const algorithms = lists[index];
    if (algorithms === undefined) return group;
    if (!algorithms.some(isAll)) return { ...group, algorithms };
    const elsewhere = lists.toSpliced(index, 1).flat();
    const all = listAllAlgorithms(strategies).filter((name) => !elsewhere.includes(name));
    const expanded = algorithms.flatMap((name) => (isAll(name) ? all : name));
    return { ...group, algorithms: [...new Set(expanded)] };
  });
}

/** Whether the request, or else the Simulation, names `all` among its algorithms. */
export function asksForAll(
  groups: readonly Overrides[],
  { spec }: SimulationSource,
  strategies: Strategies,
): boolean {
  const names = strategies.names();
  return groups
    .flatMap(({ algorithms }) => algorithms ?? spec.algorithm)
    .some((name) => isAllKeyword(name, names));
}

/** Returns a Simulation with the canonical name of its algorithm. */
export function withCanonicalAlgorithm(
  simulation: SimulationSource,
  strategies: Strategies,
): SimulationSource {
  const algorithm = resolveAlgorithmName(simulation.spec.algorithm, strategies.names());
  return { ...simulation, spec: { ...simulation.spec, algorithm } };
}
