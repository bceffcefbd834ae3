/** Reconstructs the sweeps of earlier versions of Gossip, in which each row derived its own number of items. */
import { GossipError } from '../../../base/errors/index.ts';
import { isMembership, isTimedProtocol } from '../../../model/protocols/timed-protocol.ts';
import { simulationFolder } from '../../storage/layout.ts';
import type { PlannedSimulation } from '../plan-resources.ts';
import { currentRules } from '../rules.ts';
import { simulationId } from '../simulation-id.ts';
import { inferTimedKind } from './time-settings.ts';
import { maxDefaults, resolveProtocolDefaults, resolveWorkload } from './workload.ts';

type Row = Pick<PlannedSimulation, 'plan'> & Partial<PlannedSimulation>;

/** Returns the rows of a command with the work that earlier versions gave them. Unchanged rows keep their identity. */
export function withoutSharedWork<T extends Row>(rows: readonly T[]): T[] {
  const plans = rows.map(({ plan }) => plan);
  const defaultsOf = ({ protocol, spec }: Row['plan']) =>
    isTimedProtocol(protocol.protocol) ? resolveProtocolDefaults(protocol, spec) : {};
  // Those versions shared only the protocols' defaults, and only in a list that had a membership protocol.
  const isList =
    new Set(plans.map(({ protocol }) => protocol.name)).size > 1 &&
    plans.some(({ protocol }) => isMembership(protocol.protocol));
  const { items, itemBytes } = maxDefaults(isList ? plans.map(defaultsOf) : []);
  return rows.map((row) => {
    const { plan, simulation, shared = {} } = row;
    if (!simulation || !plan.timedKind?.isBroadcast || Object.keys(shared).length === 0) return row;
    const given = { ...simulation.spec };
    for (const field of Object.keys(shared)) delete given[field as keyof typeof shared];
    try {
      const defaults = { ...defaultsOf(plan), ...(isList && { items, itemBytes }) };
      const spec = { ...plan.spec, ...resolveWorkload(given, plan.protocol, defaults) };
      const timedKind = inferTimedKind(spec, plan.protocol);
      const rules = currentRules({ spec, timedKind });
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
  });
}
