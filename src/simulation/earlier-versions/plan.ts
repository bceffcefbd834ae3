/** Rebuilds the plan of one simulation with the rules and defaults of an earlier version of Gossip. */

import { microseconds } from '../../base/schema/units.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { nameFromGraphFile } from '../../graph/formats/name.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { hasWindow } from '../../model/time/settings.ts';
import { type Manifest, rulesOf, timedKindOf } from '../manifests/manifest.ts';
import type { SimulationPlan, SimulationRequest } from '../plan/index.ts';
import { asksForSparseReads } from '../plan/model/read-interval.ts';
import {
  ADDED_PARAMETERS,
  CORRECTIONS,
  currentRules,
  hasUplinks,
  parametersAfter,
  withStoredParameters,
} from '../plan/rules.ts';
import { simulationId } from '../plan/simulation-id.ts';
import { type OutcomeName, withAddedOutcomes } from '../record/outcomes.ts';
import { isYaml } from '../requests/read-file.ts';
import { simulationFolder } from '../storage/layout.ts';

/**
 * The default workload of earlier versions, which did not take faults into account. It published `FORMER_ITEMS` items,
 * and the run then continued for another `FORMER_TAIL` microseconds.
 */
const FORMER_ITEMS = 20;
const FORMER_TAIL = 10e6;
/** The former default stream timeout of gossipsub and flood. */
const FORMER_STREAM_TIMEOUT = '10s';

/** Which settings a command left at their defaults. */
interface Defaulted {
  readonly items: boolean;
  readonly duration: boolean;
  readonly streams: boolean;
  readonly streamTimeout: boolean;
  readonly readInterval: boolean;
  /**
   * Whether the command lists a membership protocol. For such a command, earlier versions applied the membership
   * protocol's run duration to every listed protocol that publishes items.
   */
  readonly hasMembership: boolean;
}

type DefaultedStreams = Pick<Defaulted, 'streams' | 'streamTimeout'>;

/**
 * Adjusts a plan to the rules and defaults that a manifest recorded. Returns null if the manifest belongs to a
 * different simulation.
 *
 * @param command all simulations of the command
 */
export function findEarlierPlan(
  { plan, simulation }: SimulationRequest,
  manifest: Manifest,
  command: readonly SimulationRequest[],
): SimulationPlan | null {
  const given = simulation?.spec ?? plan.spec;
  const defaulted: Defaulted = {
    items: given.items === undefined,
    duration: given.duration === undefined,
    readInterval: !asksForSparseReads(given.readInterval),
    ...defaultedStreams(plan, given),
    hasMembership: command.some((request) => request.plan.timedKind?.views),
  };
  const rules = rulesOf(manifest);
  // Versions that did not record a custom file's imports did not include them in the id either.
  const earlier = {
    ...plan,
    rules,
    executions: withStoredParameters(plan, manifest.executions),
    algorithm: { ...plan.algorithm, imports: manifest.strategy?.imports && plan.algorithm.imports },
    protocol: { ...plan.protocol, imports: manifest.protocol?.imports && plan.protocol.imports },
  };
  const spec = {
    ...withFormerStreams(plan.spec, manifest.spec, defaulted),
    ...formerWorkload(plan, manifest.spec, defaulted),
    // Earlier versions always read programs exactly.
    ...(defaulted.readInterval && !manifest.spec.readInterval && { readInterval: undefined }),
  };
  const id = simulationId(spec, earlier.executions, earlier, plan.graphs);
  if (id !== manifest.id || rules > plan.rules) return null;
  return {
    ...earlier,
    spec,
    id,
    folder: simulationFolder(plan.name, id),
    timedKind: timedKindOf(manifest),
  };
}

/** Returns the plan that a version of Gossip would have made whose latest revision of the rules was `latestRules`. */
export function planWithRules(current: SimulationPlan, latestRules: number): SimulationPlan {
  const plan = withEarlierRules(current, latestRules);
  return latestRules < CORRECTIONS.firstBatch.revision ? withoutEndState(plan) : plan;
}

function withEarlierRules(plan: SimulationPlan, latestRules: number): SimulationPlan {
  const rules = currentRules(plan, latestRules);
  const executions = withoutLaterParameters(plan, latestRules);
  if (rules >= plan.rules && executions === plan.executions) return plan;
  const { addedOutcomes: _, hasReturns, ...rest } = plan.timedKind!;
  const kind = rules < CORRECTIONS.survivors.revision ? rest : { ...rest, hasReturns };
  const timedKind = rules < CORRECTIONS.tails.revision ? kind : withAddedOutcomes(kind);
  const id = simulationId(plan.spec, executions, { ...plan, rules }, plan.graphs);
  return { ...plan, rules, executions, timedKind, id, folder: simulationFolder(plan.name, id) };
}

/** The outcomes that came with revision 10 of the rules. */
const END_STATE_OUTCOMES: readonly string[] = [
  'held_at_end',
  'catch_up_ms',
  'caught_up',
  'longest_exclusion_ms',
  'false_deaths_per_restart',
  'ended_in_fault',
  'ended_split',
  'queued_midway',
  'queued_at_last',
] satisfies OutcomeName[];

/** Returns a plan that records none of these. */
export function withoutEndState(plan: SimulationPlan): SimulationPlan {
  if (plan.timedKind === undefined) return plan;
  const { addedOutcomes: all, ...kind } = plan.timedKind;
  const addedOutcomes = all?.filter((name) => !END_STATE_OUTCOMES.includes(name));
  return { ...plan, timedKind: addedOutcomes?.length ? { ...kind, addedOutcomes } : kind };
}

