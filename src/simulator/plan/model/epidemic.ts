/** What the protocols sir, si and cascade imply, and which settings contradict them. */
import { msg, setting } from '../../../base/errors/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { type Epidemic, isEpidemic } from '../../model/protocols/epidemics.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import { SETTINGS, type SettingName, type SimulationSpec } from '../../model/settings.ts';
import { graphError } from '../../networks/graph-error.ts';
import type { SimulationSource } from '../../requests/simulation.ts';
import { specError } from './workload.ts';

/** The values that an epidemic allows for a setting, and the reason, as a phrase that follows the protocol's name. */
type Constraint = readonly [values: readonly unknown[], reason: string];

const IN_ROUNDS = 'runs in synchronous rounds';
const AT_SOURCES = 'spreads a rumor from its sources';
const EACH_NEIGHBOR = 'contacts each neighbor with probability beta';

function listConstraints({
  gamma,
  aggregates,
}: Epidemic): Partial<Record<SettingName, Constraint>> {
  return {
    schedule: [['synchronous'], IN_ROUNDS],
    clock: [[], IN_ROUNDS],
    runningFor: [[], IN_ROUNDS],
    live: [[false], IN_ROUNDS],
    latency: [[], IN_ROUNDS],
    regions: [[], IN_ROUNDS],
    period: [[], IN_ROUNDS],
    start: [['source'], AT_SOURCES],
    randomInitialization: [[], AT_SOURCES],
    aggregate: [aggregates, AT_SOURCES],
    algorithm: [['default'], EACH_NEIGHBOR],
    fanOut: [[1], EACH_NEIGHBOR],
    interest: [[], 'lets gamma decide when a node stops'],
    ...(gamma !== null && { gamma: [[gamma], `is sir with gamma ${gamma}`] }),
  };
}

/** The settings that only epidemics have. */
export const EPIDEMIC_SETTINGS = ['beta', 'gamma'] as const;

/** Returns why an epidemic cannot have this value of a setting; undefined if it can. */
export function findContradiction(
  epidemic: Epidemic,
  field: string,
  value: unknown,
): string | undefined {
  const [values, reason] = listConstraints(epidemic)[field as SettingName] ?? [];
  return value === undefined || values?.includes(value) ? undefined : reason;
}

/**
 * Fills in the settings that an epidemic implies. A Simulation with another protocol is returned unchanged.
 *
 * @throws GossipError `input` if `beta` or `gamma` is missing or misplaced, or if a setting or a graph's arcs contradict the model
 */
export function withEpidemic(
  simulation: SimulationSource,
  loaded: LoadedProtocol,
  graphs: readonly GraphSource[] = [],
): SimulationSource {
  const { spec: given, hasGivenSchedule } = simulation;
  const { name, protocol } = loaded;
  if (!isEpidemic(protocol)) {
    rejectEpidemicSettings(given, loaded);
    return simulation;
  }
  const isDefault =
    !hasGivenSchedule && given.schedule === SETTINGS.schedule.schema.parse(undefined);
  const spec: SimulationSpec = {
    ...given,
    schedule: isDefault ? 'synchronous' : given.schedule,
    start: given.start ?? 'source',
    gamma: given.gamma ?? protocol.gamma ?? undefined,
  };
  for (const [field, value] of Object.entries(spec)) {
    const reason = findContradiction(protocol, field, value);
    if (reason !== undefined)
      throw specError(
        field,
        msg`${setting({ protocol: name })} ${reason}: remove ${setting(field)}`,
      );
  }
  for (const field of EPIDEMIC_SETTINGS) {
    if (spec[field] !== undefined) continue;
    const event = field === 'beta' ? 'passes the rumor to a given neighbor' : 'stops';
    throw specError(
      field,
      msg`${setting({ protocol: name })} needs the probability that an active node ${event} in a round: add it, as in ${setting({ [field]: 0.2 })}`,
    );
  }
  const directed = graphs.find(({ hasOneWayArcs }) => hasOneWayArcs);
  if (directed !== undefined && !simulation.isStored)
    throw graphError(
      directed.file,
      msg`the graph has one-way arcs, but ${setting({ protocol: name })} spreads both ways along an edge. To let it spread along every arc in both directions, read the graph with ${setting({ direction: 'any' })}. To drop the one-way arcs, read it with ${setting({ direction: 'mutual' })}`,
      { field: 'spec.protocol' },
    );
  return { ...simulation, spec };
}

function rejectEpidemicSettings(spec: SimulationSpec, { name, sha256 }: LoadedProtocol): void {
  const field = EPIDEMIC_SETTINGS.find((candidate) => spec[candidate] !== undefined);
  if (field === undefined) return;
  const fix =
    sha256 === null
      ? msg`: set ${setting({ protocol: 'sir' })}, or remove it`
      : msg`, but ${name} is a custom protocol: remove it, or use ${setting('parameters')} for a parameter of that name`;
  throw specError(
    field,
    msg`${setting(field)} applies only to the built-in protocols sir, si and cascade${fix}`,
  );
}
