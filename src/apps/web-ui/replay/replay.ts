import { RunEnding } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  createHost,
  createSteps,
  type ExplainedPick,
  type RoundExchanges,
  type Steps,
} from '../../../simulator/engine/index.ts';
import type { Pause } from '../../../simulator/engine/rounds/nodes.ts';
import { type HostConfiguration, isOver, type Progress } from '../../../simulator/model/index.ts';
import { createYield } from './yield.ts';

/** The settings of a run. */
export interface ReplaySettings {
  readonly host: HostConfiguration;
  /** Maximum number of rounds. */
  readonly maxRounds: number;
}

/** The state of all nodes at the start of a run, or after a round. */
export interface Snapshot {
  readonly values: Float64Array;
  /** See `LocalHost.stopped`. */
  readonly stopped?: Uint8Array;
  /** Set after the last round of a run that has not converged. */
  readonly ending?: RunEnding;
}

/**
 * A run that is simulated again from its seed, so that users can explore it. Seeking forward simulates only the rounds
 * between the current round and the target. Seeking backward restarts the run. Asking for the history of a different
 * node also restarts it.
 *
 * During long computations, the methods let other tasks run, and throw the signal's reason if the signal has aborted.
 * Concurrent calls are executed one after another, except for calls of `snapshots`.
 */
export interface Replay {
  readonly configuration: HostConfiguration;
  /**
   * Yields the state of all nodes at the start and after each round. Each array is valid until the next one is
   * requested.
   */
  snapshots(signal?: AbortSignal): AsyncGenerator<Snapshot>;
  /** Returns the values after a round, or null if the run ends before that round. */
  values(round: number, signal?: AbortSignal): Promise<Float64Array | null>;
  /** Returns the exchanges of a round (numbered from 1), or null if the run ends before that round. */
  exchanges(round: number, signal?: AbortSignal): Promise<RoundExchanges | null>;
  /** Returns the history of a node up to a round, or null if the run ends before that round. */
  node(
    node: number,
    round: number,
    nameOf: (node: number) => string,
    signal?: AbortSignal,
  ): Promise<NodeHistory | null>;
  /** Like `node`, but stops after the first `exchange` exchanges (at least 1) of the round. */
  nodeWithin(
    node: number,
    position: { readonly round: number; readonly exchange: number },
    nameOf: (node: number) => string,
    signal?: AbortSignal,
  ): Promise<NodeHistory | null>;
}

/** Creates the replay of one run. `repetition` is the number of the run, starting at 1. */
export function createReplay({ host, maxRounds }: ReplaySettings, repetition: number): Replay {
  let steps: Steps | null = null;
  let recorder: NodeRecorder | null = null;
  let round = 0;
  let hasEnded = false;
  let last: Promise<unknown> = Promise.resolve();

  /**
   * Checks whether the run ends after this many rounds. A run has at least one round, even if all start values are
   * equal.
   */
  const endsAfter = (completedRounds: number, progress: Progress) =>
    completedRounds > 0 && (isOver(progress) || completedRounds >= maxRounds);

  async function begin(node: number | null, pause: Pause): Promise<Steps> {
    steps ??= createSteps(host);
    // If the reset is aborted, no call can continue from it.
    round = Infinity;
    await steps.reset(repetition, node, pause);
    recorder = node === null ? null : createNodeRecorder(steps, node);
    round = 0;
    hasEnded = false;
    return steps;
  }

  /**
   * Advances the run to the round `target`, and records the history of `node` unless `node` is null. Returns null if
   * the run ends before that round.
   */
  async function reach(target: number, node: number | null, signal?: AbortSignal) {
    const canContinue =
      steps !== null && round <= target && (node === null || recorder?.node === node);
    const yieldIfDue = createYield(signal);
    const activeSteps = canContinue
      ? steps!
      : await begin(node ?? recorder?.node ?? null, yieldIfDue);
    for (await yieldIfDue(); round < target && !hasEnded; await yieldIfDue()) {
      const progress = activeSteps.runRound(round + 1);
      round++;
      recorder?.record(round);
      hasEnded = endsAfter(round, progress);
    }
    return round === target ? activeSteps : null;
  }

  /**
   * Starts `work` only after all earlier calls have finished. The calls share one run, and each may move it to a
   * different round.
   */
  function serialize<T>(work: () => Promise<T>): Promise<T> {
    const done = last.then(work);
    last = done.catch(() => {});
    return done;
  }

  async function* snapshots(signal?: AbortSignal): AsyncGenerator<Snapshot> {
    const yieldIfDue = createYield(signal);
    const historyHost = createHost();
    await historyHost.configure(host);
    let progress = await historyHost.reset(repetition, yieldIfDue);
    for (let completedRounds = 0; ; progress = await historyHost.runRound(++completedRounds)) {
      await yieldIfDue();
      const isLast = endsAfter(completedRounds, progress);
      const ending = isLast ? findEnding(progress) : undefined;
      yield { values: await historyHost.values(), stopped: historyHost.stopped(), ending };
      if (isLast) return;
    }
  }

  return {
    configuration: host,
    snapshots,
    values: (target, signal) =>
      serialize(async () => (await reach(target, null, signal))?.values.slice() ?? null),
    exchanges: (target, signal) =>
      serialize(async () => {
        const seen = (await reach(target, null, signal))?.exchanges();
        return seen === undefined ? null : copyExchanges(seen);
      }),
    node: (node, target, nameOf, signal) =>
      serialize(async () =>
        (await reach(target, node, signal)) === null ? null : recorder!.history(nameOf),
      ),
    nodeWithin: (node, { round: target, exchange }, nameOf, signal) =>
      serialize(async () => {
        const activeSteps = await reach(target - 1, node, signal);
        if (activeSteps === null || hasEnded) return null;
        // The recorder will lack the rest of the round, so no call can continue from it.
        round = Infinity;
        const recordNow = () => {
          recorder!.record(target);
          return recorder!.history(nameOf);
        };
        let history: NodeHistory | undefined;
        activeSteps.runRound(target, () => {
          if (activeSteps.exchanges().initiators.length === exchange) history = recordNow();
        });
        return history ?? recordNow();
      }),
  };
}

