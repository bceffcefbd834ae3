import type { SimulationSpec } from '../../simulation/plan/index.ts';

/** What nodes do in an exchange, as texts by readable name. */
export type BehaviorTexts = Readonly<Record<string, string>>;

/** Returns what nodes do in an exchange, with the defaults. */
export function behaviorTexts({
  protocol = 'push-pull',
  fanOut = 1,
  interest,
}: Pick<SimulationSpec, 'protocol' | 'fanOut' | 'interest'>): BehaviorTexts {
  return {
    protocol,
    'fan-out': `${fanOut}`,
    interest:
      interest === undefined ? 'never lost' : `${interest.after} ${interest.by} ${interest.k}`,
  };
}

/** What nodes do by default. */
export const PLAIN_TEXTS = behaviorTexts({});

/** Checks whether nodes only do the plain exchange, so that their messages follow from the rounds. */
export function isPlain(behavior: BehaviorTexts): boolean {
  return Object.entries(PLAIN_TEXTS).every(([name, usual]) => behavior[name] === usual);
}
