/** Formats objections as sentences. The first sentence goes into the headline of an answer. */

import { type Message, msg } from '../../../base/errors/index.ts';
import { listText } from '../../answer/format.ts';
import type { Objection } from './claim.ts';

/**
 * A row, point or candidate that may have an objection. `name` identifies it in sentences, and is empty if it is the
 * only one.
 */
export interface Disputed {
  readonly name: string;
  readonly objection?: Objection | null;
}

/**
 * Returns one sentence for each distinct `reason` among the objections. Each sentence uses the problem and the fix of
 * the first row with that reason.
 *
 * @param lead the start of each sentence, which says what cannot be concluded, such as "No verdict"
 */
export function objectionSentences(lead: string, rows: readonly Disputed[]): Message[] {
  const disputed = rows.flatMap(({ name, objection }) => (objection ? { name, ...objection } : []));
  return [...Map.groupBy(disputed, ({ reason }) => reason).values()].map((same) => {
    const [{ name, problem, fix }] = same;
    const names = listText([...new Set(same.map((row) => row.name))]);
    const isShared = same.every((row) => row.problem === problem || row.name === name);
    return msg`${lead}${names && ` for ${names}`}: ${isShared ? '' : `for example, with ${name}, `}${problem}; to fix this, ${fix}.`;
  });
}
