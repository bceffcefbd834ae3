/** Simulates a timed run, and checks its final state. */
import {
  GossipError,
  inputError,
  msg,
  render,
  setting,
  spellOption,
  withPlace,
} from '../../base/errors/index.ts';
import { durationText } from '../../base/schema/units.ts';
import type { TimedRun } from '../../engine/events/measurements.ts';
import type { TraceEvent } from '../../engine/events/tracing/trace.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { hasFullViews } from '../../model/protocols/timed-protocol.ts';
import type { Broadcast } from '../../model/time/settings.ts';
import { executeTimedRun } from '../run/executors/execute-run.ts';
import { reliesOnEngineMemory } from './engine-memory.ts';
import { findFates, type NodeFates } from './fates.ts';
import { createItemCheck } from './items.ts';
import type { Property, Violation } from './properties.ts';
import { checkFullViews, checkPartialViews } from './views.ts';

/** One run of a broadcast or membership protocol, and the property that it should have. */
export interface CheckedRun {
  readonly host: HostConfiguration;
  /** Counted from 1. */
  readonly repetition: number;
  readonly property: Property;
  /** Returns the name of a node, for messages. */
  nameOf(node: number): string;
}

/** The most violations that a run reports. A split network of 10,000 nodes would have millions. */
export const MAX_VIOLATIONS = 1000;

/**
 * Returns the violations of a run, up to `MAX_VIOLATIONS`. An error of the protocol is a violation too.
 *
 * @throws GossipError `input` if the run has no item for `recovery`; the signal's reason if it aborts
 */
export async function checkRun(
  { host, repetition, property, nameOf }: CheckedRun,
  { signal, onEvent }: { signal?: AbortSignal; onEvent?(event: TraceEvent): void } = {},
): Promise<Violation[]> {
  const fates = findFates(host, repetition);
  const since = property === 'recovery' ? findRecoveryStart(host, fates) : 0;
  const items = createItemCheck(fates, nameOf);
  let run: TimedRun;
  let failure: Pick<Violation, 'node'> = {};
  try {
    await executeTimedRun(host, repetition, {
      signal,
      onEvent(event) {
        if (event.event === 'fail') failure = { node: event.node };
        items.add(event);
        onEvent?.(event);
      },
      onEnd(ended) {
        run = ended;
      },
    });
  } catch (error) {
    if (!(error instanceof GossipError) || signal?.aborted) throw error;
    return [{ kind: 'error', text: render(withPlace(error), spellOption), ...failure }];
  }
  if (property === 'views') {
    const check = hasFullViews(host.timedProtocol) ? checkFullViews : checkPartialViews;
    return take(items.listUnpublished(), check(run!, host.graph.nodeCount, nameOf));
  }
  const violations = take(items.listUnpublished(), items.listLost(since, false));
  const isDurable =
    violations.some(({ kind }) => kind === 'forgotten') && reliesOnEngineMemory(host, repetition);
  return isDurable ? take(items.listUnpublished(), items.listLost(since, true)) : violations;
}

function take(...lists: Iterable<Violation>[]): Violation[] {
  const taken: Violation[] = [];
  for (const list of lists)
    for (const violation of list) if (taken.push(violation) === MAX_VIOLATIONS) return taken;
  return taken;
}

/**
 * Returns the time from which items must arrive, in milliseconds: halfway between the last change of a fault and the last
 * item. The first half lets the protocol recover.
 */
function findRecoveryStart({ time }: HostConfiguration, { lastChange }: NodeFates): number {
  const { items, interval } = time!.workload as Broadcast;
  const lastItem = ((items - 1) * interval) / 1000;
  if (lastItem >= lastChange) return lastChange === 0 ? 0 : (lastChange + lastItem) / 2;
  throw inputError(
    msg`${setting({ check: 'recovery' })} needs items after the faults, but a fault begins or ends at ${durationText(1000 * lastChange)}, and the last item is published at ${durationText(1000 * lastItem)}: raise ${setting('items')} or ${setting('itemInterval')}`,
  );
}
