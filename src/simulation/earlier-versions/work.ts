/** Reconstructs the defaults that earlier versions of Gossip gave the rows of a command, so that it can be resumed. */
import { GossipError } from '../../base/errors/index.ts';
import { amountText, microseconds } from '../../base/schema/units.ts';
import { changeFaults, listFaults } from '../../model/faults/fault-list.ts';
import type { FaultSpec } from '../../model/faults/fault-spec.ts';
import { withDefaultStagger } from '../../model/faults/rollout.ts';
import {
  isMembership,
  isTimedProtocol,
  type TimedDefaults,
} from '../../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { withRolloutSizes } from '../plan/model/fault-times.ts';
import { resolveReadInterval } from '../plan/model/read-interval.ts';
import { withTime } from '../plan/model/time-settings.ts';
import { inferTimedKind } from '../plan/model/timed-kind.ts';
import {
  maxDefaults,
  resolveItemCount,
  resolveProtocolDefaults,
  resolveWorkload,
} from '../plan/model/workload.ts';
import type { PlannedGraph, SimulationPlan } from '../plan/plan.ts';
import type { PlannedSimulation } from '../plan/plan-resources.ts';
import { currentRules } from '../plan/rules.ts';
import { simulationId } from '../plan/simulation-id.ts';
import { findOwnWork, type OwnWork, type SharedWork, shareWork } from '../requests/shared-work.ts';
import { simulationFolder } from '../storage/layout.ts';
import { withoutEndState } from './plan.ts';

type Row = Pick<PlannedSimulation, 'plan'> & Partial<PlannedSimulation>;

/** Earlier versions ignored a fault if more items than this would have come before it. */
const MAX_ITEMS_BEFORE_FAULT = 2000;

/** The rows of a command with the defaults of earlier versions, from the latest version to the first. */
export type FormerWork<T> = Record<'retimed' | 'exact' | 'shared' | 'unshared', readonly T[]>;

/** Returns the rows with each former set of defaults. Their rules are still the current ones. */
export function listFormerWork<T extends Row>(rows: readonly T[]): FormerWork<T> {
  const faults = rows.flatMap(({ simulation }) => listFaults(simulation?.spec.faults));
  const staggers = faults.flatMap(({ kind, fault }) =>
    kind === 'rollingRestart' ? microseconds(fault.stagger ?? '0s') : [],
  );
  const hasOtherTimes = staggers.length > 0 || faults.some(({ kind }) => kind === 'leave');
  const retimed = hasOtherTimes ? retime(rows, 'staggered') : rows;
  const mayBeExact = staggers.length > 0 && staggers.every((stagger) => stagger === 0);
  const exact = mayBeExact ? retime(rows, 'exact') : retimed;
  return {
    retimed,
    exact,
    shared: withFormerSharedWork(exact),
    unshared: withoutSharedWork(exact),
  };
}

/**
 * Returns faults from which today's planning derives the default items and duration of versions before revision 10.
 * Those allowed neither for a delay of a rollout's first batch nor for the grace period of a leave.
 */
function withFormerTimes(faults: FaultSpec | undefined): FaultSpec | undefined {
  return changeFaults(faults, ({ kind }) => {
    if (kind === 'rollingRestart') return { hasExactStart: true };
    return kind === 'leave' ? { grace: undefined } : undefined;
  });
}

/**
 * Returns the rows with the items and durations that follow from `withFormerTimes`.
 *
 * @param rollouts `exact` for the versions whose rolling restarts had no `stagger` at all
 */
function retime<T extends Row>(rows: readonly T[], rollouts: 'staggered' | 'exact'): T[] {
  const isExact = rollouts === 'exact';
  const findWork = (row: T) => {
    const given = readGiven(row);
    const faults = withFormerTimes(isExact ? given.faults : withDefaultStagger(given.faults));
    return findOwnWork({ ...given, faults }, row.plan.protocol);
  };
  return mapSweeps(rows, findWork, (row, _, shared) => {
    const plan = isExact ? withoutStagger(row.plan) : row.plan;
    const given = { ...readGiven(row), ...shared };
    const sized = { ...given, faults: sizeFormerFaults(plan) };
    const { items, duration } = withTime(sized, plan.protocol, plan.algorithm);
    const readInterval = resolveReadInterval({ ...given, items }, plan.protocol, false);
    return {
      ...row,
      shared,
      simulation: { ...row.simulation, spec: given },
      plan: withoutEndState(withSpec(plan, { ...plan.spec, items, duration, readInterval })),
    };
  });
}

function withoutStagger(plan: SimulationPlan): SimulationPlan {
  const faults = changeFaults(plan.spec.faults, () => ({ stagger: undefined }));
  return { ...plan, spec: { ...plan.spec, faults }, graphs: plan.graphs.map(withExactRollouts) };
}

