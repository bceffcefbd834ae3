/** The strategies that learn whose rules kernel/fast/learning.ts repeats. */
import type { BuiltinRule } from '../node/settings.ts';
import { BUILTIN_STRATEGIES } from './builtin-strategies.gen.ts';
import { rateByBetweenness, rateByReach, rateEqually } from './importance.ts';
import type { Strategy } from './strategy.ts';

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
