/** Finds the numbers on a graph's edges that a user would expect to count, but that no part of the plan reads. */
import {
  distinctMessages,
  joinMessages,
  type Message,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import { LATENCY_PREFIX } from '../../graph/listed-edges.ts';
import { type GraphSource, hasWeights } from '../../graph/source.ts';
import { isEpidemic } from '../model/protocols/epidemics.ts';
import { isMembership, isTimedProtocol } from '../model/protocols/timed-protocol.ts';
import { isTimed } from '../model/settings.ts';
import { hasAllPairs, isCopyOfWeights, listOfferedLatencies } from '../networks/latency/edges.ts';
import { parseForm } from '../networks/latency/form.ts';
import { formatGraphNames, type Planned } from './notices.ts';

/** Data on edges that nothing reads. */
interface Unused {
  readonly what: string;
  /** How to use it, or why that is not possible. */
  readonly advice: Message;
}

const SAME_BETA = msg`in an epidemic, every edge has the same ${setting('beta')}`;
const SAME_LOSS = msg`${setting('faults.loss')} sets one loss rate for all links`;

/** The names of the properties of links that Gossip cannot vary by edge, with what it has instead. */
const UNIFORM: readonly (readonly [name: RegExp, advice: Message])[] = [
  [/(^|[\W_])loss($|[\W_])|^packetloss$/i, SAME_LOSS],
  [/^(p|beta|chance)$|(^|[\W_])prob(ability)?($|[\W_])/i, SAME_BETA],
  [/bandwidth/i, msg`in a timed simulation, ${setting('upload')} sets the rates of nodes`],
];

/** Returns one notice for all graphs that have the same unused data. */
export function reportUnusedEdgeData(plan: Planned): Message[] {
  const found = plan.graphs
    .map(({ source }) => ({ source, unused: listUnused(source, plan) }))
    .filter(({ unused }) => unused.length > 0);
  const groups = Map.groupBy(found, ({ unused }) => JSON.stringify(unused));
  return Array.from(groups.values(), (graphs) => {
    const { unused } = graphs[0];
    const what = unused.map(({ what }) => what).join(' or ');
    const advice = joinMessages(distinctMessages(unused.map(({ advice }) => advice)), '; ');
    return msg`${plan.name}: this simulation does not use ${what} on the edges of ${formatGraphNames(graphs)}; ${advice}`;
  });
}

function listUnused(source: GraphSource, plan: Planned): Unused[] {
  const used = (source.usedEdgeAttributes ?? []).map((name) => name.replace(LATENCY_PREFIX, ''));
  const areWeightsIn = (names: readonly string[]) =>
    names.some((name) => isCopyOfWeights(source, name));
  const areWeightsUsed = areWeightsIn(used);
  const isUsed = (name: string) =>
    used.includes(name) || (areWeightsUsed && isCopyOfWeights(source, name));
  const unused = new Map<string, Unused>();
  const [latencies] = parseForm(plan.spec).kind === 'edges' ? [] : listOfferedLatencies(source);
  // In a timed simulation, latencies that only weigh a strategy's picks still do not delay messages.
  if (latencies && (isTimed(plan.spec) || !isUsed(latencies.name))) {
    const advice = adviseOnLatencies(source, plan, setting({ latency: latencies.latency }));
    unused.set(latencies.name, { what: `the latencies (${quoted(latencies.name)})`, advice });
  }
  for (const [name, values] of source.listedEdges?.attributes ?? []) {
    const [, advice] = UNIFORM.find(([pattern]) => pattern.test(name)) ?? [];
    if (advice !== undefined && !isUsed(name) && values.some((value) => value > 0))
      unused.set(name, { what: `the attribute ${quoted(name)}`, advice });
  }
  // A membership protocol has a notice about all edges.
  const isReported = isMembership(plan.protocol.protocol) || areWeightsIn([...unused.keys()]);
  if (hasWeights(source) && !isUsed('weight') && !isReported)
    unused.set('weight', { what: 'the weights', advice: adviseOnWeights(plan) });
  return [...unused.values()];
}

function adviseOnLatencies(
  source: GraphSource,
  { spec, protocol }: Planned,
  fix: Message,
): Message {
  if (isEpidemic(protocol.protocol)) return 'epidemics run in rounds';
  if (!isTimed(spec))
    return msg`it runs in rounds, and only a timed one reads latencies, with ${fix}`;
  return isMembership(protocol.protocol) && !hasAllPairs(source)
    ? msg`with this protocol, ${setting({ latency: 'edges' })} needs an edge between every two nodes`
    : msg`to use the latencies, set ${fix}`;
}

function adviseOnWeights({ spec, protocol: { protocol } }: Planned): Message {
  if (isEpidemic(protocol)) return SAME_BETA;
  if (!isTimedProtocol(protocol)) return 'only a strategy such as edge_weighted picks by weight';
  return parseForm(spec).kind === 'edges'
    ? 'a timed protocol reads only latencies'
    : msg`if the weights are the latencies, set ${setting({ latency: 'edges:weight' })}`;
}