function withExactRollouts(graph: PlannedGraph): PlannedGraph {
  if (graph.faults === null) return graph;
  const outages = graph.faults.outages.map(({ rollout, ...outage }) => ({
    ...outage,
    ...(rollout && { rollout: { batch: rollout.batch, interval: rollout.interval } }),
  }));
  return { ...graph, faults: { ...graph.faults, outages } };
}

/** Returns the rows as versions planned them that shared the item size even without items. Unchanged rows keep their identity. */
function withFormerSharedWork<T extends Row>(rows: readonly T[]): T[] {
  const findWork = (row: T) => {
    const work = findOwnWork(readGiven(row), row.plan.protocol);
    if (!work || work.isExchange) return work;
    const former = { ...work.spec, faults: withFormerTimes(work.spec.faults) };
    return { ...work, items: resolveItemCount(former, defaultsOf(row), MAX_ITEMS_BEFORE_FAULT) };
  };
  return mapSweeps(rows, findWork, (row, { spec }, shared, maxSize) =>
    replan(row, { ...spec, ...shared, itemSize: spec.itemSize ?? maxSize }, defaultsOf(row)),
  );
}

/** Changes each timed row. `change` gets the work that the row shares with its sweep, and the largest default item size there. */
function mapSweeps<T extends Row>(
  rows: readonly T[],
  findWork: (row: T) => OwnWork | null,
  change: (row: T, work: OwnWork, shared: SharedWork, maxSize: string) => T,
): T[] {
  const works = rows.map((row) => row.simulation && findWork(row));
  const former = [...rows];
  const withWork = works.flatMap((work, index) => (work ? { ...work, index } : []));
  const sweeps = Map.groupBy(withWork, ({ index }) => rows[index].simulation!.place);
  for (const sweep of sweeps.values()) {
    const share = shareWork(sweep);
    const maxSize = amountText(Math.max(...sweep.map(({ itemBytes }) => itemBytes)), 'size');
    for (const work of sweep)
      former[work.index] = change(rows[work.index], work, share(work), maxSize);
  }
  return former;
}

/** Like `withFormerSharedWork`, for the versions before those, in which each row derived its own number of items. */
function withoutSharedWork<T extends Row>(rows: readonly T[]): T[] {
  // Those versions shared only the protocols' defaults, and only in a list that had a membership protocol.
  const isList =
    new Set(rows.map(({ plan }) => plan.protocol.name)).size > 1 &&
    rows.some(({ plan }) => isMembership(plan.protocol.protocol));
  const { items, itemBytes } = maxDefaults(isList ? rows.map(defaultsOf) : []);
  return rows.map((row) =>
    row.simulation
      ? replan(row, readGiven(row), { ...defaultsOf(row), ...(isList && { items, itemBytes }) })
      : row,
  );
}

function defaultsOf({ plan: { protocol, spec } }: Row): TimedDefaults {
  return isTimedProtocol(protocol.protocol) ? resolveProtocolDefaults(protocol, spec) : {};
}

/** Returns the spec of a row without the settings that it got to match the other rows. */
function readGiven({ simulation, shared = {} }: Row): SimulationSpec {
  const given = { ...simulation!.spec };
  for (const field of Object.keys(shared)) delete given[field as keyof typeof shared];
  return given;
}

function sizeFormerFaults({ spec, graphs }: SimulationPlan): FaultSpec | undefined {
  const nodeCounts = graphs.map(({ source }) => source.graph.nodeCount);
  return withRolloutSizes(withFormerTimes(spec.faults), nodeCounts);
}

function withSpec(plan: SimulationPlan, spec: SimulationSpec): SimulationPlan {
  const timedKind = inferTimedKind(spec, plan.protocol);
  const rules = currentRules({ ...plan, spec, timedKind });
  const id = simulationId(spec, plan.executions, { ...plan, rules }, plan.graphs);
  return { ...plan, spec, timedKind, rules, id, folder: simulationFolder(plan.name, id) };
}

function replan<T extends Row>(row: T, given: SimulationSpec, defaults: TimedDefaults): T {
  const { plan, simulation } = row;
  if (!plan.timedKind?.isBroadcast) return row;
  const sized = { ...given, faults: sizeFormerFaults(plan) };
  const items = resolveItemCount(sized, defaults, MAX_ITEMS_BEFORE_FAULT);
  try {
    const spec = {
      ...plan.spec,
      ...resolveWorkload({ ...sized, items }, plan.protocol, defaults),
      readInterval: resolveReadInterval({ ...given, items }, plan.protocol, false),
    };
    if (items === plan.spec.items && spec.itemSize === plan.spec.itemSize) return row;
    return {
      ...row,
      simulation: { ...simulation, spec: given },
      plan: withSpec(plan, spec),
    };
  } catch (error) {
    // Those versions refused this row, so they cannot have started the command.
    if (error instanceof GossipError) return row;
    throw error;
  }
}
