/**
 * The fast simulation loop. The WebAssembly kernel in kernel/fast lists the exchanges of a round and, for built-in
 * protocols, also performs them. It works directly on the arrays that hold the nodes' state.
 */
import { FAST } from '../../../base/gen/kernel.ts';
import { loadKernel, type MemoryOwner } from '../../../base/runtime/kernel.ts';
import { type Graph, reverseEdges } from '../../../graph/index.ts';
import { createChoice } from '../../../strategies/partners/choice.ts';
import { largestDegree } from '../../../strategies/partners/sampling.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { toLossThreshold } from '../../model/faults/faults.ts';
import { hasBalance } from '../../model/node/arrays.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { hasReplies, PLAIN } from '../../model/node/settings.ts';
import { SCHEDULES } from '../../model/schedule/schedule.ts';
import type { Order } from '../../model/schedule/turns.ts';
import { createCustom, type RoundTally, WORDS_PER_EXCHANGE } from './custom.ts';
import { createEngine, type Engine } from './engine.ts';
import { createLoopLearning, hasSlopes, listLearned } from './fast-learning.ts';
import { isBuiltIn } from './loops.ts';
import { createNodes, type Nodes, type Round } from './nodes.ts';

interface KernelFunctions {
  /** Begins a round. `final` is the value that all nodes hold once the run has converged. */
  begin(final: number, round: number): void;
  /**
   * Simulates the turns `from` to `to` - 1. In a synchronous round, this method only lists the exchanges of those
   * turns, and the `end` method performs them later. For a custom protocol, returns the number of exchanges listed.
   */
  play(from: number, to: number): number;
  end(): void;
}

/**
 * Number of exchanges that the kernel lists and processes as one block. A block fills less than half of an L1 cache.
 */
const BLOCK = 512;
/** Up to this fan-out, the kernel draws the picks of a block ahead. See `drawsAhead` there. */
const MAX_FAN_OUT_AHEAD = 4;
const NO_KEY = { k0: 0, k1: 0 };

/** What the next engine of a host reuses. New large arrays would make V8 collect all garbage every few engines. */
export interface Reused extends MemoryOwner {
  edges?: { readonly neighbors: Uint32Array; readonly reverse: Uint32Array };
}

/**
 * Creates an engine that uses the fast WebAssembly loop. Call it only if `chooseLoop` returns 'fast', 'fast-learning'
 * or 'lanes' for the simulation. Returns null if the kernel does not load, cannot hold the graph, or would not give
 * exactly the same results as the general loop.
 *
 * @param reused an earlier engine that was given the same object must no longer be used
 */
