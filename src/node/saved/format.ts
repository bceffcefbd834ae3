/** The node's own fields in a saved text. Every later release must read them: see testing/data/saved-nodes. */
import * as z from 'zod';
import { mapValues } from '../../base/schema/record.ts';
import type { NodeSnapshot } from '../node.ts';

const count = z.int().min(0);
const ordinal = z.int().min(1);
/** JSON has only finite numbers, so the others are saved as text. Older releases saved them as null. */
const learnedNumber = z.union([
  z.number(),
  z.enum(['Infinity', '-Infinity', 'NaN']).transform(Number),
  z.null(),
]);

export const SAVED_NODE = z.object({
  name: z.string(),
  settings: z.record(z.string(), z.unknown()),
  node: z.object({
    seed: count,
    simulation: z.object({
      repetitions: ordinal,
      seed: count.optional(),
      graphHash: z.hash('sha256').optional(),
      index: count,
      runnerId: z.string().optional(),
      skippedRuns: count.optional(),
      isUniform: z.boolean().optional(),
      value: z.int32().optional(),
    }),
    execution: ordinal,
    repetition: ordinal,
    round: count,
    participations: count,
    changes: z.array(z.tuple([count, z.int32()])).min(1),
    weights: z.array(z.number().min(0)).nullable(),
    learned: z.record(z.string(), z.array(learnedNumber)).optional(),
  }),
  problem: z.string(),
});

export interface SavedState {
  readonly node: NodeSnapshot;
  /** The latest failed exchange, without which a runner could accept a flawed run. */
  readonly problem: string;
}

/** Returns a state in a form that survives JSON. */
export function toSavedState({ node, problem }: SavedState): object {
  const learned =
    node.learned &&
    mapValues(node.learned, (numbers) =>
      numbers.map((number) => (Number.isFinite(number) ? number : `${number}`)),
    );
  return { node: { ...node, learned }, problem };
}
