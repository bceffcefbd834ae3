/** Validates what a search is asked to test, and fills in its defaults. */
import { inputError, joinErrors, msg, setting } from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { labelOf } from '../../graph/index.ts';
import { type CheckedRun, toScenario } from '../checks/check-run.ts';
import { requireCheckable } from '../checks/checkable.ts';
import { findFates } from '../checks/fates.ts';
import type { Property } from '../checks/properties.ts';
import { listFaults } from '../model/faults/fault-list.ts';
import type { FaultSpec } from '../model/faults/fault-spec.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { isPolled } from '../model/protocols/polled-protocol.ts';
import type { Protocols } from '../model/protocols/protocols.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { TIMED_PROTOCOLS } from '../model/protocols/timed-protocols.ts';
import { createCodeFromPlan, loadSetup } from '../model/setup.ts';
import {
  type FaultTime,
  faultTimes,
  parseTime,
  withRolloutSizes,
} from '../plan/model/fault-times.ts';
import { resolveProtocolDefaults } from '../plan/model/workload.ts';
import { plannedSetup, type SimulationPlan } from '../plan/plan.ts';
import { type PlanInput, planResources } from '../plan/plan-resources.ts';
import { parseRequest } from '../requests/parse-request.ts';
import { plainSimulation } from '../requests/simulation.ts';
import { FAULT_KINDS, type FuzzedFault } from './case.ts';

/** What a user asks the search to test. It is plain data, so that threads can share it. */
export interface FuzzRequest extends Pick<PlanInput, 'tables'> {
  /** The settings that stay fixed, among them the protocol. Their `faults` happen in every case. */
  readonly settings: Settings;
  readonly check?: Property;
  /** The kinds of faults to draw. Default: all. */
  readonly faults?: readonly FuzzedFault[];
  /** The least time between the end of the faults and the check, in milliseconds. */
  readonly quiet?: number;
}

/** A validated request. Times are in milliseconds. */
export interface Target {
  /** The fixed settings other than faults. */
  readonly given: Settings;
  readonly fixedFaults: {
    readonly entries: readonly Settings[];
    readonly loss?: number;
    /** By when they have ended in every case. */
    readonly end: number;
    /** The latest time that they name, which does not depend on the case. */
    readonly lastNamed: number;
    /** Whether one of them repeats for as long as a run lasts. */
    readonly isEndless: boolean;
  };
  readonly property: Property;
  readonly kinds: readonly FuzzedFault[];
  readonly quiet: number;
  readonly isQuietGiven: boolean;
  readonly hasViews: boolean;
  /** Whether the protocol is a program that gets reads, and the user has not said how often. */
  readonly choosesReads: boolean;
  /** Plans the run of a request. Throws GossipError `input` if it is invalid. */
  plan(settings: Settings): Promise<CheckedRun>;
}

/** The quiet period of a broadcast protocol. It outlasts the longest default stream timeout. */
const DEFAULT_QUIET_MS = 30_000;
/** The settings are validated on a network this large, unless they give its size. */
export const MAX_NODES = 16;

/**
 * Returns the target of a search.
 *
 * @throws GossipError `input` if the settings are invalid, or do not suit the property
 */
