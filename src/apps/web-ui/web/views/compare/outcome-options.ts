import type { QuestionChoice } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { OUTCOME, type OutcomeName } from '../../../../../simulator/record/outcomes.ts';
import type { Option } from '../../select.tsx';

/** Checks whether an outcome is a quantile of each item's delivery times, averaged over the items. */
export function isMeanOverItems(name: string): boolean {
  const outcome = OUTCOME[name as OutcomeName];
  return outcome?.subject === 'delivery time' && outcome.replacedBy !== undefined;
}

/** Returns the options for a dropdown of outcomes. Those that are easily mistaken for others come last. */
export function toOutcomeOptions(choices: readonly QuestionChoice[]): Option[] {
  return choices
    .toSorted((a, b) => Number(isMeanOverItems(a.name)) - Number(isMeanOverItems(b.name)))
    .map(({ name, label }) => [name, isMeanOverItems(name) ? `${label}, mean over items` : label]);
}
