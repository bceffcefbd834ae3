import type { Key } from '../base/random/index.ts';
import type { HostConfiguration } from '../model/configuration.ts';
import type { Damage } from '../model/faults/sum-balance.ts';
import type { Played, Progress } from '../model/node/progress.ts';
import { createTurns } from '../model/schedule/turns.ts';
import { createEngine, type Engine } from './rounds/engine.ts';
import { createAtOnce, playAtOnce } from './rounds/fast/at-once.ts';
import { playInTurn, playLossy } from './rounds/fast/in-turn.ts';
import { createEach } from './rounds/general.ts';

/** A host with nodes. This is the one interface through which runs are played. */
export interface Host {
  configure(configuration: HostConfiguration): Promise<void>;
  /** Begins a run (repetition counts from 1): sets the start values and clears participations and memory. */
  reset(repetition: number): Promise<Progress>;
  /** Plays one round (counted from 1). */
  play(round: number): Promise<Played & Progress>;
  /** Returns the current values by node, valid until the next call. */
  values(): Promise<Float64Array>;
  /** Returns the number of exchanges of this run in which each node took part, valid until the next call. */
  participations(): Promise<Uint32Array>;
  /**
   * Returns the time of an exchange by its place in the order of a round, in rounds since the start of the run. Only
   * valid with the schedule asynchronous. Hosts that do not support it have no such method.
   */
  timeOf?(round: number, place: number): Promise<number>;
  /**
   * Returns what simulated faults have done to the nodes, valid until the next call. Hosts that do not support faults
   * have no such method.
   */
  damage?(): Promise<Damage>;
  stop(): Promise<void>;
}

/** Creates a host with all nodes of the graph in this process. */
export function createHost(): Host {
  let rounds: ReturnType<typeof createRounds> | null = null;
  const configured = () => {
    if (rounds === null) throw new Error('the host is not configured');
    return rounds;
  };
  return {
    async configure(configuration) {
      rounds = createRounds(configuration);
    },
    async reset(repetition) {
      return configured().reset(repetition);
    },
    async play(round) {
      return configured().play(round);
    },
    async values() {
      return configured().nodes.values;
    },
    async participations() {
      return configured().nodes.participations;
    },
    async timeOf(round, place) {
      return configured().order.timeOf(round, place);
    },
    async damage() {
      return configured().damage();
    },
    async stop() {
      rounds = null;
    },
  };
}

/** Number of turns that are prepared at a time: their arrays fill half of a first-level cache. */
const BLOCK = 2048;
/** The same with memory: the data that these turns read fits into a second-level cache. */
const MEMORY_BLOCK = 128;

/** Creates an engine that plays whole rounds. */
function createRounds(configuration: HostConfiguration) {
  const engine = createEngine(configuration);
  const { nodes, order, reset, progress, damage } = engine;
  const playRound = createPlayRound(engine, configuration);
  return {
    nodes,
    order,
    reset,
    damage,
    play: (round: number): Played & Progress => ({
      ...playRound(order.begin(round), round),
      ...progress(),
    }),
  };
}

/** Returns the function that plays a round: a fast loop, unless nodes do more than the plain exchange. */
function createPlayRound(
  engine: Engine,
  { graph: { nodeCount }, schedule, memory }: HostConfiguration,
): (key: Key, round: number) => Played {
  const { behavior, losses } = engine;
  if (behavior !== null) {
    const playEach = createEach(engine, behavior, schedule);
    return (key, round) => playEach(key, round, null);
  }
  if (schedule === 'synchronous') {
    const turns = createTurns(nodeCount);
    const atOnce = createAtOnce(nodeCount);
    return (key) => playAtOnce(engine, turns, atOnce, key);
  }
  const block = createTurns(Math.min(nodeCount, memory === 'none' ? BLOCK : MEMORY_BLOCK));
  if (losses === null) return (key) => playInTurn(engine, block, key);
  const length = block.initiators.length;
  const lossy = {
    turns: block,
    asked: new Uint8Array(length),
    answered: new Uint8Array(length),
    arrived: new Uint8Array(length),
  };
  return (key, round) => playLossy(engine, losses, lossy, key, round);
}
