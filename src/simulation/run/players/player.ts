import { createHost } from '../../../engine/host.ts';
import type { LaneCount, Lanes, RoundsKernel } from '../../../engine/index.ts';
import type { LiveMeasurements } from '../../../engine/live/judge.ts';
import { createLanes } from '../../../engine/rounds/lanes/lanes.ts';
import { loadRoundsKernel } from '../../../engine/rounds/lanes/layout.ts';
import { chooseLoop } from '../../../engine/rounds/loops.ts';
import type { HostConfiguration } from '../../../model/index.ts';
import { createCutOff } from '../../../model/node/cut-off.ts';
import {
  type ListenTo,
  type OnResult,
  type OnRound,
  playLanes,
  playRun,
  type RunSettings,
  type TimedListeners,
} from './play-run.ts';
import type { RunResult } from './tally.ts';

/** The setup that all runs of an execution on a graph share. */
export interface RunSetup {
  readonly host: HostConfiguration;
  readonly run: RunSettings;
}

/** Plays runs. */
export interface Player {
  /** Number of runs that it can play at a time. */
  readonly atOnce: number;
  play(setup: RunSetup, repetition: number, onRound?: OnRound): Promise<RunResult>;
  /**
   * Plays several repetitions together. They may end in any order. Absent if the player does not gain by it.
   */
  playAll?(
    setup: RunSetup,
    repetitions: readonly number[],
    done: OnResult<RunResult>,
    listenTo?: ListenTo,
  ): Promise<void>;
  /** Plays a live run. Absent if the player has no hosts. */
  playLive?(
    setup: RunSetup,
    repetition: number,
    onProgress?: TimedListeners['onProgress'],
  ): Promise<LiveMeasurements>;
  /** Stops immediately, together with the runs in progress. */
  close(): Promise<void>;
}

/** Fewer repetitions are faster one by one, since lanes without a run take the same time as the others. */
const FEWEST_TOGETHER = 7;
/** On more nodes, one lane is faster than many, since its records fit into the processor's cache. */
const MOST_NODES_TOGETHER = 2 ** 19;
/** On more nodes, 16 lanes are faster than 32, for the same reason. */
const MOST_NODES_WIDE = 2 ** 13;

/** Returns the number of lanes that plays these repetitions in the shortest time. */
function chooseLanes(repetitions: number, nodeCount: number): LaneCount {
  if (repetitions < FEWEST_TOGETHER || nodeCount > MOST_NODES_TOGETHER) return 1;
  return repetitions > 3 * 16 && nodeCount <= MOST_NODES_WIDE ? 32 : 16;
}

/** Creates a player that runs in this thread. GOSSIP_KERNEL=js makes it play all runs in JavaScript. */
export function createPlayer(): Player {
  const host = createHost();
  const abort = new AbortController();
  const { signal } = abort;
  let configured: RunSetup | null = null;
  let kernel: RoundsKernel | null = null;
  let prepared: { setup: RunSetup; wanted: LaneCount; lanes: Lanes | null } | null = null;

  function lanesFor(setup: RunSetup, repetitions: number): Lanes | null {
    const { nodeCount } = setup.host.graph;
    if (chooseLoop(setup.host, repetitions) !== 'lanes') return null;
    kernel ??= loadRoundsKernel();
    const wanted = chooseLanes(repetitions, nodeCount);
    if (
      prepared?.wanted === wanted &&
      (prepared.setup === setup || prepared.lanes?.reweigh(setup.host))
    ) {
      prepared.setup = setup;
    } else {
      prepared = { setup, wanted, lanes: kernel && createLanes(kernel, setup.host, wanted) };
    }
    return prepared.lanes;
  }

  async function play(setup: RunSetup, repetition: number, onRound?: OnRound): Promise<RunResult> {
    if (configured !== setup) await host.configure(setup.host);
    configured = setup;
    return playRun(host, setup.run, repetition, signal, onRound);
  }

  return {
    atOnce: 1,
    play,
    async playAll(setup, repetitions, done, listenTo) {
      const lanes = lanesFor(setup, repetitions.length);
      if (lanes === null) return playEach(play)(setup, repetitions, done, listenTo);
      const cutOff = setup.host.endsCutOff && createCutOff(setup.host);
      await playLanes(lanes, { ...setup.run, cutOff }, repetitions, done, listenTo, signal);
    },
    async close() {
      abort.abort();
      await host.stop();
    },
  };
}

/** Returns a function that plays repetitions one after the other. */
export function playEach(play: Player['play']): NonNullable<Player['playAll']> {
  return async (setup, repetitions, done, listenTo) => {
    for (const repetition of repetitions) {
      await done(repetition, await play(setup, repetition, listenTo?.(repetition)));
    }
  };
}
