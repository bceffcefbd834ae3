/**
 * The discrete spreading models of textbooks: SIR, SI and the independent cascade.
 *
 * Rounds are synchronous. Each node that is active when a round begins pushes the rumor to each neighbor with
 * probability `beta` (see partners/contacts.ts), and then stops with probability `gamma` (see node/recovery.ts). A node
 * that gets the rumor is active from the next round on. The three models differ only in `gamma`.
 */
import push from './builtin/push.ts';
import type { Protocol } from './protocol.ts';

/** A spreading model. */
export interface Epidemic extends Protocol {
  /** The value of the setting `gamma` that the model implies; null if the user chooses it. */
  readonly gamma: number | null;
}

function createEpidemic(summary: string, gamma: number | null): Epidemic {
  const supports = { synchronous: true, fanOut: false, interest: false };
  return { ...push, summary, aggregates: ['minimum', 'maximum'], supports, gamma };
}

/** The spreading models by name. */
export const EPIDEMICS = {
  sir: createEpidemic(
    'a node tells each neighbor with probability beta, and stops with gamma',
    null,
  ),
  si: createEpidemic('a node tells each neighbor with probability beta, in every round', 0),
  cascade: createEpidemic('a node tells each neighbor with probability beta, in one round', 1),
} as const;

/** Whether a protocol is one of `EPIDEMICS`. Its name does not tell, because a custom protocol may have the same one. */
export function isEpidemic(protocol: unknown): protocol is Epidemic {
  return Object.values(EPIDEMICS).some((epidemic) => epidemic === protocol);
}
