/** The fast loop: kernel/fast lists the exchanges of a round, and makes those of built-in protocols, on the arrays of the model. */
import { FAST } from '../../base/gen/kernel.ts';
import { loadKernel } from '../../base/runtime/kernel.ts';
import { reverseEdges } from '../../graph/index.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { lossLimitOf } from '../../model/faults/faults.ts';
import { hasBalance } from '../../model/node/arrays.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { NO_COUNTS } from '../../model/node/counters.ts';
import { hasReplies, PLAIN } from '../../model/node/settings.ts';
import { largestDegree } from '../../model/partners/sampling.ts';
import { SCHEDULES } from '../../model/schedule/schedule.ts';
import type { Order } from '../../model/schedule/turns.ts';
import { createCustom, type Heard, WORDS_AN_EXCHANGE } from './custom.ts';
import { createEngine, createNodes, type Engine, type Nodes, type Round } from './engine.ts';
import { isBuiltIn } from './loops.ts';

interface KernelFunctions {
  /** Begins a round of a run in which all nodes hold `final` in the end. */
  begin(final: number): void;
  /**
   * Plays the turns from..to - 1. In a synchronous round, it only lists their exchanges, and `end` makes them. For a custom
   * protocol, it returns the number of exchanges that it has listed.
   */
  play(from: number, to: number): number;
  end(): void;
}

/** Number of exchanges that are listed at a time. They fill less than half of a first-level cache. */
const BLOCK = 512;
const NO_KEY = { k0: 0, k1: 0 };

/**
 * Creates the engine of a simulation that chooseLoop does not give to the general loop. Returns null if the kernel does not
 * load, cannot hold the graph, or cannot play it exactly.
 */
export function createFast(configuration: HostConfiguration): Engine | null {
  const { graph, start, schedule, faults, behavior = PLAIN } = configuration;
  // The security policy of the page forbids compiling, and browsers report each attempt.
  if (globalThis.process === undefined) return null;
  // The kernel's minimum does not tell -0 from 0.
  if (start.kind === 'values' && start.values.some((value) => Object.is(value, -0))) return null;
  const kernel = loadKernel<KernelFunctions>(FAST, listSettings(configuration));
  if (kernel === null) return null;
  const { choice, order, ...state } = createNodes(configuration);
  const block = Math.ceil(BLOCK / behavior.fanOut);
  const arrays = kernel.place({ ...state, ...listArrays(configuration, choice, order, block) });
  if (arrays === null) return null;
  kernel.set({
    nodeCount: graph.nodeCount,
    factor: configuration.priorPartnerFactor,
    patience: behavior.interest?.k ?? 0,
    greatestLost: Math.ceil(lossLimitOf(faults?.loss ?? 0)) - 1,
    // Unless a round is synchronous, each request is heard before its node changes again.
    ...(schedule !== 'synchronous' && { keptBefore: arrays.kept.byteOffset }),
  });
  const { protocol } = behavior;
  const { begin, play, end } = kernel.functions;
  const { reverse, startWeights, weights, states, keys, arrivals: places, counts } = arrays;
  const memory = choice.memory && { ...choice.memory, start: startWeights, weights, reverse };
  const nodes = { ...arrays, order, choice: { ...choice, tables: null, memory } };
  const custom = isBuiltIn(behavior) ? null : createCustom(configuration, protocol, arrays);
  const replies = +hasReplies(behavior);

  function playRound({ turns, round, faults, final }: Round, { interests }: Behavior) {
    const { count, nodeKey, key } = turns;
    const used = [nodeKey, key, faults?.lossKey ?? NO_KEY, interests?.coinsOf(round) ?? NO_KEY];
    const heard: Heard = { useful: 0, arrived: 0, arrivals: [] };
    if (faults !== null && states.length > 0) states.set(faults.states);
    for (let at = 0; at < used.length; at++) {
      keys[2 * at] = used[at].k0;
      keys[2 * at + 1] = used[at].k1;
    }
    begin(final);
    for (let from = 0; from < count; from += block) {
      const listed = play(from, Math.min(count, from + block));
      custom?.(listed, final, heard);
    }
    end();
    const [exchanges, useful, rumors, lostRequests, lost, arrived] = counts;
    const { arrivals } = heard;
    for (let at = 0; order.hasClocks && at < arrived; at++) arrivals.push(places[at]);
    const messages = exchanges + replies * (exchanges - lostRequests);
    return {
      played: {
        ...NO_COUNTS,
        exchanges,
        useful: useful + heard.useful,
        messages,
        rumors,
        lost,
        arrivals,
      },
      arrived: arrived + heard.arrived,
    };
  }

  return createEngine(configuration, nodes, (behavior) => (round) => playRound(round, behavior));
}

