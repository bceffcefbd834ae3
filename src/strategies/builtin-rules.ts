/** The strategies that learn whose rules kernel/fast/learning.ts repeats. */
import { BUILTIN_STRATEGIES } from './builtin-strategies.gen.ts';
import { type Rate, rateByBetweenness, rateByReach, rateEqually } from './importance.ts';
import type { Strategy } from './strategy.ts';

/** How a built-in strategy that learns weighs neighbors, for a loop that does not call the strategy's code. */
export interface BuiltinRule {
  readonly name: 'overdue' | 'timetable' | 'untold';
  readonly rate: Rate;
}

const RULES: ReadonlyMap<Strategy, BuiltinRule> = new Map([
  [BUILTIN_STRATEGIES.overdue, { name: 'overdue', rate: rateEqually }],
  [BUILTIN_STRATEGIES.overdue_reach, { name: 'overdue', rate: rateByReach }],
  [BUILTIN_STRATEGIES.overdue_betweenness, { name: 'overdue', rate: rateByBetweenness }],
  [BUILTIN_STRATEGIES.timetable, { name: 'timetable', rate: rateByReach }],
  [BUILTIN_STRATEGIES.untold, { name: 'untold', rate: rateEqually }],
  [BUILTIN_STRATEGIES.untold_betweenness, { name: 'untold', rate: rateByBetweenness }],
]);

/** Returns the rule of one of these strategies. It goes by the code, because a custom strategy may have the same name. */
export function findRule(strategy: Strategy): BuiltinRule | undefined {
  return RULES.get(strategy);
}
