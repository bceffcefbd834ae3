/** Recognizes what an earlier version started for the same command, with the rules and the defaults that it had. */

import { microseconds } from '../../base/schema/units.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import { hasWindow } from '../../model/time/settings.ts';
import { simulationFolder } from '../storage/layout.ts';
import { type Manifest, rulesOf, timedKindOf } from './manifest.ts';
import type { SimulationPlan } from './plan.ts';
import { hasUplinks, withStoredParameters } from './rules.ts';
import { simulationId } from './simulation-id.ts';

/** The workload that had no regard for faults: this many items, and then this many microseconds. */
const FORMER_ITEMS = 20;
const FORMER_TAIL = 10e6;
/** The stream timeout that gossipsub and flood had. */
const FORMER_STREAM_TIMEOUT = '10s';

/** What a command left to defaults. */
export interface Defaulted {
  readonly items: boolean;
  readonly duration: boolean;
  readonly streams: boolean;
  readonly streamTimeout: boolean;
  /** Whether it has a membership protocol, whose duration all protocols with items used to get. */
  readonly hasMembership: boolean;
}

type DefaultedStreams = Pick<Defaulted, 'streams' | 'streamTimeout'>;

/** Returns a plan as a manifest has recorded it; null if the manifest is of another simulation. */
export function findEarlierPlan(
  plan: SimulationPlan,
  manifest: Manifest,
  defaulted: Defaulted,
): SimulationPlan | null {
  const rules = rulesOf(manifest);
  // Imports that were not recorded are not in the id.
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

/**
 * Returns the plan that versions without a congestion window made for the same command. Unlike `findEarlierPlan`, it needs
 * no manifest, so that the simulations that an interrupted command never began can match the others.
 *
 * @param given the spec before planning
 * @param latestRules the latest revision of the rules that the version knew
 */
export function planWithoutWindow(
  plan: SimulationPlan,
  given: SimulationSpec,
  latestRules: number,
): SimulationPlan {
  if (plan.timedKind === undefined || hasWindow(given.streams)) return plan;
  const rules = Math.min(plan.rules, latestRules);
  const { hasBacklog, hasUpdates, ...kind } = plan.timedKind;
  const isBuiltIn = plan.protocol.sha256 === null;
  const { dropped_frames: _, ...counters } = kind.counters;
  const spec = withFormerStreams(
    plan.spec,
    { streamTimeout: FORMER_STREAM_TIMEOUT },
    defaultedStreams(plan, given),
  );
  const executions = isBuiltIn ? withStoredParameters(plan, []) : plan.executions;
  const id = simulationId(spec, executions, { ...plan, rules }, plan.graphs);
  const timedKind = {
    ...kind,
    ...(isBuiltIn && { counters }),
    ...(rules > 1 && hasBacklog && hasUplinks(spec) && { hasBacklog }),
    ...(rules > 1 && hasUpdates && { hasUpdates }),
  };
  return {
    ...plan,
    rules,
    spec,
    executions,
    timedKind,
    id,
    folder: simulationFolder(plan.name, id),
  };
}

/** Returns which settings of streams a spec leaves to defaults that have changed. */
export function defaultedStreams(
  { timedKind }: SimulationPlan,
  given: SimulationSpec,
): DefaultedStreams {
  return {
    streams: given.streams === undefined,
    streamTimeout:
      given.streamTimeout === undefined && timedKind?.isBroadcast === true && !timedKind.views,
  };
}

/** Versions without a congestion window recorded `streams` only if it was `reliable`. */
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

/** Returns those of a stored spec's items and times that can have been defaults of the command. */
function formerWorkload(
  { spec, protocol }: SimulationPlan,
  { items, itemInterval, duration }: SimulationSpec,
  defaulted: Defaulted,
): Partial<SimulationSpec> {
  if (!items || itemInterval === undefined || duration === undefined) return {};
  const [interval, length] = [microseconds(itemInterval), microseconds(duration)];
  // A custom membership protocol got items although its default is none.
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