export function createFast(configuration: HostConfiguration, reused: Reused): Engine | null {
  const { graph, start, schedule, faults, behavior = PLAIN, runningFor = 0 } = configuration;
  // Do not use the kernel in browsers. The web UI's content security policy forbids compiling WebAssembly, and browsers
  // report each attempt as a violation.
  if (globalThis.process === undefined) return null;
  // The kernel's minimum does not distinguish -0 from 0.
  if (start.kind === 'values' && start.values.some((value) => Object.is(value, -0))) return null;
  const kernel = loadKernel<KernelFunctions>(FAST, listSettings(configuration), reused);
  if (kernel === null) return null;
  const getReverse = () => reverseOnce(graph, reused);
  const template = createChoice(graph, configuration, getReverse, true);
  const { choice, order, ...state } = createNodes(configuration, template);
  const partners = Math.min(behavior.fanOut, Math.max(1, largestDegree(graph.offsets)));
  const block = Math.ceil(BLOCK / partners);
  const arrays = kernel.place({
    ...state,
    ...listLearned(configuration),
    ...listArrays(configuration, choice, order, block, getReverse),
  });
  if (arrays === null) return null;
  kernel.set({
    nodeCount: graph.nodeCount,
    factor: configuration.priorPartnerFactor,
    patience: behavior.interest?.k ?? 0,
    // The parameter `patience` of `overdue` is unrelated to the patience of a rule of interest.
    backoff: Number(behavior.origin.learning?.parameters.patience ?? 1),
    greatestLost: Math.ceil(toLossThreshold(faults?.loss ?? 0)) - 1,
    // `keptBefore` is a node's protocol state at the time when it wrote its request. Except in synchronous rounds, that
    // state cannot change before the request is processed, so `keptBefore` can share its memory with the current state,
    // `kept`.
    ...(schedule !== 'synchronous' && { keptBefore: arrays.kept.byteOffset }),
  });
  const { protocol } = behavior;
  const { begin, play, end } = kernel.functions;
  const { reverse, startWeights, weights, states, keys, arrivals: places, counts } = arrays;
  const memory = choice.memory && { ...choice.memory, start: startWeights, weights, reverse };
  const nodes = { ...arrays, order, choice: { ...choice, tables: null, memory } };
  const custom = isBuiltIn(behavior) ? null : createCustom(configuration, protocol, arrays);
  const replies = +hasReplies(behavior);

  function runRound({ turns, round, faults, final }: Round, { interests }: Behavior) {
    const { count, nodeKey, key } = turns;
    const used = [nodeKey, key, faults?.lossKey ?? NO_KEY, interests?.coinsOf(round) ?? NO_KEY];
    const tally: RoundTally = { useful: 0, rumors: 0, arrived: 0, arrivals: [] };
    if (faults !== null && states.length > 0) states.set(faults.states);
    for (let at = 0; at < used.length; at++) {
      keys[2 * at] = used[at].k0;
      keys[2 * at + 1] = used[at].k1;
    }
    // A strategy counts rounds from the start of its node.
    begin(final, runningFor + round);
    for (let from = 0; from < count; from += block) {
      const listed = play(from, Math.min(count, from + block));
      custom?.(listed, final, tally);
    }
    end();
    const [exchanges, useful, rumors, lostRequests, lost, arrived] = counts;
    const { arrivals } = tally;
    for (let at = 0; order.hasClocks && at < arrived; at++) arrivals.push(places[at]);
    const messages = exchanges + replies * (exchanges - lostRequests);
    return {
      activity: {
        ...ZERO_COUNTS,
        exchanges,
        useful: useful + tally.useful,
        messages,
        rumors: rumors + tally.rumors,
        lost,
        arrivals,
      },
      arrived: arrived + tally.arrived,
    };
  }

  return createEngine(
    // The kernel takes the place of the learner.
    { ...configuration, behavior: { ...behavior, createLearner: null } },
    nodes,
    (behavior) => (round) => runRound(round, behavior),
    behavior.rule && createLoopLearning(configuration, arrays),
  );
}

function reverseOnce(graph: Graph, reused: Reused): Uint32Array {
  const { neighbors } = graph;
  if (reused.edges?.neighbors !== neighbors)
    reused.edges = { neighbors, reverse: reverseEdges(graph) };
  return reused.edges.reverse;
}

/** Returns the values of the constants in kernel/fast/settings.ts, in order. */
function listSettings(configuration: HostConfiguration): number[] {
  const { aggregate, schedule, memory, weights, rates, faults, behavior = PLAIN } = configuration;
  const { protocol, interest, fanOut, origin, rule } = behavior;
  const rules = ['minimum', 'maximum', 'mean', 'push-sum', 'flow-updating', 'custom'];
  const name = isBuiltIn(behavior) ? origin.protocol.name : 'custom';
  return [
    // The kernel's update rule: the protocol's own if `rules` lists it, and otherwise the rule for the aggregate.
    Math.max(rules.indexOf(aggregate), rules.indexOf(name)),
    SCHEDULES.indexOf(schedule),
    ['none', 'plain', 'complex'].indexOf(memory),
    fanOut,
    protocol.speakers !== 'partner',
    protocol.speakers !== 'initiator',
    hasReplies(behavior),
    weights !== null,
    schedule === 'asynchronous' && rates !== undefined,
    interest !== null,
    interest?.after === 'feedback',
    interest?.by === 'coin',
    (faults?.loss ?? 0) > 0,
    (faults?.outages.length ?? 0) > 0,
    (faults?.partitions.length ?? 0) > 0,
    faults?.partitions[0]?.isOneWay === true,
    hasBalance(configuration),
    [undefined, 'overdue', 'timetable', 'untold'].indexOf(rule?.name),
    hasSlopes(configuration),
  ].map(Number);
}

