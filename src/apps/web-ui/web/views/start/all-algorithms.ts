/** The keyword `all` in the form's list of algorithms. It stays a keyword in the link, the request and the command. */
import { isAllKeyword } from '../../../../../strategies/name.ts';

/** The server's algorithms, and those that `all` stands for. */
interface Algorithms {
  readonly strategies: readonly { readonly name: string }[];
  readonly allAlgorithms: readonly string[];
}

function isAll(name: string, { strategies }: Algorithms): boolean {
  const names = strategies.map((strategy) => strategy.name);
  return isAllKeyword(name, names);
}

/** Returns the algorithms that a selection runs. */
export function expandAlgorithms(chosen: readonly string[], offer: Algorithms): string[] {
  return [...new Set(chosen.flatMap((name) => (isAll(name, offer) ? offer.allAlgorithms : name)))];
}

/** Adds all algorithms to a selection. If a custom strategy is named `all`, they must be listed. */
export function withAll(chosen: readonly string[], offer: Algorithms): string[] {
  const { allAlgorithms } = offer;
  const others = chosen.filter((name) => !allAlgorithms.includes(name));
  return [...(isAll('all', offer) ? ['all'] : allAlgorithms), ...others];
}
