/**
 * Chooses the loop that runs a simulation in memory. The executors, the cost estimate and `gossip plan` all use this
 * module.
 */

import type { CodeOrigin } from '../../../base/plugins/registry.ts';
import { toRecord } from '../../../base/schema/record.ts';
import { findRule } from '../../../strategies/builtin-rules.ts';
import type { Strategy } from '../../../strategies/index.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { BehaviorSettings } from '../../model/node/settings.ts';
import { BUILTIN_PROTOCOLS } from '../../model/protocols/builtin-protocols.ts';
import { EPIDEMICS } from '../../model/protocols/epidemics.ts';
import type { Setup } from '../../model/setup.ts';

/** The loops that keep all nodes in one process, fastest first. All produce the same results. */
export type Loop = 'epidemic' | 'lanes' | 'fast' | 'fast-learning' | 'learning' | 'general';

/**
 * Describes which values of a setting a loop supports. `ANY` allows every value, a list allows the listed values, and a
 * function allows the values for which it returns true. A setting that is an object is described field by field, with
 * one `Support` per field.
 */
type Support =
  | typeof ANY
  | readonly string[]
  | ((value: never) => boolean)
  | { readonly [field: string]: Support };
type Supported = { readonly [Field in keyof Setup]?: Support };

const ANY = 'any';
const EXTREMES = ['minimum', 'maximum'];
const MEMORIES = ['none', 'plain', 'complex'];
const SEQUENTIAL_SCHEDULES = ['ascending', 'shuffled', 'random', 'asynchronous'];
const PROTOCOLS = ['push-pull', 'push', 'pull', 'push-sum', 'flow-updating'];
/**
 * Every loop supports any value of these settings, because all loops use the same code to read them. `rates` matters
 * only with the `asynchronous` schedule.
 */
const SHARED = {
  graph: ANY,
  graphWords: ANY,
  seed: ANY,
  weights: ANY,
  priorPartnerFactor: ANY,
  start: ANY,
  redraw: ANY,
  tolerance: ANY,
  rates: ANY,
  endsCutOff: ANY,
} as const satisfies Supported;

const INTEREST = { after: ['feedback', 'blind'], by: ['counter', 'coin'], k: ANY } as const;
const FAULTS = {
  loss: ANY,
  outages: ANY,
  partitions: (all: unknown[]) => all.length === 1,
} as const;

/** The settings that the `epidemic` loop supports, if `beta` is set. */
const EPIDEMIC: Supported = {
  ...SHARED,
  aggregate: EXTREMES,
  schedule: ['synchronous'],
  memory: ['none'],
  start: { kind: ['source'], source: ANY, count: ANY },
  until: ANY,
  faults: ANY,
  behavior: {
    protocol: ({ name, sha256 }: CodeOrigin) => sha256 === null && Object.hasOwn(EPIDEMICS, name),
    fanOut: ANY,
    beta: ANY,
    gamma: ANY,
  },
};
/** The settings that the `lanes` loop supports. */
const LANES: readonly Supported[] = [
  { ...SHARED, aggregate: EXTREMES, schedule: ['ascending'], memory: MEMORIES },
  { ...SHARED, aggregate: EXTREMES, schedule: ['synchronous'], memory: ['none'] },
];
/** The settings that the fast loop supports with a built-in protocol. */
const BUILT_IN: Supported = {
  ...SHARED,
  aggregate: [...EXTREMES, 'mean'],
  schedule: [...SEQUENTIAL_SCHEDULES, 'synchronous'],
  memory: MEMORIES,
  until: ANY,
  runningFor: ANY,
  runsPerCluster: ANY,
  behavior: {
    protocol: ({ name, sha256 }: CodeOrigin) => sha256 === null && PROTOCOLS.includes(name),
    fanOut: ANY,
    interest: INTEREST,
  },
  faults: FAULTS,
};
/**
 * The settings that the fast loop supports with any protocol, including custom protocols. `CUSTOMS` adds one
 * restriction: it excludes computing a mean while faults are simulated. That case needs a `Balance`, and for a custom
 * protocol, only the general loop tracks a `Balance`.
 */