/**
 * Returns the arrays that the kernel needs in addition to the node state. Arrays that the simulation does not use are
 * empty.
 */
function listArrays(
  { graph, schedule, faults, weights, behavior = PLAIN }: HostConfiguration,
  { tables, memory }: Nodes['choice'],
  { rateTables, hasClocks }: Order,
  block: number,
  getReverse: () => Uint32Array,
) {
  const { nodeCount, offsets, neighbors } = graph;
  const { fanOut, rule } = behavior;
  const { numbers } = behavior.protocol;
  const largest = largestDegree(offsets);
  const synchronousNodes = schedule === 'synchronous' ? nodeCount : 0;
  const listed =
    synchronousNodes > 0
      ? Math.min(synchronousNodes * fanOut, neighbors.length)
      : block * Math.min(fanOut, largest);
  const hasStates = faults !== undefined && faults.outages.length + faults.partitions.length > 0;
  const none = new Uint32Array(0);
  const noNumbers = new Float64Array(0);
  return {
    offsets,
    neighbors,
    reverse: memory?.reverse ?? (numbers.neighbor > 0 || rule ? getReverse() : none),
    /** The alias tables for sampling by weight and by rate. */
    keep: tables?.keep ?? noNumbers,
    alias: tables?.alias ?? none,
    rateKeep: rateTables?.keep ?? noNumbers,
    rateAlias: rateTables?.alias ?? none,
    /**
     * `startWeights` holds the neighbors' weights before the partner memory has lowered them. `weights` holds the
     * current weights, from which a linear scan picks a partner. A scan reads up to 3 entries past the end.
     */
    startWeights: memory?.start ?? noNumbers,
    weights: memory?.weights ?? (fanOut > 1 ? weights : null) ?? noNumbers,
    /** The fault state of each node. See `RoundFaults`. */
    states: new Uint8Array(hasStates ? nodeCount : 0),
    /** The nodes in turn order, for the `shuffled` schedule. */
    turns: new Uint32Array(schedule === 'shuffled' ? nodeCount : 0),
    /**
     * The random 32-bit words for one block of turns. `nodeWords` decide which nodes take the turns; a shuffle needs a
     * word for every node. `pickWords` decide the partners. `requestWords` and `replyWords` decide which messages are
     * lost, if the fan-out is small.
     */
    nodeWords: new Uint32Array(schedule === 'shuffled' ? nodeCount : block),
    pickWords: new Uint32Array(2 * block * Math.min(fanOut, MAX_FAN_OUT_AHEAD)),
    requestWords: new Uint32Array(block * fanOut),
    replyWords: new Uint32Array(block * fanOut),
    /** The exchanges of one block of turns. In a synchronous round, this array holds the exchanges of all blocks. */
    exchanges: new Uint32Array(WORDS_PER_EXCHANGE * listed),
    /**
     * Scratch space for one turn: the neighbors picked so far, the weights of the remaining neighbors, and the running
     * sums of a scan.
     */
    taken: new Uint32Array(fanOut),
    left: new Float64Array(fanOut > 1 ? largest : 0),
    sums: new Float64Array(fanOut > 1 || memory !== null ? largest : 0),
    /**
     * Used only in synchronous rounds. `before` and `keptBefore` hold each node's value and protocol state at the time
     * when it wrote its messages. `contacts` holds each node's number of exchanges in the round.
     */
    before: new Float64Array(synchronousNodes),
    keptBefore: new Float64Array(synchronousNodes * numbers.node),
    contacts: new Uint32Array(synchronousNodes),
    /** For each turn in which a node acquired the final value, the position of that turn within the round. */
    arrivals: new Uint32Array(hasClocks ? nodeCount + 1 : 0),
    /**
     * The round's four random keys, two words each. They are used for choosing nodes, picking partners, losing
     * messages, and the coin tosses that decide whether a node stops spreading a rumor.
     */
    keys: new Uint32Array(8),
    /**
     * The round's counts, in this order: exchanges, useful exchanges, messages that carried a rumor, lost requests,
     * lost messages, and nodes that acquired the final value.
     */
    counts: new Float64Array(6),
  };
}
