import type { Parameters } from '../../model/strategies/index.ts';

/** Returns an execution's parameters as text: "factor=1.5 favor=inside". */
export function parametersText(parameters: Parameters): string {
  return Object.entries(parameters)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
