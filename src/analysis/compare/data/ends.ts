/** Sentences that say when runs ended, and why some runs did not converge. */

import { canDieOut } from '../../../simulator/model/setting-values.ts';
import { cutOffText } from '../../../simulator/record/outcomes.ts';
import { type EndFields, inferCutOffRule } from './conditions.ts';
import type { DescribedSample } from './samples.ts';

/** The default end rules, used if the conditions specify none. `RUMOR_END` applies if nodes can lose interest. */
const DEFAULT_END = 'until all nodes agree';
const RUMOR_END = 'until no node spreads the rumor';

/** Returns the end rule of a sample's runs. */
export function endOf({ conditions, settings }: DescribedSample): string {
  return conditions.fields.end ?? (canDieOut(settings) ? RUMOR_END : DEFAULT_END);
}

/**
 * Returns the distinct end rules, omitting any rule that is a special case of another. For example, "until all nodes
 * agree" is a special case of "until all nodes that are up agree", because without faults all nodes are up.
 */
function distinctEnds(ends: readonly string[]): string[] {
  const all = new Set(ends);
  if (ends.some((end) => /^until all nodes that are up agree(,|$)/.test(end)))
    all.delete(DEFAULT_END);
  return [...all].filter((end) => !ends.some((other) => other.startsWith(`${end}, or`)));
}

/** Checks whether an end rule stops runs when nodes agree, which is what readers expect. */
function isAgreement(end: string): boolean {
  return /^until all nodes (that are up )?agree$/.test(end);
}

/** Returns a sentence that says when runs end. Returns an empty list if all runs end when the nodes agree. */
export function describeNonDefaultEnds(ends: readonly string[]): string[] {
  return ends.every(isAgreement) ? [] : [`Runs last ${endsText(ends)}.`];
}

/** Describes the end rules of all rows as one clause, such as "until all nodes agree". */
export function endsText(ends: readonly string[]): string {
  const all = distinctEnds(ends);
  if (all.length === 1) return all[0];
  return all.every((end) => end === DEFAULT_END || end === RUMOR_END)
    ? `${DEFAULT_END}, or ${RUMOR_END} if nodes can lose interest`
    : `${all.join('; or ')}, depending on the row`;
}

/** The number of runs in a row, and how they ended. */
interface RunCounts {
  readonly runs: number;
  readonly converged: number;
  readonly cutOff?: number;
  readonly stalled?: { readonly runs: number; readonly cutOff: number };
}

/** Returns the number of runs that stopped at the round limit. */
export function countStoppedAtLimit({ runs, converged, cutOff = 0 }: RunCounts): number {
  return runs - converged - cutOff;
}

/** Returns the number of runs that were cut off, and whose rounds count. */
export function countCutOff({ cutOff = 0, stalled }: RunCounts): number {
  return cutOff - (stalled?.cutOff ?? 0);
}

function sumRunCounts(rows: readonly RunCounts[]) {
  const sum = (count: (row: RunCounts) => number) => rows.reduce((all, row) => all + count(row), 0);
  return {
    runs: sum(({ runs }) => runs),
    cutOff: sum(countCutOff),
    stalled: sum(({ stalled }) => stalled?.runs ?? 0),
  };
}

/** Returns a clause to append to a statement about the rounds of these rows. Empty unless some runs were cut off or stalled. */
export function includedClause(rows: readonly RunCounts[]): string {
  const { runs, cutOff, stalled } = sumRunCounts(rows);
  const included = `, including ${cutOff} of ${runs} runs that were cut off and did not converge`;
  const leftOut = `, not counting ${stalled} of ${runs} runs in which the rumor could not spread`;
  return `${cutOff > 0 ? included : ''}${stalled > 0 ? leftOut : ''}`;
}

/** Returns sentences that explain the cut-off and the stalled runs of these rows, if there are any. */
export function cutOffSentences(rows: readonly RunCounts[]): string[] {
  const { runs, cutOff, stalled } = sumRunCounts(rows);
  const included = `${cutOffText(cutOff, runs)}. The rounds include these runs.`;
  const leftOut = `In ${stalled} of ${runs} runs, the rumor could not spread, because the nodes that had it went down or were cut off. The rounds leave out these runs.`;
  return [...(cutOff > 0 ? [included] : []), ...(stalled > 0 ? [leftOut] : [])];
}

/** Returns a sentence that explains the stalled runs of timed rows, or false if there are none. */
export function explainStalledTimes(rows: readonly RunCounts[]): string | false {
  const { runs, stalled } = sumRunCounts(rows);
  return (
    stalled > 0 &&
    `The mean times leave out ${stalled} of ${runs} runs that reached fewer than half of the nodes.`
  );
}

/**
 * Returns a hint for runs with crashes that hit the round limit in an earlier version of Gossip. That version let runs
 * continue even after nodes were permanently cut off.
 */
export function limitHints(rows: readonly (RunCounts & EndFields)[]): string[] {
  if (!rows.some((row) => countStoppedAtLimit(row) > 0 && inferCutOffRule(row) === 'go on'))
    return [];
  return [
    'In the runs that did not converge, crashes may have cut nodes off from each other. These results come from an earlier version of Gossip, which let such runs continue to the maximum number of rounds. Simulate again in a new results folder to end such runs once no value can change.',
  ];
}
