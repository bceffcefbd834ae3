import { BUILTIN_PROTOCOLS, type Protocol } from '../../../model/protocols/index.ts';

/** Checks whether nodes find the mean with this protocol, and not just a value near it. Custom protocols count as such. */
export function findsMean(protocol = 'push-pull'): boolean {
  const builtIn: Readonly<Record<string, Protocol>> = BUILTIN_PROTOCOLS;
  return !Object.hasOwn(builtIn, protocol) || builtIn[protocol].keepsMean === true;
}
