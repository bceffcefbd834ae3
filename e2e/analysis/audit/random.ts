import { deriveKey, sequence } from '../../../src/base/random/index.ts';

/** The seeded choices of one request. */
export interface Random {
  pick<T>(values: readonly T[]): T;
  chance(probability: number): boolean;
}

/** Creates the choices of a request, which do not depend on the requests before it. */
export function createRandom(relation: string, request: number): Random {
  const next = sequence(deriveKey([request, ...Buffer.from(relation)]));
  return {
    pick: (values) => values[Math.floor(next() * values.length)],
    chance: (probability) => next() < probability,
  };
}