/**
 * Returns the plan that earlier versions made on Windows, where they named a graph after its whole path. Returns the
 * plan itself if no path has a backslash.
 */
export function planWithPathNames(plan: SimulationPlan): SimulationPlan {
  const graphs = plan.graphs.map((planned) => {
    const { file } = planned.source;
    if (!file.includes('\\') || isYaml(file) || plan.spec.nodes !== undefined) return planned;
    const name = nameFromGraphFile(file.replaceAll('\\', '-'));
    const source = { ...planned.source, name };
    return { ...planned, source, given: { ...planned.given, name }, sha256: sourceHash(source) };
  });
  if (graphs.every((planned, at) => planned === plan.graphs[at])) return plan;
  const id = simulationId(plan.spec, plan.executions, plan, graphs);
  return { ...plan, graphs, id, folder: simulationFolder(plan.name, id) };
}

/** Returns a plan's executions without the built-in parameters that came after a revision, unless the plan needs them. */
function withoutLaterParameters(
  plan: SimulationPlan,
  latestRules: number,
): SimulationPlan['executions'] {
  const [first] = plan.executions;
  const unused = parametersAfter(latestRules).filter(
    (name) => first[name] === ADDED_PARAMETERS[name],
  );
  if (unused.length === 0 || plan.protocol.sha256 !== null) return plan.executions;
  const stored = Object.entries(first).filter(([name]) => !unused.includes(name));
  return withStoredParameters(plan, [Object.fromEntries(stored)]);
}

/**
 * Returns the plan that a version of Gossip without congestion windows would have made for the same command. Unlike
 * `findEarlierPlan`, it needs no manifest. When an interrupted command is resumed, the simulations that never started
 * can therefore match those that did.
 *
 * @param given the spec before planning
 * @param latestRules the latest revision of the simulation rules that the earlier version supported
 */
export function planWithoutWindow(
  current: SimulationPlan,
  given: SimulationSpec,
  latestRules: number,
): SimulationPlan {
  if (current.timedKind === undefined || hasWindow(given.streams)) return current;
  // Congestion windows came before revision 3.
  const plan = planWithRules(current, Math.min(latestRules, CORRECTIONS.tails.revision - 1));
  const { rules } = plan;
  const { hasBacklog, hasUpdates, ...kind } = plan.timedKind!;
  const isBuiltIn = plan.protocol.sha256 === null;
  const { dropped_frames: _, ...counters } = kind.counters;
  const spec = withFormerStreams(
    plan.spec,
    { streamTimeout: FORMER_STREAM_TIMEOUT },
    defaultedStreams(plan, given),
  );
  const executions = isBuiltIn ? withStoredParameters(plan, []) : plan.executions;
  const id = simulationId(spec, executions, plan, plan.graphs);
  const timedKind = {
    ...kind,
    ...(isBuiltIn && { counters }),
    ...(rules > 1 && hasBacklog && hasUplinks(spec) && { hasBacklog }),
    ...(rules > 1 && hasUpdates && { hasUpdates }),
  };
  return {
    ...plan,
    spec,
    executions,
    timedKind,
    id,
    folder: simulationFolder(plan.name, id),
  };
}

/**
 * Returns whether a spec relies on the defaults of `streams` and `streamTimeout`. Both defaults have changed between
 * versions.
 */
function defaultedStreams({ timedKind }: SimulationPlan, given: SimulationSpec): DefaultedStreams {
  return {
    streams: given.streams === undefined,
    streamTimeout:
      given.streamTimeout === undefined && timedKind?.isBroadcast === true && !timedKind.views,
  };
}

/**
 * Restores the former defaults of the stream settings, if the spec `stored` was written by a version that did not model
 * congestion windows. Such a spec is recognized by its `streams` field, which those versions only recorded if its value
 * was `reliable`.
 */
function withFormerStreams(
  spec: SimulationSpec,
  stored: Partial<SimulationSpec>,
  defaulted: DefaultedStreams,
): SimulationSpec {
  if (stored.streams !== undefined && stored.streams !== 'reliable') return spec;
  const former = { ...spec };
  if (defaulted.streams || spec.streams === 'retransmitted') delete former.streams;
  if (defaulted.streamTimeout && stored.streamTimeout === FORMER_STREAM_TIMEOUT)
    former.streamTimeout = FORMER_STREAM_TIMEOUT;
  return former;
}

/**
 * Returns the `items`, `itemInterval` and `duration` to take over from a stored spec. A value is only included if the
 * command left that setting at its default, and the stored value matches what an earlier version would have used as the
 * default.
 */
function formerWorkload(
  { spec, protocol }: SimulationPlan,
  { items, itemInterval, duration }: SimulationSpec,
  defaulted: Defaulted,
): Partial<SimulationSpec> {
  if (!items || itemInterval === undefined || duration === undefined) return {};
  const interval = microseconds(itemInterval);
  const length = microseconds(duration);
  // Earlier versions published items with a custom membership protocol even if that protocol's default number of items
  // was 0.
  const hadItems = spec.items !== 0 || protocol.sha256 !== null;
  const isFormerCount =
    items === Math.min(FORMER_ITEMS, Math.max(1, Math.floor(length / interval)));
  const tail = length - items * interval;
  const isFormerLength = tail === FORMER_TAIL || (defaulted.hasMembership && tail > FORMER_TAIL);
  return {
    ...(defaulted.items &&
      hadItems &&
      isFormerCount && { items, itemInterval: spec.itemInterval ?? '3s' }),
    ...(defaulted.duration && isFormerLength && { duration }),
  };
}
