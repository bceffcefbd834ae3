/** Checks whether a program's nodes still answer `read` at the end of a run. A deadlocked node does not. */
import { durationText } from '../../base/schema/units.ts';
import type { NodeEvent } from '../engine/events/tracing/trace.ts';
import { REPLY_TIMEOUT_MS } from '../model/protocols/polled-protocol.ts';
import type { NodeFates } from './fates.ts';
import type { Violation } from './properties.ts';

/** What a node listed at the end of a run. */
export type LastRead = Extract<NodeEvent, { event: 'read' }>;

/** Lists the surviving nodes that owe a reply for too long, beginning with the first that fell silent. Time during faults does not count. */
export function checkReads(
  reads: readonly LastRead[],
  { survivors, lastChange }: NodeFates,
  nameOf: (node: number) => string,
): Violation[] {
  const violations = reads.flatMap(({ node, time: end, unansweredSince: time = end }) => {
    const waited = end - Math.max(time, lastChange);
    if (waited < REPLY_TIMEOUT_MS || !survivors.includes(node)) return [];
    const since = time < 0 ? 'the warm-up' : durationText(Math.round(1000 * time));
    const text = `node ${nameOf(node)} stopped answering read, with no reply since ${since}`;
    return { kind: 'unanswered' as const, text, node, time };
  });
  return violations.sort((a, b) => a.time - b.time);
}