/** Returns the constants of kernel/fast/settings.ts. */
function listSettings(configuration: HostConfiguration): number[] {
  const { aggregate, schedule, memory, weights, rates, faults, behavior = PLAIN } = configuration;
  const { protocol, interest, fanOut, origin } = behavior;
  const rules = ['minimum', 'maximum', 'mean', 'push-sum', 'flow-updating', 'custom'];
  const name = isBuiltIn(behavior) ? origin.protocol.name : 'custom';
  return [
    // A protocol without a rule of its own has that of the aggregate.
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
  ].map(Number);
}

/** Returns what the kernel needs beside the state of nodes. Arrays that a simulation does not need are empty. */
function listArrays(
  { graph, schedule, faults, weights, behavior = PLAIN }: HostConfiguration,
  { tables, memory }: Nodes['choice'],
  { rateTables, hasClocks }: Order,
  block: number,
) {
  const { nodeCount, offsets, neighbors } = graph;
  const { fanOut } = behavior;
  const { numbers } = behavior.protocol;
  const largest = largestDegree(offsets);
  const atOnce = schedule === 'synchronous' ? nodeCount : 0;
  const listed = atOnce > 0 ? Math.min(atOnce * fanOut, neighbors.length) : block * fanOut;
  const hasStates = faults !== undefined && faults.outages.length + faults.partitions.length > 0;
  const none = new Uint32Array(0);
  const noNumbers = new Float64Array(0);
  return {
    offsets,
    neighbors,
    reverse: memory?.reverse ?? (numbers.neighbor > 0 ? reverseEdges(graph) : none),
    /** The alias tables of weights and of rates. */
    keep: tables?.keep ?? noNumbers,
    alias: tables?.alias ?? none,
    rateKeep: rateTables?.keep ?? noNumbers,
    rateAlias: rateTables?.alias ?? none,
    /** The weights from which a memory starts, and those by which a scan picks. A scan reads up to 3 too many. */
    startWeights: memory?.start ?? noNumbers,
    weights: memory?.weights ?? (fanOut > 1 ? weights : null) ?? noNumbers,
    /** See RoundFaults. */
    states: new Uint8Array(hasStates ? nodeCount : 0),
    /** The nodes of a shuffled round. */
    turns: new Uint32Array(schedule === 'shuffled' ? nodeCount : 0),
    /** The draws of a block for its nodes (those of a shuffle for all), its picks and its lost messages. */
    nodeWords: new Uint32Array(schedule === 'shuffled' ? nodeCount : block),
    pickWords: new Uint32Array(block),
    requestWords: new Uint32Array(block * fanOut),
    replyWords: new Uint32Array(block * fanOut),
    /** The exchanges of a block of turns; in a synchronous round, those of all blocks. */
    exchanges: new Uint32Array(WORDS_AN_EXCHANGE * listed),
    /** For one turn: the neighbors that it has picked, the weights of the others, and the running sums of a scan. */
    taken: new Uint32Array(fanOut),
    left: new Float64Array(fanOut > 1 ? largest : 0),
    sums: new Float64Array(fanOut > 1 || memory !== null ? largest : 0),
    /** For a synchronous round: what nodes held and kept when they spoke, and the number of their exchanges. */
    before: new Float64Array(atOnce),
    keptBefore: new Float64Array(atOnce * numbers.node),
    contacts: new Uint32Array(atOnce),
    /** The places of the turns in which a node came to hold the final value. */
    arrivals: new Uint32Array(hasClocks ? nodeCount + 1 : 0),
    /** The two words of the round's keys for nodes, picks, lost messages and coins. */
    keys: new Uint32Array(8),
    /** Of the round: exchanges, useful ones, rumors, lost requests, lost messages and arrivals. */
    counts: new Float64Array(6),
  };
}
