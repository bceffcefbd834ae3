import { hexToBytes } from '@noble/hashes/utils.js';
import { runCallback } from '../base/log.ts';
import { deriveStreamKey, integer, Purpose } from '../base/random/index.ts';
import { drawSeed, wordsOfHash } from '../base/random/seeds.ts';
import type { PickWeights } from '../strategies/partners/partners.ts';
import { RANDOM_START_MAXIMUM } from './defaults.ts';
import { type Change, createValueHistory, type ValueHistory } from './history.ts';
import { createPicker, type Picker, type PickerSnapshot } from './picker.ts';
import type { NodeSettings } from './settings.ts';
import { locateRun, type RunPosition } from './state.ts';
import type { NodeWeights } from './weights.ts';

/** The settings that a runner may change when it begins a simulation. */
export interface SimulationSettings
  extends Pick<NodeSettings, 'repetitions' | 'seed' | 'graphHash' | 'index' | 'value'> {
  readonly runnerId?: string;
  /** The number of runs to skip. Default: 0. */
  readonly skippedRuns?: number;
  /** Whether each node of the graph weights all its neighbors equally. Default: a guess. */
  readonly isUniform?: boolean;
}

/** The length of the history of a node that has a period, whose run never ends. */
const MAX_HISTORY = 1000;

/** All of a node's state that its settings do not determine. */
export interface NodeSnapshot extends RunPosition, PickerSnapshot {
  readonly seed: number;
  readonly simulation: SimulationSettings;
  /** The number of its turns in this run. */
  readonly round: number;
  readonly participations: number;
  /** The first value of its history and each later change. Most exchanges change nothing, so this stays short. */
  readonly changes: readonly Change[];
}

/** The state of a node service. It picks partners and keeps the smaller of two values. It does no I/O. */
export interface GossipNode extends Pick<Picker, 'lastPick'> {
  readonly name: string;
  /** The seed that it was started with, or else the one that it drew. */
  readonly seed: number;
  /** Returns the id of the runner that configured it last, or an empty string. */
  runnerId(): string;
  position(): RunPosition;
  /** Returns the number of its turns since the last reset. */
  turns(): number;
  /** Returns the weight of each neighbor for the next pick. */
  weights(): PickWeights;
  /** Describes the first error of its strategy in this run. Empty if there was none. */
  failure(): string;
  /** Returns the current value, an int32. */
  value(): number;
  /** Returns when the value last changed, or else when the node started, as a time of `Date.now()`. */
  changedAt(): number;
  /** Returns the number of its exchanges since the last reset. */
  participations(): number;
  /**
   * Returns the start value and the value after each of these exchanges, or only the last `limit` values. A node with a
   * period keeps only the last `MAX_HISTORY`.
   */
  history(limit?: number): number[];
  /** Returns the names of its current neighbors, in the order of `weights`. */
  neighbors(): readonly string[];
  /** Replaces its neighbors. Only a strategy knows the layout of what it has learned, so it begins anew. */
  setNeighbors(names: readonly string[]): void;
  isNeighbor(name: string): boolean;
  /** Takes the next turn of the run, and returns the name of the picked neighbor. Empty if it has none. */
  pick(): string;
  /** Takes the next turn without a pick. */
  rest(): void;
  /** Returns the neighbor of the next `pick`, or undefined if an exchange before it could change the weights. */
  nextPartner(): string | undefined;
  /**
   * Applies an exchange with a partner that has the given value, and returns this node's new value. A partner that is
   * not a neighbor can also change the value, but has no selection weight for an algorithm with memory to lower.
   *
   * @param sent the value with which this node called, if it initiated the exchange
   */
  meet(partner: string, value: number, sent?: number): number;
  /** Counts a failed call as a contact for memory, as a simulation does. Otherwise, memory comes to prefer the dead. */
  miss(partner: string): void;
  /**
   * Starts the next run, restoring the start value and the original weights. After `repetitions` runs, the node
   * advances to the next combination of parameters. After the last combination, it keeps using that combination.
   */
  reset(): void;
  /** Goes to the first run that is not skipped. Without a seed, the node uses `seed`. */
  configure(settings: SimulationSettings): void;
  /** Returns the state from which `createNode` can continue. */
  snapshot(): NodeSnapshot;
}

/**
 * Creates the node that the settings describe.
 *
 * As in an in-memory simulation, each random draw depends on (seed, graph, repetition, round, node), and each call to
 * `pick` counts as one round. The node therefore has the same start value and picks the same partners as in an
 * in-memory simulation, provided that:
 *
 * - `seed`, `graphHash` and `index` are those of the simulation,
 * - the neighbors are in the order of the graph's nodes, and
 * - each node has one turn per round, and for a strategy that learns, they take them one at a time in ascending order.
 *
 * If all nodes of a graph have uniform weights, an in-memory simulation uses fewer random bits per draw. A node knows
 * only its own weights, so unless its runner sets `isUniform`, a pick can differ with the probability degree / 2^32.
 *
 * @param restored the snapshot of a node that had the same settings
 */
