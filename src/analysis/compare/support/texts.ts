/** Objections in words. The first is in the headline of an answer. */

import { listText } from '../../answer/format.ts';
import type { Objection } from './claim.ts';

/** A row, point or candidate, by the name that sentences give it. The name is empty if it is the only one. */
export interface Disputed {
  readonly name: string;
  readonly objection?: Objection | null;
}

/**
 * Returns a sentence for each reason among some objections, with the problem and the fix of its first case.
 *
 * @param lead what is withheld: "No verdict"
 */
export function objectionSentences(lead: string, rows: readonly Disputed[]): string[] {
  const disputed = rows.flatMap(({ name, objection }) => (objection ? { name, ...objection } : []));
  return [...Map.groupBy(disputed, ({ reason }) => reason).values()].map((same) => {
    const [{ name, problem, fix }] = same;
    const names = listText([...new Set(same.map((row) => row.name))]);
    const isShared = same.every((row) => row.problem === problem || row.name === name);
    return `${lead}${names && ` for ${names}`}: ${isShared ? '' : `for example, with ${name}, `}${problem}; to fix this, ${fix}.`;
  });
}
