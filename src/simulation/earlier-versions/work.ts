/** Reconstructs the defaults that earlier versions of Gossip gave the rows of a command, so that it can be resumed. */
import { GossipError } from '../../base/errors/index.ts';
import { amountText, microseconds } from '../../base/schema/units.ts';
import { changeFaults, listFaults } from '../../model/faults/fault-list.ts';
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

type Row = Pick<PlannedSimulation, 'plan'> & Partial<PlannedSimulation>;

/** Earlier versions ignored a fault if more items than this would have come before it. */
const MAX_ITEMS_BEFORE_FAULT = 2000;

/**
 * Returns the rows as versions planned them whose rolling restarts had no `stagger`, and so needed less time and fewer
 * items. Returns `rows` itself if they have no rolling restart, or ask for a stagger.
 */
export function withoutStagger<T extends Row>(rows: readonly T[]): readonly T[] {
  const staggers = rows
    .flatMap(({ simulation }) => listFaults(simulation?.spec.faults))
    .flatMap(({ kind, fault }) =>
      kind === 'rollingRestart' ? microseconds(fault.stagger ?? '0s') : [],
    );
  if (staggers.length === 0 || staggers.some((stagger) => stagger > 0)) return rows;
  const findWork = (row: T) => findOwnWork(readGiven(row), row.plan.protocol);
  return mapSweeps(rows, findWork, (row, work, shared) => {
    const { plan } = row;
    const given = { ...work.spec, ...shared };
    const faults = changeFaults(plan.spec.faults, () => ({ stagger: undefined }));
    const sized = { ...given, faults: withRolloutSizes(faults, listNodeCounts(plan)) };
    const { items, duration } = withTime(sized, plan.protocol, plan.algorithm);
    const readInterval = resolveReadInterval({ ...given, items }, plan.protocol, false);
    const exact = { ...plan, graphs: plan.graphs.map(withExactRollouts) };
    return {
      ...row,
      shared,
      simulation: { ...row.simulation, spec: given },
      plan: withSpec(exact, { ...plan.spec, faults, items, duration, readInterval }),
    };
  });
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
export function withFormerSharedWork<T extends Row>(rows: readonly T[]): T[] {
  const findWork = (row: T) => {
    const work = findOwnWork(readGiven(row), row.plan.protocol);
    if (!work || work.isExchange) return work;
    return { ...work, items: resolveItemCount(work.spec, defaultsOf(row), MAX_ITEMS_BEFORE_FAULT) };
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
export function withoutSharedWork<T extends Row>(rows: readonly T[]): T[] {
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

function listNodeCounts({ graphs }: SimulationPlan): number[] {
  return graphs.map(({ source }) => source.graph.nodeCount);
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
  const sized = { ...given, faults: withRolloutSizes(plan.spec.faults, listNodeCounts(plan)) };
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