/** Returns why a run has ended with this progress, unless it has converged. */
function findEnding({ converged, cutOff }: Progress): RunEnding | undefined {
  if (converged) return undefined;
  return cutOff === undefined ? RunEnding.ROUND_LIMIT : RunEnding.CUT_OFF;
}

/** Copies the exchanges, since the next round overwrites them. */
function copyExchanges(seen: RoundExchanges): RoundExchanges {
  return {
    initiators: seen.initiators.slice(),
    partners: seen.partners.slice(),
    initiatorsBefore: seen.initiatorsBefore.slice(),
    partnersBefore: seen.partnersBefore.slice(),
    initiatorsAfter: seen.initiatorsAfter.slice(),
    partnersAfter: seen.partnersAfter.slice(),
    fates: seen.fates.slice(),
  };
}

/** The history of one node up to a round. */
export interface NodeHistory {
  /** The node's value at the start and after each round. */
  readonly values: readonly number[];
  readonly participations: number;
  /** The weights for the node's next choice of partner, one per neighbor. */
  readonly weights: Float64Array;
  /** The neighbors that the node has had exchanges with, ordered by node index. */
  readonly meetings: readonly NeighborExchanges[];
  /** The node's last choice of partner, or null if it has not chosen yet. */
  readonly choice: ExplainedPick | null;
}

/** The exchanges between a node and one neighbor. */
interface NeighborExchanges {
  readonly node: number;
  /**
   * `initiated` counts the exchanges that the inspected node initiated with this neighbor. `answered` counts the
   * exchanges that the neighbor initiated with the inspected node.
   */
  readonly initiated: number;
  readonly answered: number;
  readonly lastRound: number;
}

/** Collects the history of one node during a run. */
interface NodeRecorder {
  readonly node: number;
  /** Must be called once for each round: after it, or where the history ends within it. */
  record(round: number): void;
  history(nameOf: (node: number) => string): NodeHistory;
}

/**
 * Creates the recorder for a run that has just begun. `steps` must have been reset to record the partner choices of
 * `node`.
 */
function createNodeRecorder(steps: Steps, node: number): NodeRecorder {
  const values = [steps.values[node]];
  const met = new Map<number, { initiated: number; answered: number; lastRound: number }>();

  function meetingWith(other: number, round: number) {
    const meeting = met.get(other) ?? { initiated: 0, answered: 0, lastRound: round };
    meeting.lastRound = round;
    met.set(other, meeting);
    return meeting;
  }

  function meet({ initiators, partners, fates }: RoundExchanges, round: number): void {
    for (let turn = 0; turn < initiators.length; turn++) {
      if (initiators[turn] === node) meetingWith(partners[turn], round).initiated++;
      // If the request was lost, the partner never learns of the exchange.
      else if (partners[turn] === node && fates[turn] !== 'request lost')
        meetingWith(initiators[turn], round).answered++;
    }
  }

  return {
    node,
    record(round) {
      values.push(steps.values[node]);
      meet(steps.exchanges(), round);
    },
    history(nameOf) {
      const meetings = Array.from(met, ([other, meeting]) => ({ node: other, ...meeting }));
      return {
        values: [...values],
        participations: steps.participations[node],
        weights: steps.weightsOf(node),
        meetings: meetings.sort((a, b) => a.node - b.node),
        choice: steps.explain(nameOf),
      };
    },
  };
}
