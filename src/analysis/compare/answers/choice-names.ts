/** Names the combinations, limits and cases of a choice in sentences. */

import { listText } from '../../answer/format.ts';
import { nameText, withoutDerived } from '../data/variables.ts';
import type { Alternative, Choice } from '../questions/choice/choice.ts';
import type { Requirement } from '../questions/choice/requirement.ts';
import type { Cases } from '../questions/findings/finding.ts';
import { describeCases } from '../questions/findings/list.ts';
import { nameAllCases } from '../questions/findings/sentences.ts';

/** Returns the name of a combination. */
export function formatCandidateName({ ofCandidates }: Choice, { levels }: Alternative): string {
  return nameText(levels, ofCandidates) || 'this combination';
}

/** Joins limits as they were given, such as "rounds<=20 and messages<=500". */
export function formatLimits(requirements: readonly Requirement[]): string {
  return requirements.map(({ text }) => text).join(' and ');
}

/** Names all cases together, such as "on both graphs". */
export function nameEveryCase(choice: Choice): string {
  return nameAllCases(describeChoiceCases(choice));
}

/** Names where a decision holds, after a space, at length and briefly. Both are empty if there is one case. */
export function nameWhere(choice: Choice): [whole: string, brief: string] {
  const { cases, overall } = choice;
  if (cases.length === 1) return ['', ''];
  const isCrossed = cases.every(({ candidates }) =>
    overall.every(({ name }) => candidates.some((candidate) => candidate.name === name)),
  );
  if (isCrossed) return [` ${nameEveryCase(choice)}`, ' in all cases'];
  const { preposition, noun } = describeChoiceCases(choice);
  return [` ${preposition} all ${noun} that it ran with`, ' in all its cases'];
}

function describeChoiceCases({ ofCases, cases }: Choice): Cases {
  const variables = withoutDerived(ofCases);
  if (variables.length <= 1) return describeCases(variables, cases.length);
  const labels = listText(variables.map(({ label }) => label));
  return { count: cases.length, preposition: 'in', noun: `cases of ${labels}` };
}
