/**
 * The revisions of the simulation rules, and what each revision changed.
 *
 * A correction needs no revision if it can be expressed as a setting, such as a new default, because stored specs keep
 * their values. Every other correction gets an entry here.
 *
 * A manifest records the lowest revision that reproduces its results. A revision above 1 is part of the simulation id.
 * A simulation that no correction affects therefore keeps its id, while an affected simulation gets a new folder.
 * Stored simulations are replayed, verified and repeated with the revision in their manifest.
 */

import { isModuleFile } from '../../base/plugins/registry.ts';
import { microseconds } from '../../base/schema/units.ts';
import type { Parameters } from '../../strategies/index.ts';
import { mayCoincideWithReset } from '../model/faults/coinciding.ts';
import { isReturning, listFaults } from '../model/faults/fault-list.ts';
import type { FaultSettings } from '../model/faults/settings.ts';
import type { HostConfiguration } from '../model/index.ts';
import type { LoadedProtocol } from '../model/protocols/index.ts';
import { isProgram } from '../model/protocols/program-context.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { hasWindow } from '../model/time/settings.ts';
import type { TimedKind } from '../record/timed-outcomes.ts';
import { mayStartDown } from './model/sources-up.ts';

/**
 * The fields of a plan or manifest that determine whether a correction affects the simulation. They are available
 * without loading any strategy or protocol code.
 */
interface Simulation {
  readonly spec: SimulationSpec;
  readonly timedKind?: TimedKind;
  /** A manifest has only the file of a protocol, and code that is passed to the library has no file. */
  readonly protocol?: Pick<LoadedProtocol, 'file'> & Partial<LoadedProtocol>;
}

/** A change in the results that a given spec produces. */
export interface Correction {
  readonly revision: number;
  /** What is wrong with the results of earlier revisions, as a clause to insert into a warning. */
  readonly problem: string;
  /** Set if the correction only adds outcomes, so that earlier runs stay comparable with later ones. */
  readonly onlyAdds?: true;
  affects(simulation: Simulation): boolean;
}

/** All corrections. Revision 1 is the original set of rules, so it has no entry. */
export const CORRECTIONS = {
  converged: {
    revision: 2,
    problem: 'its stored runs count as converged even if the value was not delivered',
    affects: ({ spec: { faults = {} }, timedKind }) =>
      timedKind?.isBroadcast === false &&
      !timedKind.isMean &&
      (faults.crash ?? faults.churn ?? faults.pause ?? faults.restart ?? faults.join) !== undefined,
  },
  backlog: {
    revision: 2,
    problem: 'its runs do not record the data that was still queued in the uplinks',
    affects: ({ spec }) => hasUplinks(spec),
  },
  updates: {
    revision: 2,
    problem: 'its runs do not distinguish updates that were superseded from updates that were lost',
    affects: ({ spec }) => spec.protocol === 'swim' && spec.items! > 1,
  },
  tails: {
    revision: 3,
    problem: 'its runs lack the newer outcomes, such as delivery_p99_ms and load_bytes_per_s',
    onlyAdds: true,
    affects: ({ timedKind }) => timedKind !== undefined,
  },
  windows: {
    revision: 4,
    problem:
      'its streams follow an earlier model, in which small messages bypass the congestion window and QUIC behaves like TCP',
    affects: ({ spec }) => hasWindow(spec.streams),
  },
  phases: {
    revision: 5,
    problem: 'its nodes that restart or join begin to gossip too early',
    affects: ({ spec: { protocol = '', faults: { crash, churn, restart, join } = {} } }) =>
      /(^|\+)swim$/.test(protocol) && Boolean(restart || join || churn?.amnesia || crash?.amnesia),
  },
  resets: {
    revision: 6,
    problem:
      'a node whose restart ends together with its pause or its join may run before it has lost its state',
    affects: haveSameEnd,
  },
  scheduledResets: {
    revision: 7,
    problem:
      'a node that starts just as another fault ends or a leave begins may run before it has lost its state',
    affects: (simulation) =>
      simulation.timedKind !== undefined &&
      !haveSameEnd(simulation) &&
      mayCoincideWithReset(simulation.spec.faults, simulation.spec.nodes),
  },
  survivors: {
    revision: 8,
    problem: 'its runs lack the outcome delivered_to_survivors',
    onlyAdds: true,
    affects: ({ spec }) => spec.items! > 0 && listFaults(spec.faults).some(isReturning),
  },
  programs: {
    revision: 9,
    problem:
      'its program may behave differently in Maelstrom, which rewrites each message, and sends a topology to all nodes at once',
    affects: ({ protocol: loaded }) =>
      loaded !== undefined &&
      (isProgram(loaded.protocol) || isModuleFile(loaded.file) || loaded.isExecutable === true),
  },
  firstBatch: {
    revision: 10,
    problem:
      'the first batch of its rolling restart has no random delay, so the timers of those nodes can stay in step with the items',
    affects: ({ spec }) =>
      listFaults(spec.faults).some(
        ({ kind, fault }) => kind === 'rollingRestart' && microseconds(fault.stagger ?? '0s') > 0,
      ),
  },
  tcpPackets: {
    revision: 10,
    problem:
      'its MTU splits packets into fragments, although its preset stands for software that sends them over TCP',
    affects: (simulation) => {
      const { mtu = 'none', faults } = simulation.spec;
      // Fragments make a difference only under loss.
      const hasLoss =
        Boolean(faults?.loss) || listFaults(faults).some(({ kind }) => kind === 'loss');
      return mtu !== 'none' && hasLoss && hasTcpPreset(simulation);
    },
  },
  sources: {
    revision: 11,
    problem: 'the nodes that are down from the start can include its source',
    affects: ({ spec }) => mayStartDown(spec),
  },
} as const satisfies Record<string, Correction>;

