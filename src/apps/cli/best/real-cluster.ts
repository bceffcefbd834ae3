/** The command that tries the winner of a search in a running cluster on real nodes. */
import type { Candidate } from '../../../analysis/best/public.ts';
import { toConfirmation } from '../../../analysis/best/search.ts';
import type { Settings } from '../../../base/schema/record.ts';
import { shellPath } from '../../../base/text/index.ts';
import { pickReading } from '../../../graph/formats/index.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { fitsNodeServices } from '../../../simulator/plan/node-services.ts';
import { MAX_DOWN, MAX_RUNNING_FOR } from '../cluster/flags.ts';
import type { RunFlags } from '../flags/run-flags.ts';

/** The command line of a search. */
export interface SearchArguments {
  readonly paths: readonly string[];
  /** The settings, including the seed and the defaults that the search chose. */
  readonly conditions: Settings;
  /** Only the flags that are no settings are read. */
  readonly flags: Partial<RunFlags & { effort: number }>;
  /** Sets the variables that the commands need. */
  readonly prefix?: string;
}

const NEWS = 20;

/**
 * Returns the `gossip cluster` command that times the winner beside `default`, or undefined if that command cannot
 * create the conditions of the search.
 *
 * @param plan of the winner
 */
export function formatClusterCommand(
  winner: Candidate,
  plan: SimulationPlan,
  given: SearchArguments,
): string | undefined {
  const down = findDownShare(plan);
  if (down === null || !isNewsOnNodeServices(plan, given)) return undefined;
  const { paths, conditions, flags, prefix = '' } = given;
  const { nodes, connect, communities } = conditions;
  const { strategies } = flags;
  const settings: Settings = {
    ...toConfirmation(winner, 1),
    repetitions: undefined,
    nodes,
    connect,
    communities,
    ...pickReading(flags),
    runningFor: plan.spec.runningFor,
    seed: plan.seed,
  };
  return [
    `${prefix}gossip cluster`,
    ...paths.map(shellPath),
    spellFlag(settings),
    ...(strategies === undefined ? [] : [`--strategies ${shellPath(strategies)}`]),
    ...(down === 0 ? [] : [`--down ${down}`]),
    `--news ${NEWS}`,
  ].join(' ');
}

/** Whether a plan spreads news from one random node of a running cluster, in a way that node services can. */
function isNewsOnNodeServices(
  plan: SimulationPlan,
  { conditions, flags }: SearchArguments,
): boolean {
  const { runningFor = 0, redraw } = plan.spec;
  if (runningFor < 1 || runningFor > MAX_RUNNING_FOR || redraw !== 'run') return false;
  const [{ start }] = plan.graphs;
  if (start.kind !== 'source' || start.source !== 'random' || (start.count ?? 1) > 1) return false;
  // These change the graph or the weights, and gossip cluster lacks them.
  if ((conditions.nodeTable ?? conditions.measureDecimals ?? flags.sample) !== undefined)
    return false;
  // Clocks take the place of the schedule, and --down that of the faults.
  const spec = {
    ...plan.spec,
    runningFor: undefined,
    schedule: 'ascending',
    faults: undefined,
  } as const;
  return fitsNodeServices({ ...plan, spec });
}

/** Returns the share of random nodes that are down all along, or null if --down cannot stand for a plan's faults. */
function findDownShare({ graphs: [{ faults, source }] }: SimulationPlan): number | null {
  if (faults === null) return 0;
  const { loss, partitions, outages } = faults;
  if (loss > 0 || partitions.length > 0 || outages.length !== 1) return null;
  const [{ nodes, first, down }] = outages;
  const isFromStart = first.kind === 'fixed' && first.rounds === 0;
  const isPermanent = down.kind === 'fixed' && down.rounds === Infinity;
  if (nodes.kind !== 'random' || !isFromStart || !isPermanent) return null;
  const { nodeCount } = source.graph;
  // The shortest share that gives the same number of nodes.
  const share = [1, 2, 3, 4]
    .map((decimals) => Number((nodes.count / nodeCount).toFixed(decimals)))
    .find((rounded) => Math.round(rounded * nodeCount) === nodes.count);
  return share !== undefined && share <= MAX_DOWN && nodeCount - nodes.count >= 2 ? share : null;
}
