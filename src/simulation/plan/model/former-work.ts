/** Reconstructs the default items that earlier versions of Gossip gave the rows of a command, so that it can be resumed. */
import { GossipError } from '../../../base/errors/index.ts';
import { amountText } from '../../../base/schema/units.ts';
import {
  isMembership,
  isTimedProtocol,
  type TimedDefaults,
} from '../../../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import { findOwnWork, shareWork } from '../../requests/shared-work.ts';
import { simulationFolder } from '../../storage/layout.ts';
import type { PlannedSimulation } from '../plan-resources.ts';
import { currentRules } from '../rules.ts';
import { simulationId } from '../simulation-id.ts';
import { withRolloutSizes } from './fault-times.ts';
import { resolveReadInterval } from './read-interval.ts';
import { inferTimedKind } from './time-settings.ts';
import {
  maxDefaults,
  resolveItemCount,
  resolveProtocolDefaults,
  resolveWorkload,
} from './workload.ts';

type Row = Pick<PlannedSimulation, 'plan'> & Partial<PlannedSimulation>;

/** Earlier versions ignored a fault if more items than this would have come before it. */
const MAX_ITEMS_BEFORE_FAULT = 2000;

/** Returns the rows as versions planned them that shared the item size even without items. Unchanged rows keep their identity. */
export function withFormerSharedWork<T extends Row>(rows: readonly T[]): T[] {
  const works = rows.map((row) => {
    const work = row.simulation && findOwnWork(readGiven(row), row.plan.protocol);
    if (!work || work.isExchange) return work;
    return { ...work, items: resolveItemCount(work.spec, defaultsOf(row), MAX_ITEMS_BEFORE_FAULT) };
  });
  const former = [...rows];
  const withWork = works.flatMap((work, index) => (work ? { ...work, index } : []));
  const sweeps = Map.groupBy(withWork, ({ index }) => rows[index].simulation!.place);
  for (const sweep of sweeps.values()) {
    const share = shareWork(sweep);
    const maxSize = amountText(Math.max(...sweep.map(({ itemBytes }) => itemBytes)), 'size');
    for (const work of sweep) {
      const row = rows[work.index];
      const spec = { ...work.spec, ...share(work), itemSize: work.spec.itemSize ?? maxSize };
      former[work.index] = replan(row, spec, defaultsOf(row));
    }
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

function replan<T extends Row>(row: T, given: SimulationSpec, defaults: TimedDefaults): T {
  const { plan, simulation } = row;
  if (!plan.timedKind?.isBroadcast) return row;
  const nodeCount = Math.max(...plan.graphs.map(({ source }) => source.graph.nodeCount));
  const sized = { ...given, faults: withRolloutSizes(plan.spec.faults, nodeCount) };
  const items = resolveItemCount(sized, defaults, MAX_ITEMS_BEFORE_FAULT);
  try {
    const spec = {
      ...plan.spec,
      ...resolveWorkload({ ...sized, items }, plan.protocol, defaults),
      readInterval: resolveReadInterval({ ...given, items }, plan.protocol, false),
    };
    if (items === plan.spec.items && spec.itemSize === plan.spec.itemSize) return row;
    const timedKind = inferTimedKind(spec, plan.protocol);
    const rules = currentRules({ ...plan, spec, timedKind });
    const id = simulationId(spec, plan.executions, { ...plan, rules }, plan.graphs);
    return {
      ...row,
      simulation: { ...simulation, spec: given },
      plan: { ...plan, spec, timedKind, rules, id, folder: simulationFolder(plan.name, id) },
    };
  } catch (error) {
    // Those versions refused this row, so they cannot have started the command.
    if (error instanceof GossipError) return row;
    throw error;
  }
}
