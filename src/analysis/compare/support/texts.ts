/** Objections in words. They are part of an answer's headline, and not of its notes. */

import type { Sample } from '../samples.ts';
import type { RunsSummary } from '../summarize.ts';
import { percentText } from '../texts/amounts.ts';
import { listText } from '../texts/names.ts';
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
    return `${lead}${names && ` for ${names}`}: ${isShared ? '' : `for example, with ${name}, `}${problem}. To fix this, ${fix}.`;
  });
}

/** Explains the share delivered of the row in which newer updates superseded the most; empty if they did in none. */
export function supersededSentences(rows: readonly SummarizedUpdates[]): string[] {
  const share = (row: SummarizedUpdates) =>
    (row.timedKind?.hasUpdates && row.outcomes?.superseded?.mean) || 0;
  const [worst, ...others] = rows
    .filter((row) => share(row) > 0)
    .sort((a, b) => share(b) - share(a));
  if (worst === undefined) return [];
  const newest = worst.outcomes!.newest_delivered!.mean!;
  const where =
    rows.length === 1 ? 'In' : `With ${worst.name}${others.length > 0 ? ', at worst' : ''}, in`;
  return [
    `${where} ${Number((100 * share(worst)).toPrecision(3))} % of the cases, a node missed an update, but got a newer one that superseded it. The newest update of each source reached ${newest === 1 ? 'all nodes' : `${percentText(newest)} of the nodes`} (newest_delivered).`,
  ];
}

type SummarizedUpdates = Pick<RunsSummary, 'outcomes'> & Pick<Sample, 'name' | 'timedKind'>;