const CUSTOM: Supported = {
  ...BUILT_IN,
  schedule: SEQUENTIAL_SCHEDULES,
  memory: ['none'],
  behavior: { protocol: ANY, fanOut: ANY },
};
const CUSTOMS: readonly Supported[] = [
  { ...CUSTOM, aggregate: EXTREMES },
  { ...CUSTOM, faults: undefined },
];

const PUSH_PULL_BEHAVIOR = {
  protocol: ({ name, sha256 }: CodeOrigin) => sha256 === null && name === 'push-pull',
  fanOut: ANY,
  learning: ANY,
} as const;
/** The settings that the `learning` loop supports, if the strategy learns. It tracks no `Balance` either. */
const PUSH_PULL: Supported = { ...CUSTOM, behavior: PUSH_PULL_BEHAVIOR };
const LEARNING: readonly Supported[] = [
  { ...PUSH_PULL, aggregate: EXTREMES, faults: ANY },
  { ...PUSH_PULL, faults: undefined },
];
/**
 * The settings that the `fast-learning` loop supports, if the strategy has a `BuiltinRule`. The `learning` loop must
 * support them too, because it takes over without WebAssembly.
 */
const ONE_PARTNER: Supported = {
  ...CUSTOM,
  behavior: { ...PUSH_PULL_BEHAVIOR, fanOut: (count: number) => count === 1 },
};
const FAST_LEARNING: readonly Supported[] = [
  { ...ONE_PARTNER, aggregate: EXTREMES },
  { ...ONE_PARTNER, faults: undefined },
];

/**
 * The lanes loop is used only if the number of runs multiplied by the number of nodes reaches this threshold. For
 * smaller simulations, preparing the lanes takes more time than it saves.
 */
const MIN_LANE_NODES = 500;

/**
 * Returns the fastest loop that supports all settings of a simulation. If WebAssembly does not load or cannot hold the
 * graph, callers fall back to the next loop.
 *
 * @param runs the number of runs that are simulated together
 * @param strategy pass it for a setup, which lacks the strategy's code and may still lack its data
 */
export function chooseLoop(
  given: Setup | HostConfiguration,
  runs: number,
  strategy?: Strategy,
): Loop {
  const { behavior } = given;
  const isLoaded = behavior !== undefined && 'origin' in behavior;
  const setup = isLoaded ? { ...given, behavior: behavior.origin } : given;
  const isSupportedBy = (loop: readonly Supported[]) =>
    loop.some((settings) => supports(settings, setup));
  const isCustom = isLoaded && !isBuiltIn(behavior);
  if (strategy?.learning || (isLoaded ? behavior.createLearner : behavior?.learning)) {
    if (isCustom) return 'general';
    const rule = isLoaded ? behavior.rule : strategy && findRule(strategy);
    if (rule !== undefined && isSupportedBy(FAST_LEARNING)) return 'fast-learning';
    return isSupportedBy(LEARNING) ? 'learning' : 'general';
  }
  if (typeof behavior?.beta === 'number' && supports(EPIDEMIC, setup)) return 'epidemic';
  if (runs * setup.graph.nodeCount >= MIN_LANE_NODES && isSupportedBy(LANES)) return 'lanes';
  return isSupportedBy(isCustom ? CUSTOMS : [BUILT_IN, ...CUSTOMS]) ? 'fast' : 'general';
}

/**
 * Checks whether a protocol is built in. The name alone is not enough, because a program may supply custom code under
 * any name.
 */
export function isBuiltIn({ origin, protocol }: BehaviorSettings): boolean {
  return protocol === toRecord(BUILTIN_PROTOCOLS)[origin.protocol.name];
}

function supports(support: Support | undefined, value: unknown): boolean {
  const isUnset =
    value === undefined || value === null || (Array.isArray(value) && value.length === 0);
  if (isUnset || support === ANY) return true;
  if (support === undefined) return false;
  if (typeof support === 'function') return support(value as never);
  if (Array.isArray(support)) return support.includes(value);
  return Object.entries(value).every(([field, fieldValue]) =>
    supports(toRecord(support)[field] as Support | undefined, fieldValue),
  );
}