/** Whether the preset is one of the protocol's `tcpPresets`. A manifest has no code, so those of swim are repeated here. */
export function hasTcpPreset({ spec, protocol: loaded }: Simulation): boolean {
  if (!loaded?.protocol) return spec.protocol === 'swim' && spec.preset === 'mimir';
  const { tcpPresets = [] } = isMembership(loaded.protocol) ? loaded.protocol : {};
  return tcpPresets.some((preset) => preset === spec.preset);
}

/** Whether two of a single pause, restart and join end together. */
function haveSameEnd({ spec, timedKind }: Simulation): boolean {
  const { pause, restart, join } = spec.faults ?? {};
  const ends = [pause?.until, restart?.until, join?.at].filter((end) => typeof end === 'string');
  return timedKind !== undefined && new Set(ends.map(microseconds)).size < ends.length;
}

/**
 * The parameters that were added to built-in protocols in later versions. Each entry gives the value to assume for
 * executions that were stored before the parameter existed.
 */
export const ADDED_PARAMETERS: Parameters = {
  outboundQueue: 0,
  coordinates: 'false',
  irohRules: 'false',
};

/**
 * Returns a plan's executions without the parameters that did not exist yet when the simulation was stored. A parameter
 * from `ADDED_PARAMETERS` is removed if neither the stored executions nor the spec have it.
 */
export function withStoredParameters(
  { spec, executions }: Simulation & { readonly executions: readonly Parameters[] },
  [stored = {}]: readonly Parameters[],
): Parameters[] {
  const isKept = (name: string) =>
    !(name in ADDED_PARAMETERS) || name in stored || name in spec.parameters;
  return executions.map((execution) =>
    Object.fromEntries(Object.entries(execution).filter(([name]) => isKept(name))),
  );
}

const ALL: readonly Correction[] = Object.values(CORRECTIONS);

/** The latest revision that this version knows. */
export const LATEST_RULES: number = Math.max(...ALL.map(({ revision }) => revision));

/**
 * Checks whether the event engine simulates uplinks for a planned spec. False for live runs, whose traces do not record
 * uplinks.
 */
export function hasUplinks({ upload = 'unlimited', live }: SimulationSpec): boolean {
  return upload !== 'unlimited' && !live;
}

/** Whether streams follow the model before the correction `windows`, under the revision `rules`. */
export function hasFormerWindows(streams: unknown, rules: number): boolean {
  return hasWindow(streams) && rules < CORRECTIONS.windows.revision;
}

/** Whether the new nodes of swim follow the model before the correction `phases`, under the revision `rules`. */
export function hasRandomPhases(spec: SimulationSpec, rules: number): boolean {
  return rules < CORRECTIONS.phases.revision && CORRECTIONS.phases.affects({ spec });
}

/** Whether nodes lose their state as before the correction `resets`, under the revision `rules`. */
export function hasLateResets(simulation: Simulation, rules: number): boolean {
  return rules < CORRECTIONS.resets.revision && CORRECTIONS.resets.affects(simulation);
}

/** Whether the network ignores the spec's MTU because of the correction `tcpPackets`, under the revision `rules`. */
export function ignoresMtu(simulation: Simulation, rules: number): boolean {
  return rules >= CORRECTIONS.tcpPackets.revision && CORRECTIONS.tcpPackets.affects(simulation);
}

/** Returns the planned faults of a graph as they happen under the revision `rules`. */
export function applyFaultRules(faults: FaultSettings, rules: number): FaultSettings {
  if (rules >= CORRECTIONS.firstBatch.revision) return faults;
  const outages = faults.outages.map((outage) => {
    if (!outage.rollout) return outage;
    const { staggersFirst: _, ...rollout } = outage.rollout;
    return { ...outage, rollout };
  });
  return { ...faults, outages };
}

/**
 * Lists the configurations that a stored run may have had, beginning with the planned one. Versions with revision 6
 * corrected the simulations of `scheduledResets` too, but wrote the same manifests as their predecessors.
 */
export function listPossibleConfigurations(
  planned: HostConfiguration,
  simulation: Simulation,
  rules: number,
): HostConfiguration[] {
  const { revision, affects } = CORRECTIONS.scheduledResets;
  if (rules >= revision || !affects(simulation)) return [planned];
  return [planned, { ...planned, time: { ...planned.time!, hasLateResets: true } }];
}

/** Returns the corrections that affect a simulation and are newer than the revision `rules`. */
export function missingCorrections(simulation: Simulation, rules: number): Correction[] {
  return ALL.filter(({ revision, affects }) => revision > rules && affects(simulation));
}

/** Returns the lowest revision that includes all corrections that affect a simulation. */
export function currentRules(simulation: Simulation): number {
  return Math.max(1, ...missingCorrections(simulation, 1).map(({ revision }) => revision));
}
