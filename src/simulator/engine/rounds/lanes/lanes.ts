import { deriveKey, deriveStreamKey, type Key, Purpose } from '../../../../base/random/index.ts';
import { reverseEdges } from '../../../../graph/index.ts';
import { createChoice } from '../../../../strategies/partners/choice.ts';
import { largestDegree } from '../../../../strategies/partners/sampling.ts';
import type { HostConfiguration } from '../../../model/configuration.ts';
import { type CodedStart, createCodes } from './codes.ts';
import type { RoundsKernel } from './layout.ts';
import { BLOCK, layOut, MAX_LANES, measureRecord } from './layout.ts';

/** The lane counts that the kernel supports. */
export type LaneCount = 1 | 16 | 32;

/** The results of a round, indexed by lane. Entries for lanes without a run are meaningless. */
export interface LaneRounds {
  /** Exchanges of the round that changed a value. */
  readonly useful: ArrayLike<number>;
  /** Exchanges of the round in which at least one node knew the rumor. Meaningless unless `Lanes.hasRumor`. */
  readonly informed: ArrayLike<number>;
  /** Number of nodes that hold the final value. */
  readonly holding: ArrayLike<number>;
}

/** Simulates several repetitions at once, one per vector lane. Each run has the same results as on a `Host`. */
export interface Lanes {
  /** The number of lanes. */
  readonly count: number;
  readonly nodeCount: number;
  /** Whether the runs spread a rumor, so that the only codes are 0 and 1. */
  readonly hasRumor: boolean;
  /** Exchanges per round, in every lane. */
  readonly exchanges: number;
  /**
   * Switches to another configuration that has different neighbor weights but is otherwise the same. No run may be in
   * progress. Returns false, and changes nothing, if any other field of the configuration differs.
   */
  reweigh(configuration: HostConfiguration): boolean;
  /** Begins a repetition (1-based) in a lane. Returns the number of nodes that start with the final value. */
  begin(lane: number, repetition: number): number;
  /** Simulates the next round of all runs. The result is valid until the next call. */
  runRound(): LaneRounds;
  /** Returns the value that all nodes hold once the lane's run has converged. */
  finalOf(lane: number): number;
  /** Returns the current value of each node in a lane. The array is valid until the next call. */
  valuesOf(lane: number): Float64Array;
  /** Returns, for each of the given lanes, the largest number of exchanges in which any node took part. */
  busiest(lanes: readonly number[]): number[];
  /** Ends the run in a lane, so that later rounds skip the lane's random draws. */
  end(lane: number): void;
}

/**
 * The largest node degree for which lanes are used. Picking a neighbor multiplies a random 32-bit word by the degree.
 * Above this degree, JavaScript rounds that product while the kernel computes it exactly, so the two implementations
 * could pick different neighbors.
 */
const MAX_DEGREE = 2 ** 21;

/**
 * Creates the lanes for a simulation that `chooseLoop` assigns to the `lanes` loop. The lanes use the kernel's memory,
 * so any lanes created earlier on the same kernel become invalid. Returns null if the kernel cannot hold the graph or
 * its start values.
 *
 * @param wanted the requested number of lanes. The result may have fewer. It has at most 16 lanes if there are more
 * than 256 possible start values. It has a single lane if there are more than 65,536 possible start values, or if nodes
 * remember earlier partners.
 */
