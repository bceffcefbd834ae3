import { reverseEdges } from '../../graph/index.ts';
import { deriveKey, type Key, keyOf, Purpose } from '../../random/index.ts';
import { createChoice } from '../choice.ts';
import type { HostConfiguration } from '../configuration.ts';
import { largestDegree } from '../draws/sampling.ts';
import { type CodedStart, createCodes } from './codes.ts';
import type { RoundsKernel } from './kernel.ts';
import { BLOCK, layOut, VECTOR } from './layout.ts';

/** The state of a lane after a round. */
export interface LaneRound {
  /** Exchanges of the round that changed a value. */
  readonly useful: number;
  /** Number of nodes that hold the final value. */
  readonly holding: number;
}

/** Plays several repetitions of a simulation at once, each in its own lane. Their runs are the same as those of a Host. */
export interface Lanes {
  /** The number of lanes. */
  readonly count: number;
  readonly nodeCount: number;
  /** Exchanges per round, in every lane. */
  readonly exchanges: number;
  /** Begins a repetition (from 1) in a lane. Returns the number of nodes that hold the final value. */
  begin(lane: number, repetition: number): number;
  /** Plays the next round of all lanes. Returns the rounds by lane; those of lanes without a run mean nothing. */
  play(): readonly LaneRound[];
  /** Returns the value that all nodes of a lane hold in the end. */
  finalOf(lane: number): number;
  /** Returns the current values of a lane by node, valid until the next call. */
  valuesOf(lane: number): Float64Array;
  /** Returns the largest number of exchanges in which a node took part, by lane. */
  busiest(): readonly number[];
}

/**
 * Whether lanes can play a simulation. They only make plain exchanges in a fixed order until all nodes agree, and compute
 * no means.
 */
export function isForLanes(
  settings: Pick<HostConfiguration, 'aggregate' | 'schedule' | 'memory'> &
    Partial<Record<'behavior' | 'faults' | 'until', object | null>>,
): boolean {
  const { aggregate, schedule, memory, behavior, faults, until } = settings;
  const isPlain = !behavior && !faults && !until;
  const hasLanes = schedule === 'ascending' || (schedule === 'synchronous' && memory === 'none');
  return isPlain && hasLanes && aggregate !== 'mean';
}

/** Above this degree, the loops in JavaScript round a product that is exact in the kernel. */
const MOST_DEGREE = 2 ** 21;

/**
 * Creates the lanes of a simulation for which isForLanes holds, in the kernel's memory: earlier lanes of the same kernel
 * become invalid. Returns null if the kernel cannot hold the graph or its start values.
 *
 * @param isWide whether to have as many lanes as the start values allow (16, 8 or 1) instead of one. Nodes with memory
 * always have one.
 */
export function createLanes(
  kernel: RoundsKernel,
  configuration: HostConfiguration,
  isWide: boolean,
): Lanes | null {
  const codes = createCodes(configuration);
  if (codes === null || largestDegree(configuration.graph.offsets) > MOST_DEGREE) return null;
  const { graph, schedule } = configuration;
  const hasMemory = configuration.memory !== 'none';
  const { nodeCount, offsets } = graph;
  const codeBytes = ([1, 2] as const).find((bytes) => codes.values.length <= 256 ** bytes) ?? 4;
  const count = isWide && !hasMemory && codeBytes < 4 ? VECTOR / codeBytes : 1;
  const isSynchronous = schedule === 'synchronous';
  const choice = createChoice(graph, configuration, () => reverseEdges(graph));
  const areas = layOut(kernel, choice, { lanes: count, codeBytes, isSynchronous });
  if (areas === null) return null;
  const { records, keys } = areas;
  const { begin, draw, pick, exchange, remember, countHolding, findBusiest } = kernel.functions;
  const runs = Array.from({ length: count }, () => ({ key: { k0: 0, k1: 0 } as Key, round: 0 }));
  const choices = keyOf(configuration, Purpose.choice);
  const values = new Float64Array(nodeCount);
  let start: CodedStart | null = null;
  let exchanges = 0;
  for (let node = 0; node < nodeCount; node++) if (offsets[node + 1] > offsets[node]) exchanges++;

  return {
    count,
    nodeCount,
    exchanges,
    begin(lane, repetition) {
      const next = codes.begin(repetition);
      if (next !== start) areas.codes.set(next.codes);
      start = next;
      begin(lane);
      if (hasMemory) areas.weights.set(areas.startWeights);
      areas.finals[lane] = start.final;
      runs[lane] = { key: deriveKey([repetition], choices), round: 0 };
      return start.holding;
    },
    play() {
      for (let lane = 0; lane < count; lane++) {
        const { k0, k1 } = deriveKey([++runs[lane].round], runs[lane].key);
        keys[lane] = k0;
        keys[VECTOR + lane] = k1;
      }
      areas.useful.fill(0);
      areas.holding.fill(0);
      if (isSynchronous) areas.before.set(records);
      for (let from = 0; from < nodeCount; from += BLOCK / count) {
        const to = Math.min(nodeCount, from + BLOCK / count);
        draw(from, to);
        if (hasMemory) {
          remember(from, to);
        } else {
          pick(from, to);
          exchange(from, to);
        }
      }
      countHolding();
      return runs.map((_, lane) => ({
        useful: areas.useful[lane],
        holding: areas.holding[lane],
      }));
    },
    finalOf: (lane) => codes.values[areas.finals[lane]],
    valuesOf(lane) {
      for (let node = 0; node < nodeCount; node++) {
        values[node] = codes.values[records[2 * count * node + lane]];
      }
      return values;
    },
    busiest() {
      findBusiest();
      // Every node with a neighbor initiates an exchange in each round.
      return runs.map(({ round }, lane) => (exchanges === 0 ? 0 : areas.busiest[lane] + round));
    },
  };
}
