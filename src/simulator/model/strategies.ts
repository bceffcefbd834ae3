import { type Algorithms, createAlgorithms } from '../../strategies/algorithms.ts';
import { createProtocols, type Protocols } from './protocols/protocols.ts';

/** The code that a simulation can name. A node service needs only the algorithms. */
export interface Strategies extends Algorithms {
  readonly protocols: Protocols;
}

/** Combines the algorithms of a registry with protocols. Both default to the built-in ones. */
export function createStrategies(
  registry?: Parameters<typeof createAlgorithms>[0],
  protocols: Protocols = createProtocols(),
): Strategies {
  return { ...createAlgorithms(registry), protocols };
}