export function createLanes(
  kernel: RoundsKernel,
  configuration: HostConfiguration,
  wanted: LaneCount,
): Lanes | null {
  const codes = createCodes(configuration);
  if (codes === null || largestDegree(configuration.graph.offsets) > MAX_DEGREE) return null;
  const { graph, schedule } = configuration;
  const hasMemory = configuration.memory !== 'none';
  const { nodeCount, offsets } = graph;
  const codeBytes = ([1, 2] as const).find((bytes) => codes.values.length <= 256 ** bytes) ?? 4;
  const count = hasMemory || codeBytes === 4 ? 1 : Math.min(wanted, MAX_LANES / codeBytes);
  const isSynchronous = schedule === 'synchronous';
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const reverse = choice.memory?.reverse;
  const shape = { lanes: count, codeBytes, isSynchronous } as const;
  const areas = layOut(kernel, choice, shape);
  if (areas === null) return null;
  const { records, keys } = areas;
  const { begin, draw, pick, exchange, remember, countHolding, findBusiest } = kernel.functions;
  const runs = Array.from({ length: count }, () => ({ key: { k0: 0, k1: 0 } as Key, round: 0 }));
  const choices = deriveStreamKey(configuration, Purpose.choice);
  const values = new Float64Array(nodeCount);
  let start: CodedStart | null = null;
  // Bit masks with one bit per lane. `running` marks the lanes that have a run, and `beginning` marks the lanes whose
  // start values have not been written yet. Lanes with the same start values are initialized together, in one pass over
  // the node records.
  let running = 0;
  let beginning = 0;
  let exchanges = 0;
  for (let node = 0; node < nodeCount; node++) if (offsets[node + 1] > offsets[node]) exchanges++;

  function writeStart(): void {
    if (beginning !== 0) begin(beginning);
    beginning = 0;
  }

  return {
    count,
    nodeCount,
    hasRumor: configuration.start.kind === 'source',
    exchanges,
    reweigh(other) {
      if (!differsOnlyInWeights(configuration, other)) return false;
      areas.writeWeights(createChoice(graph, other, () => reverse!));
      return true;
    },
    begin(lane, repetition) {
      const next = codes.begin(repetition);
      if (next !== start) {
        writeStart();
        areas.codes.set(next.codes);
      }
      start = next;
      beginning |= 1 << lane;
      running |= 1 << lane;
      if (hasMemory) areas.weights.set(areas.startWeights);
      areas.finals[lane] = start.final;
      runs[lane] = { key: deriveKey([repetition], choices), round: 0 };
      return start.holding;
    },
    runRound() {
      writeStart();
      for (let lane = 0; lane < count; lane++) {
        if (((running >> lane) & 1) === 0) continue;
        const { k0, k1 } = deriveKey([++runs[lane].round], runs[lane].key);
        keys[lane] = k0;
        keys[MAX_LANES + lane] = k1;
      }
      areas.useful.fill(0);
      areas.informed.fill(0);
      areas.holding.fill(0);
      if (isSynchronous) areas.before.set(records);
      for (let from = 0; from < nodeCount; from += BLOCK / count) {
        const to = Math.min(nodeCount, from + BLOCK / count);
        draw(from, to, running);
        if (hasMemory) {
          remember(from, to);
        } else {
          pick(from, to, running);
          exchange(from, to, running);
        }
      }
      countHolding();
      return areas;
    },
    finalOf: (lane) => codes.values[areas.finals[lane]],
    valuesOf(lane) {
      writeStart();
      const stride = measureRecord(shape) / codeBytes;
      for (let node = 0; node < nodeCount; node++) {
        values[node] = codes.values[records[stride * node + lane]];
      }
      return values;
    },
    busiest(lanes) {
      findBusiest(lanes.reduce((bits, lane) => bits | (1 << lane), 0));
      // The kernel counts only the exchanges that a node received. Add one per round, because every node with a
      // neighbor also initiates an exchange in each round.
      return lanes.map((lane) => (exchanges === 0 ? 0 : areas.busiest[lane] + runs[lane].round));
    },
    end(lane) {
      running &= ~(1 << lane);
    },
  };
}

/**
 * Checks whether two configurations are equal in all fields except `weights`. Returns false if only one of them has
 * weights.
 */
function differsOnlyInWeights(first: HostConfiguration, second: HostConfiguration): boolean {
  const [a, b] = [first, second].map(({ graph, weights, ...rest }): Record<string, unknown> => {
    return { ...graph, ...rest, hasWeights: weights !== null };
  });
  return Object.keys({ ...a, ...b }).every((field) => a[field] === b[field]);
}
