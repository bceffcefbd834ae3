/** Formats objections as sentences. The first sentence goes into the headline of an answer. */

import { type Message, msg } from '../../../../base/errors/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { type DraftNote, warnings, withBriefs } from '../../../answer/answer.ts';
import { listText } from '../../../answer/format.ts';
import type { Objection } from '../../data/claim.ts';
import { isShort } from '../../data/distinguish/row-names.ts';

/**
 * A row, point or candidate that may have an objection. `name` identifies it in sentences, and is empty if it is the
 * only one.
 */
export interface Disputed {
  readonly name: string;
  readonly objection?: Objection | null;
}

/**
 * Returns one warning for each distinct `reason` among the objections. Each uses the problem and the fix of
 * the first row with that reason.
 *
 * @param lead the start of each sentence, which says what cannot be concluded, such as "No verdict"
 */
export function objectionNotes(lead: string, rows: readonly Disputed[]): DraftNote[] {
  const disputed = rows.flatMap(({ name, objection }) => (objection ? { name, ...objection } : []));
  return [...Map.groupBy(disputed, ({ reason }) => reason).values()].flatMap((same) => {
    const [{ name, problem, fix }] = same;
    const names = [...new Set(same.map((row) => row.name))];
    const isShared = same.every((row) => row.problem === problem || row.name === name);
    const named = `${lead}${name && ` for ${listText(names)}`}: ${isShared ? '' : `for example, with ${name}, `}${problem}`;
    const counted = `${lead}${name && ` for ${isShort(names) && names.length < 3 ? listText(names) : formatCount(names.length, 'row')}`}`;
    return withBriefs(
      warnings(
        'objection',
        msg`${named}; to fix this, ${fix}.`,
        `${named}.`,
        `${counted}: ${isShared ? '' : 'for example, '}${problem}.`,
        `${counted}: see the warning below.`,
      ),
    );
  });
}

/** Like `objectionNotes`, but returns only their full sentences. */
export function objectionSentences(lead: string, rows: readonly Disputed[]): Message[] {
  return objectionNotes(lead, rows).map(({ text }) => text);
}
