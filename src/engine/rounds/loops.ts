/** The choice of the loop that plays a simulation in memory. Players, the estimate and `gossip plan` all ask here. */
import type { CodeOrigin } from '../../base/plugins/registry.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { Interest } from '../../model/node/interest.ts';
import type { BehaviorSettings } from '../../model/node/settings.ts';
import { BUILTIN_PROTOCOLS } from '../../model/protocols/builtin-protocols.ts';
import type { Setup } from '../../model/setup.ts';

/** The loops with all nodes in one process, the fastest first. All have the same results. */
export type Loop = 'lanes' | 'fast' | 'general';

/** What a loop supports of a setting: any value, these values, those that pass a test, or these of its fields. */
type Support =
  | typeof ANY
  | readonly string[]
  | ((value: never) => boolean)
  | { readonly [field: string]: Support };
type Supported = { readonly [Field in keyof Setup]?: Support };

const ANY = 'any';
const EXTREMES = ['minimum', 'maximum'];
const MEMORIES = ['none', 'plain', 'complex'];
const IN_TURN = ['ascending', 'shuffled', 'random', 'asynchronous'];
const PROTOCOLS = ['push-pull', 'push', 'pull', 'push-sum', 'flow-updating'];
/** All loops share the code that reads these. Only the schedule asynchronous reads `rates`. */
const SHARED = {
  ...{ graph: ANY, graphWords: ANY, seed: ANY, weights: ANY, priorPartnerFactor: ANY },
  ...{ start: ANY, redraw: ANY, tolerance: ANY, rates: ANY, endsCutOff: ANY },
} as const satisfies Supported;

const INTEREST = { after: ['feedback', 'blind'], by: ['counter', 'coin'], k: ANY } as const;
const FAULTS = {
  loss: ANY,
  outages: ANY,
  partitions: (all: unknown[]) => all.length === 1,
} as const;

/** The settings that lanes support. */
const LANES: readonly Supported[] = [
  { ...SHARED, aggregate: EXTREMES, schedule: ['ascending'], memory: MEMORIES },
  { ...SHARED, aggregate: EXTREMES, schedule: ['synchronous'], memory: ['none'] },
];
/** Those that the fast loop supports with a built-in protocol. */
const BUILT_IN: Supported = {
  ...SHARED,
  aggregate: [...EXTREMES, 'mean'],
  schedule: [...IN_TURN, 'synchronous'],
  memory: MEMORIES,
  until: ANY,
  behavior: {
    protocol: ({ name, sha256 }: CodeOrigin) => sha256 === null && PROTOCOLS.includes(name),
    fanOut: ANY,
    interest: (rule: Interest | null) => rule === null || supports(INTEREST, rule),
  },
  faults: FAULTS,
};
/** Those that it supports with any protocol. Only the general loop keeps the balance of a mean with faults for it. */
const CUSTOM: Supported = {
  ...BUILT_IN,
  schedule: IN_TURN,
  memory: ['none'],
  behavior: { protocol: ANY, fanOut: ANY, interest: (rule: Interest | null) => rule === null },
};
const CUSTOMS: readonly Supported[] = [
  { ...CUSTOM, aggregate: EXTREMES },
  { ...CUSTOM, faults: undefined },
];

/** With fewer nodes in all runs together, preparing lanes takes longer than it saves. */
const FEWEST_NODES = 500;

/**
 * Returns the fastest loop that supports all settings of a simulation. Where WebAssembly does not load, or cannot hold the
 * graph, the next one plays instead.
 *
 * @param runs the number of runs that are played together
 */
export function chooseLoop(given: Setup | HostConfiguration, runs: number): Loop {
  const { behavior } = given;
  const isLoaded = behavior !== undefined && 'origin' in behavior;
  if (isLoaded && behavior.createLearner !== null) return 'general';
  const setup = isLoaded ? { ...given, behavior: behavior.origin } : given;
  const plays = (loop: readonly Supported[]) => loop.some((one) => supports(one, setup));
  if (runs * setup.graph.nodeCount >= FEWEST_NODES && plays(LANES)) return 'lanes';
  const fast = isLoaded && !isBuiltIn(behavior) ? CUSTOMS : [BUILT_IN, ...CUSTOMS];
  return plays(fast) ? 'fast' : 'general';
}

/** Checks whether a protocol is built in. A program may give its own code under any name, so the name does not tell. */
export function isBuiltIn({ origin, protocol }: BehaviorSettings): boolean {
  return protocol === Object(BUILTIN_PROTOCOLS)[origin.protocol.name];
}

function supports(support: Support | undefined, value: unknown): boolean {
  const isUnset = value === undefined || (Array.isArray(value) && value.length === 0);
  if (isUnset || support === ANY) return true;
  if (support === undefined) return false;
  if (typeof support === 'function') return support(value as never);
  if (Array.isArray(support)) return support.includes(value);
  return Object.entries(value!).every(([field, one]) => supports(Object(support)[field], one));
}
