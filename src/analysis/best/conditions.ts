/** The conditions under which `gossip best` searches: one graph, and one value of each setting. */

import { inputError, type Message, msg, partsOf, setting } from '../../base/errors/index.ts';
import { drawSeed } from '../../base/random/seeds.ts';
import { type Settings, toRecord } from '../../base/schema/record.ts';
import { formatCount } from '../../base/text/index.ts';
import { findTimedOnlyFault } from '../../simulator/model/faults/fault-spec.ts';
import { EPIDEMICS } from '../../simulator/model/protocols/epidemics.ts';
import { isTimedProtocol } from '../../simulator/model/protocols/timed-protocol.ts';
import { SETTINGS } from '../../simulator/model/settings.ts';
import type { Strategies } from '../../simulator/model/strategies.ts';
import { getComponents } from '../../simulator/networks/connected-graph.ts';
import { MAX_COMPLETE_NODES } from '../../simulator/networks/nodes-graph.ts';
import type { SimulationPlan } from '../../simulator/plan/index.ts';
import { CONDITIONS } from './public.ts';
import { chooseCluster } from './running-cluster.ts';

/** Above this many nodes, betweenness is estimated by default. */
const MAX_EXACT_NODES = 10_000;
const DEFAULT_SAMPLE = 200;

const refuse = (problem: Message) => inputError(msg`${problem}, or use "gossip compare"`);

/**
 * Returns the settings that the search adds to the user's before it plans: a seed, and those of `chooseCluster`.
 *
 * @throws GossipError `input` for a setting that is not among `CONDITIONS`, and for a protocol that does not exchange
 * values in rounds
 */
export async function completeConditions(
  given: Settings,
  { protocols }: Strategies,
): Promise<Settings> {
  for (const protocol of [given.protocol].flat().filter((name) => typeof name === 'string')) {
    if (
      Object.hasOwn(EPIDEMICS, protocol) ||
      isTimedProtocol((await protocols.load(protocol)).protocol)
    )
      throw refuse(
        msg`the search is not for epidemics or timed protocols: remove ${setting({ protocol })}`,
      );
  }
  const other = Object.keys(SETTINGS).find(
    (name) => given[name] !== undefined && !CONDITIONS.some((known) => known === name),
  );
  if (other !== undefined)
    throw refuse(
      msg`the search chooses algorithms, parameters and runs itself, for agreement in rounds: remove ${setting(other)}`,
    );
  const timed = findTimedOnlyFault(given.faults);
  if (timed !== undefined)
    throw refuse(
      msg`the search is in rounds, but this fault needs a timed simulation: remove ${setting(`faults.${timed[0]}`)}`,
    );
  if ([given.nodes].flat().some((nodes) => Number(nodes) > MAX_COMPLETE_NODES))
    throw inputError(
      msg`a complete graph may have at most ${formatCount(MAX_COMPLETE_NODES, 'node')}: lower ${setting('nodes')}, or pass a sparse graph from "gossip generate"`,
    );
  return { seed: given.seed ?? drawSeed(), ...chooseCluster(given) };
}

/** Whether a message names only settings that the search takes, so that its advice works there. */
export function namesOnlyConditions(message: Message): boolean {
  const paths = partsOf(message).flatMap((part) => {
    if (typeof part === 'string') return [];
    return typeof part.setting === 'string' ? part.setting : Object.keys(part.setting);
  });
  return paths.every((path) => CONDITIONS.some((name) => name === path.split('.')[0]));
}

/** Says what to do about runs that stop at the round limit. On a disconnected graph, no limit is high enough. */
export function adviseOnUnfinished({ graphs: [{ source }], spec }: SimulationPlan): Message {
  const { count } = getComponents(source.graph);
  if (count > 1)
    return msg`the graph has ${count} components, so use ${setting({ connect: 'largest' })}`;
  if (!spec.faults) return msg`raise ${setting('maxRounds')}`;
  return msg`raise ${setting('maxRounds')}, or use milder faults, since these may keep the nodes from ever agreeing`;
}

/**
 * Returns the only plan among those of one algorithm.
 *
 * @throws GossipError `input` unless there is one, on one graph
 */
export function requireOnePlan([plan, other]: readonly SimulationPlan[]): SimulationPlan {
  if (other !== undefined) {
    const [first, second] = [plan, other].map(({ spec }) => toRecord(spec));
    const listed = CONDITIONS.find(
      (name) => JSON.stringify(first[name]) !== JSON.stringify(second[name]),
    );
    throw refuse(
      msg`the best algorithm depends on the conditions: give one value for ${listed ? setting(listed) : 'each setting'}`,
    );
  }
  if (plan.graphs.length > 1)
    throw refuse(
      `the best algorithm depends on the graph: give one instead of ${formatCount(plan.graphs.length, 'graph')}`,
    );
  return plan;
}

/** Returns the default of `sample`: betweenness is estimated on a large graph. */
export function chooseSample({ graphs: [{ source }] }: SimulationPlan): number | undefined {
  return source.graph.nodeCount > MAX_EXACT_NODES ? DEFAULT_SAMPLE : undefined;
}
