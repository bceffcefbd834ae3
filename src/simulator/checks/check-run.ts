/** Simulates a timed run, and checks its final state. */
import { GossipError, render, spellOption, withPlace } from '../../base/errors/index.ts';
import type { TimedMeasurements, TimedRun } from '../engine/events/measurements.ts';
import { findBadEnd } from '../evidence/bad-ends.ts';
import type { Ending } from '../evidence/ending.ts';
import { findMissingEvidence } from '../evidence/evidence.ts';
import { OUTAGES, readFaults } from '../evidence/faults.ts';
import type { Observation, ObservedRun } from '../evidence/observation.ts';
import { readWorkload, type Scenario } from '../evidence/timeline.ts';
import type { Objection } from '../evidence/verdict.ts';
import type { HostConfiguration } from '../model/index.ts';
import { isStuck } from '../model/protocols/node-failure.ts';
import { hasFullViews, resolveVariant } from '../model/protocols/timed-protocol.ts';
import { settingValues } from '../model/setting-values.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { executeTimedRun, type TimedListeners } from '../run/executors/execute-run.ts';
import { HANDLER_LIMIT_MS } from '../run/executors/watchdog.ts';
import { findFates, type NodeFates } from './fates.ts';
import { createItemCheck } from './items.ts';
import type { Property, Violation } from './properties.ts';
import { checkReads, type LastRead } from './reads.ts';
import { checkFullViews, checkPartialViews } from './views.ts';

/** One run of a broadcast or membership protocol, and the property that it should have. */
export interface CheckedRun {
  readonly host: HostConfiguration;
  /** Counted from 1. */
  readonly repetition: number;
  readonly property: Property;
  readonly scenario: Scenario;
  /** Returns the name of a node, for messages. */
  nameOf(node: number): string;
}

/** The most violations that a run reports. A split network of 10,000 nodes would have millions. */
export const MAX_VIOLATIONS = 1000;

/** The result of checking a run. */
export interface RunCheck {
  /** Up to `MAX_VIOLATIONS`. An error of the protocol is a violation too. */
  readonly violations: readonly Violation[];
  /** What the run has tested. */
  readonly observed: ObservedRun;
  /** Whether the violation is a handler that did not return, or a program that did not wait. */
  readonly isStuck?: boolean;
  /** See `TimedMeasurements`. */
  readonly warnings?: readonly string[];
}

/** Returns what the runs of a plan on a graph have in common. */
export function toScenario({ spec, timedKind, rules }: SimulationPlan, nodes: number): Scenario {
  const settings = { ...settingValues(spec), rules };
  return { settings, faultSpec: spec.faults ?? {}, timedKind, conditions: { nodes } };
}

/** Returns what checked runs of one execution have tested. */
export function observeChecks(
  { scenario, property }: CheckedRun,
  checks: readonly RunCheck[],
): Observation {
  return {
    ...scenario,
    runs: checks.map(({ observed }) => observed),
    isAboutEnd: true,
    isAfterFaults: property === 'recovery',
  };
}

/** Returns why checked runs without a violation are still no pass, or null if they are one. */
export function findCheckObjection(observation: Observation): Objection | null {
  return findMissingEvidence(observation) ?? findBadEnd(observation);
}

/** How to follow and to limit a checked run. */
export type CheckOptions = Pick<TimedListeners, 'signal' | 'onEvent' | 'limitShare'>;

/**
 * Simulates and checks a run.
 *
 * @throws the signal's reason if it aborts
 */
export async function checkRun(
  { host, repetition, property, scenario, nameOf }: CheckedRun,
  { signal, onEvent, limitShare }: CheckOptions = {},
): Promise<RunCheck> {
  const {
    timedProtocol: protocol,
    graph: { nodeCount },
  } = host;
  const fates = findFates(host, repetition);
  const { workload, duration, hasFinalReads } = host.time!;
  const supersedes =
    workload.kind === 'broadcast' && resolveVariant(protocol!, workload.parameters).supersedes;
  const items = createItemCheck(fates, supersedes, nameOf);
  const faults = { end: duration / 1000, stops: assignStops(scenario, fates) };
  const reads: LastRead[] = [];
  let run: TimedRun;
  let measured: TimedMeasurements;
  let failure: Pick<Violation, 'node'> = {};
  try {
    measured = await executeTimedRun(host, repetition, {
      signal,
      handlerLimit: HANDLER_LIMIT_MS,
      limitShare,
      onEvent(event) {
        if (event.event === 'fail') failure = { node: event.node };
        if (event.event === 'read') reads.push(event);
        items.add(event);
        onEvent?.(event);
      },
      onEnd(ended) {
        run = ended;
      },
    });
  } catch (error) {
    if (!(error instanceof GossipError) || signal?.aborted) throw error;
    return {
      violations: [{ kind: 'error', text: render(withPlace(error), spellOption), ...failure }],
      observed: { ...faults, ending: toEnding({}), deliveries: 0 },
      isStuck: isStuck(error),
    };
  }
  const { warnings } = measured;
  const ended = { ...faults, ending: toEnding(measured) };
  const unanswered = checkReads(reads, fates, nameOf);
  const lacksReply =
    hasFinalReads && reads.some(({ unansweredSince }) => unansweredSince !== undefined);
  if (lacksReply)
    return { violations: unanswered, observed: { ...ended, deliveries: 0, lacksReply }, warnings };
  // What is wrong inside a fault may be right once the fault is over.
  const listViolations = (ofState: Iterable<Violation>) =>
    take(unanswered, items.listUnpublished(), ended.ending.isInFault ? [] : ofState);
  if (property === 'views') {
    const check = hasFullViews(protocol) ? checkFullViews : checkPartialViews;
    const { length } = fates.survivors;
    return {
      violations: listViolations(check(run!, nodeCount, nameOf)),
      observed: { ...ended, views: length > 1 ? length : 0 },
      warnings,
    };
  }
  const since = property === 'recovery' ? findRecoveryStart(scenario, fates) : 0;
  const { lost, spreadsUntil, ...counts } = items.judge(since, run!.keepsItems);
  return {
    violations: listViolations(lost),
    // `recovery` is about what faults leave behind, so no item has to meet them.
    observed: { ...ended, ...counts, ...(property === 'delivery' && { spreadsUntil }) },
    warnings,
  };
}

/** Returns what a stored row has as `ended_in_fault` and `ended_split`. */
function toEnding({ isInFault, membership }: Partial<TimedMeasurements>): Ending {
  return { isInFault: isInFault === true, isSplit: membership?.isSplit === true, isWrong: false };
}

/** A configuration lists its outages in the order of the faults that cause them. */
function assignStops(scenario: Scenario, { stops }: NodeFates): ObservedRun['stops'] {
  let outage = 0;
  return readFaults(scenario).map(({ kind }) =>
    OUTAGES.includes(kind) ? stops[outage++] : undefined,
  );
}

function take(...lists: Iterable<Violation>[]): Violation[] {
  const taken: Violation[] = [];
  for (const list of lists) {
    for (const violation of list) {
      taken.push(violation);
      if (taken.length === MAX_VIOLATIONS) return taken;
    }
  }
  return taken;
}

/**
 * Returns the time from which items must arrive, in milliseconds: halfway between the last change of a fault and the last
 * item. The first half lets the protocol recover.
 */
function findRecoveryStart(scenario: Scenario, { lastChange }: NodeFates): number {
  return lastChange === 0 ? 0 : (lastChange + readWorkload(scenario).lastItem) / 2;
}
