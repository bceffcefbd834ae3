/** The choice of the loop that plays a simulation in memory. Players, the estimate and `gossip plan` all ask here. */
import type { HostConfiguration } from '../../model/configuration.ts';
import type { Setup } from '../../model/setup.ts';

/** The loops with all nodes in one process, the fastest first. All have the same results. */
export type Loop = 'lanes' | 'fast' | 'general';

/** What a loop supports of a setting: any value, these values, or these of its fields. */
type Support = typeof ANY | readonly string[] | { readonly [field: string]: Support };
type Supported = { readonly [Field in keyof Setup]?: Support };

const ANY = 'any';
const EXTREMES = ['minimum', 'maximum'];
const MEMORIES = ['none', 'plain', 'complex'];
const IN_TURN = ['ascending', 'shuffled', 'random', 'asynchronous'];
/** All loops share the code that reads these. Only the schedule asynchronous reads `rates`. */
const SHARED = {
  ...{ graph: ANY, graphWords: ANY, seed: ANY, weights: ANY, priorPartnerFactor: ANY },
  ...{ start: ANY, redraw: ANY, tolerance: ANY, rates: ANY, endsCutOff: ANY },
} as const satisfies Supported;

/** The combinations of settings that each loop supports. The general loop plays everything else. */
const LOOPS: Readonly<Record<'lanes' | 'fast', readonly Supported[]>> = {
  lanes: [
    { ...SHARED, aggregate: EXTREMES, schedule: ['ascending'], memory: MEMORIES },
    { ...SHARED, aggregate: EXTREMES, schedule: ['synchronous'], memory: ['none'] },
  ],
  fast: [
    {
      ...SHARED,
      aggregate: [...EXTREMES, 'mean'],
      schedule: [...IN_TURN, 'synchronous'],
      memory: MEMORIES,
      until: ANY,
    },
    {
      ...SHARED,
      aggregate: EXTREMES,
      schedule: IN_TURN,
      memory: ['none'],
      until: ANY,
      faults: { loss: ANY },
    },
  ],
};

/** With fewer nodes in all runs together, loading WebAssembly takes longer than it saves. */
const FEWEST_NODES = 500;

/**
 * Returns the fastest loop that supports all settings of a simulation. The fast loop replaces the lanes where
 * WebAssembly does not load, or cannot hold the graph.
 *
 * @param runs the number of runs that are played together
 */
export function chooseLoop(setup: Setup | HostConfiguration, runs: number): Loop {
  const plays = (loop: keyof typeof LOOPS) => LOOPS[loop].some((one) => supports(one, setup));
  if (runs * setup.graph.nodeCount >= FEWEST_NODES && plays('lanes')) return 'lanes';
  return plays('fast') ? 'fast' : 'general';
}

function supports(support: Support | undefined, value: unknown): boolean {
  const isUnset = value === undefined || (Array.isArray(value) && value.length === 0);
  if (isUnset || support === ANY) return true;
  if (support === undefined) return false;
  if (Array.isArray(support)) return support.includes(value);
  return Object.entries(value!).every(([field, one]) => supports(Object(support)[field], one));
}
