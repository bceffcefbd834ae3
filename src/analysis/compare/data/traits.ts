/** Looks up the traits of the outcome that a statistic or a claim is about. */
import type { Subject, Trait } from '../../../simulator/record/outcome-declaration.ts';
import { OUTCOME, type OutcomeName } from '../../../simulator/record/outcomes.ts';

/** The outcomes that no column has under this name. */
const DERIVED = {
  rounds: OUTCOME.num_rounds.traits,
  messages_per_node: OUTCOME.messages.traits,
  reached_all: ['indicator'],
  converged: ['indicator', 'end state', 'vacuous', 'measures split'],
} satisfies Record<string, readonly Trait[]>;

/** The name of an outcome in statistics. Those that a protocol declares are cast to this type. */
export type StatisticOutcome = OutcomeName | keyof typeof DERIVED;

/** Checks whether an outcome has one of these traits. A protocol's counter has none, whatever its name. */
export function hasTrait(
  { outcome, subject }: { readonly outcome: StatisticOutcome; readonly subject: Subject },
  ...wanted: Trait[]
): boolean {
  const traits: readonly Trait[] | undefined =
    OUTCOME[outcome as OutcomeName]?.traits ?? DERIVED[outcome as keyof typeof DERIVED];
  return subject !== 'counter' && wanted.some((trait) => traits?.includes(trait));
}

/** Checks whether an outcome is the share that answers call "delivered": that of the nodes that were up. */
export function isPlainDelivery(named: Parameters<typeof hasTrait>[0]): boolean {
  return hasTrait(named, 'delivered share') && !hasTrait(named, 'survivors');
}