export async function resolveTarget(
  { settings, check, faults: kinds = FAULT_KINDS, quiet, tables }: FuzzRequest,
  available: PlanInput['strategies'],
): Promise<Target> {
  const strategies = { ...available, protocols: loadOnce(available.protocols) };

  async function planOne(request: Settings): Promise<SimulationPlan> {
    const { planned, problems } = await planResources({
      resources: { graphs: [], simulations: [plainSimulation('fuzz', '')] },
      request: parseRequest(request),
      strategies,
      tables,
    });
    if (problems.length > 0) throw joinErrors(problems.map(({ error }) => error));
    if (planned.length === 1 && planned[0].plan.executions.length === 1) return planned[0].plan;
    throw inputError(
      'a search tests one value of each setting: remove the lists, and search once for each value',
    );
  }

  if (settings.protocol === undefined)
    throw inputError(
      msg`${setting('protocol')} is missing: name the broadcast or membership protocol to test`,
    );
  // The default interval must not decide whether the items fit into the duration, because each case draws its own.
  const isTight = Number(settings.items) > 1 && settings.duration !== undefined;
  const itemInterval = settings.itemInterval ?? (isTight ? '1ms' : undefined);
  const sample = await planOne({ nodes: MAX_NODES, ...settings, itemInterval });
  const property = check ?? chooseProperty(sample.protocol);
  // Unless the user has given their number, each case has the items that its property needs.
  requireCheckable(
    { ...sample, spec: { ...sample.spec, items: Number(settings.items ?? 1) } },
    property,
  );
  const { host, repetition } = await toRun(sample, property);
  const { faults: _, ...given } = settings;
  const [fixed = {}] = (parseRequest(settings).lists.faults ?? []) as FaultSpec[];
  const { afterFaults = 0 } = resolveProtocolDefaults(sample.protocol, sample.spec);
  return {
    given,
    fixedFaults: {
      entries: listFaults(fixed).map(({ kind, fault }) => ({ [kind]: fault })),
      loss: fixed.loss,
      ...timeFixedFaults(sample, given, findFates(host, repetition).lastChange),
    },
    property,
    kinds: FAULT_KINDS.filter((kind) => kinds.includes(kind)),
    quiet: quiet ?? Math.max(DEFAULT_QUIET_MS, afterFaults),
    isQuietGiven: quiet !== undefined,
    hasViews: isMembership(host.timedProtocol),
    choosesReads: isPolled(host.timedProtocol!) && given.readInterval === undefined,
    plan: async (request) => toRun(await planOne(request), property),
  };
}

/**
 * Returns the times of the fixed faults. The last change in the sample is not enough: its run may end before a fault, and
 * the end of a rolling restart depends on the seed and on the number of nodes.
 */
function timeFixedFaults({ spec }: SimulationPlan, given: Settings, lastChange: number) {
  const sizes = given.nodes === undefined ? [...Array(MAX_NODES + 1).keys()] : [spec.nodes!];
  const times = faultTimes({ faults: withRolloutSizes(spec.faults, sizes) });
  const findLatest = (...roles: FaultTime['role'][]) =>
    Math.max(0, ...times.map(({ role, value }) => (roles.includes(role) ? parseTime(value) : 0))) /
    1000;
  const limit = given.duration === undefined ? Infinity : parseTime(spec.duration!) / 1000;
  return {
    end: Math.ceil(Math.max(lastChange, Math.min(limit, findLatest('start', 'end', 'last')))),
    lastNamed: findLatest('start', 'end'),
    isEndless: listFaults(spec.faults).some(
      ({ kind, fault }) => kind === 'churn' || ('every' in fault && !('until' in fault)),
    ),
  };
}

/** Planning a case loads its protocol several times, and compiling a module takes longer than most runs. */
function loadOnce(protocols: Protocols): Protocols {
  const loaded = new Map<string, Promise<LoadedProtocol>>();
  return {
    ...protocols,
    load(name) {
      if (!loaded.has(name)) loaded.set(name, protocols.load(name));
      return loaded.get(name)!;
    },
  };
}

/** The built-in broadcasts promise only their best effort, so they may lose items during a fault. */
function chooseProperty({ name, protocol, sha256 }: LoadedProtocol): Property {
  const [upper, lower] = name.split('+');
  if (lower === undefined && isMembership(protocol)) return 'views';
  const isCustom =
    sha256 !== null && (lower === undefined || !Object.hasOwn(TIMED_PROTOCOLS, upper));
  return isCustom ? 'delivery' : 'recovery';
}

async function toRun(plan: SimulationPlan, property: Property): Promise<CheckedRun> {
  const [planned] = plan.graphs;
  const host = await loadSetup(plannedSetup(plan, planned), createCodeFromPlan(plan));
  return {
    host,
    repetition: 1,
    property,
    scenario: toScenario(plan, host.graph.nodeCount),
    nameOf: (node) => labelOf(planned.source.graph, node),
  };
}