export function createNode(
  settings: NodeSettings,
  weights: NodeWeights,
  restored?: NodeSnapshot,
): GossipNode {
  const { name, log, period, repetitions, graphHash, index } = settings;
  const firstNeighbors = settings.neighbors.map((neighbor) => neighbor.name);
  const { executions } = weights;
  const seed = settings.seed ?? restored?.seed ?? drawSeed();
  const maxHistory = period === undefined ? Infinity : MAX_HISTORY;

  let neighbors: readonly string[] = firstNeighbors;
  let slots = toSlots(neighbors);
  let current: SimulationSettings;
  let simulation: { seed: number; graphWords: number[] };
  let first: number;
  let execution: number;
  let picker: Picker;
  let repetition: number;
  let round: number;
  let history: ValueHistory;

  function configure(given: SimulationSettings): void {
    current = given;
    const graphWords = given.graphHash ? wordsOfHash(hexToBytes(given.graphHash)) : [];
    simulation = { seed: given.seed ?? seed, graphWords };
    first = given.value ?? settings.value ?? drawStartValue(simulation, given.index);
    const position = locateRun(given.skippedRuns ?? 0, given.repetitions, executions.length);
    beginExecution(position.execution - 1, position.repetition);
  }

  function beginExecution(next: number, firstRepetition = 1): void {
    execution = next;
    const { index, isUniform } = current;
    picker = createPicker(settings, weights, execution, { ...simulation, index, isUniform });
    beginRun(firstRepetition);
  }

  function beginRun(next: number): void {
    repetition = next;
    round = 0;
    history = createValueHistory({ participations: 0, changes: [[0, first]] }, maxHistory);
    picker.begin(repetition, first);
  }

  function restore(snapshot: NodeSnapshot): void {
    beginExecution(snapshot.execution - 1, snapshot.repetition);
    round = snapshot.round;
    history = createValueHistory(snapshot, maxHistory);
    picker.restore(snapshot);
  }

  function setNeighbors(names: readonly string[]): void {
    neighbors = names;
    slots = toSlots(names);
    // With the same draws, each new picker would rank the same neighbor first.
    const draws = { ...simulation, seed: drawSeed(), index: current.index };
    const row = weights.forNeighbors(names);
    picker = createPicker({ ...settings, neighbors }, row, execution, draws);
    picker.begin(repetition, history.latest());
  }

  configure(restored?.simulation ?? { repetitions, graphHash, index });
  if (restored !== undefined) restore(restored);
  let changedAt = Date.now();

  /** Runs an update of the state, and reports a change of the value. */
  function update(apply: () => void): void {
    const before = history.latest();
    apply();
    if (history.latest() === before) return;
    changedAt = Date.now();
    reportChange(history.latest(), settings);
  }

  function reset(): void {
    if (repetition >= current.repetitions && execution + 1 < executions.length) {
      beginExecution(execution + 1);
      return;
    }
    if (repetition === current.repetitions && executions.length > 1)
      log('Reset was called after the last run: running the last combination of parameters again');
    beginRun(repetition + 1);
  }

  return {
    name,
    seed,
    configure: (given) => update(() => configure(given)),
    reset: () => update(reset),
    runnerId: () => current.runnerId ?? '',
    position: () => ({ execution: execution + 1, repetition }),
    turns: () => round,
    weights: () => picker.weights(round + 1, history.latest()),
    failure: () => picker.failure(),
    value: () => history.latest(),
    changedAt: () => changedAt,
    participations: () => history.participations(),
    history: (limit = Infinity) => history.list(limit),
    neighbors: () => neighbors,
    setNeighbors,
    isNeighbor: (name) => slots.has(name),

    snapshot: () => ({
      seed,
      simulation: current,
      execution: execution + 1,
      repetition,
      round,
      ...history.snapshot(),
      // A restored node begins with the neighbors of its settings.
      ...(neighbors === firstNeighbors ? picker.snapshot() : { weights: null }),
    }),

    pick() {
      round++;
      return neighbors.length === 0 ? '' : neighbors[picker.pick(round, history.latest())];
    },
    rest: () => void round++,
    lastPick: () => picker.lastPick(),
    nextPartner: () => neighbors[picker.predict(round + 1) ?? -1],
    miss: (partner) => picker.miss(slots.get(partner)!),

    meet(partner, value, sent) {
      const before = history.latest();
      const after = Math.min(before, value);
      update(() => history.add(after));
      const slot = slots.get(partner);
      const isInitiator = sent !== undefined;
      // News that arrived while the node waited for this reply has not reached the partner.
      const own = sent ?? before;
      const shared = Math.min(own, value);
      picker.meet({ slot, isInitiator, turns: round, hasChanged: after !== before, own, shared });
      return after;
    },
  };
}

function drawStartValue(simulation: Parameters<typeof deriveStreamKey>[0], index: number): number {
  const { k0, k1 } = deriveStreamKey(simulation, Purpose.start);
  return integer(k0, k1, index, RANDOM_START_MAXIMUM + 1);
}

function toSlots(names: readonly string[]): Map<string, number> {
  return new Map(names.map((name, slot) => [name, slot]));
}

function reportChange(value: number, { onChange, log }: NodeSettings): void {
  if (onChange !== undefined) runCallback('onChange', () => onChange(value), log);
}
