/**
 * The variables of sites: nodes with a period that keep running while their graph changes. Apart from measures, a
 * site's variables depend only on its name and its neighbors, so a change elsewhere does not restart it.
 */
import { inputError } from '../../../base/errors/index.ts';
import type { Variables } from '../../../node/variables.ts';
import { hashName } from '../../../node/weights.ts';
import {
  createNeighborVariables,
  createPortVariables,
  createStrategyVariables,
  type NodeAddress,
} from '../../../runner/node-variables.ts';
import { hasRandomStart } from '../../../simulator/networks/start.ts';
import type { PlannedSimulation } from '../../../simulator/plan/index.ts';
import { computeStartValues } from '../../../simulator/plan/node-services.ts';
import { measureGraph } from './measure.ts';

/** Takes the place of a drawn seed, with which each call would find other communities. */
const FIXED_SEED = 1;

/**
 * Returns the variables of each site, apart from its period.
 *
 * @param names of all nodes, in the order of the graph, as are `addresses`
 * @throws GossipError `input` if chance or a default would decide which sites there are, or what they start with
 */
export async function createSiteVariables(
  planned: PlannedSimulation,
  names: readonly string[],
  addresses: readonly NodeAddress[],
  strategyDirectory: string,
): Promise<Variables[]> {
  validateSites(planned);
  const { drawn } = planned;
  const plan = drawn ? { ...planned.plan, seed: FIXED_SEED } : planned.plan;
  const origin = await measureGraph(plan);
  const byName = (a: number, b: number): number => (names[a] < names[b] ? -1 : 1);
  const neighbors = createNeighborVariables(origin, names, addresses, byName);
  const values = computeStartValues(plan, origin.graph);
  return names.map((name, node) => ({
    HOSTNAME: name,
    // Without it, a node draws its value from the same range.
    ...(origin.graph.start.kind !== 'random' && { NODE_VALUE: `${values[node]}` }),
    ...neighbors[node],
    ...createStrategyVariables(plan, strategyDirectory),
    // A node needs an index only so that it draws other numbers from the seed than the rest.
    ...(!drawn && { SEED: `${plan.seed}`, NODE_INDEX: `${deriveIndex(name)}` }),
    ...createPortVariables(addresses[node]),
  }));
}

function validateSites({ simulation, plan }: PlannedSimulation): void {
  const [{ source, start, connection }] = plan.graphs;
  if (connection !== null && simulation.spec.connect === undefined)
    throw inputError(
      `the graph ${source.name} is not connected, so some of its sites would be left out: add edges between its components, or keep only the largest with --connect largest`,
    );
  if (start.kind === 'source' && hasRandomStart(source, plan.spec))
    throw inputError(
      '--start source would draw another source whenever the graph changes: name one with --source',
    );
}

/** An index has 32 bits. */
function deriveIndex(name: string): number {
  return Math.floor(hashName(name) / 2 ** 16);
}
