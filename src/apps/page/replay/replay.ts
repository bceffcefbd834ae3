import { createHost, createSteps, type RoundExchanges, type Steps } from '../../../engine/index.ts';
import type { HostConfiguration, Progress } from '../../../model/index.ts';
import { createStoryTeller, type NodeStory, type StoryTeller } from './node-history.ts';
import { createBreath } from './yield.ts';

/** The settings of a run. */
export interface ReplaySettings {
  readonly host: HostConfiguration;
  /** Maximum number of rounds. */
  readonly maxRounds: number;
}

/**
 * A run that is played again from its seed for users who explore it. Going forward costs only the rounds in between.
 * Going back, or to another node's story, starts over. Long computations let other tasks run, and throw the signal's
 * reason once it aborts. Parallel calls are answered one after the other, except for histories.
 */
export interface Replay {
  readonly configuration: HostConfiguration;
  /** Yields the values of all nodes at the start and after each round. Each array is valid until the next one. */
  history(signal?: AbortSignal): AsyncGenerator<Float64Array>;
  /** Returns the values after a round; null if the run ends before it. */
  values(round: number, signal?: AbortSignal): Promise<Float64Array | null>;
  /** Returns the exchanges of a round (from 1); null if the run ends before it. */
  exchanges(round: number, signal?: AbortSignal): Promise<RoundExchanges | null>;
  /** Returns the story of a node up to a round; null if the run ends before it. */
  node(
    node: number,
    round: number,
    nameOf: (node: number) => string,
    signal?: AbortSignal,
  ): Promise<NodeStory | null>;
}

/** Creates the replay of a repetition, counted from 1. */
export function createReplay({ host, maxRounds }: ReplaySettings, repetition: number): Replay {
  let steps: Steps | null = null;
  let story: StoryTeller | null = null;
  let round = 0;
  let isOver = false;
  let last: Promise<unknown> = Promise.resolve();

  /** A run has at least one round, even if all values are equal. */
  const endsAfter = (played: number, { converged }: Progress) =>
    played > 0 && (converged || played >= maxRounds);

  function begin(node: number | null): Steps {
    steps ??= createSteps(host);
    steps.reset(repetition, node);
    story = node === null ? null : createStoryTeller(steps, node);
    round = 0;
    isOver = false;
    return steps;
  }

  /** Plays up to a round and records the story of a node if one is given. Returns null if the run ends before it. */
  async function reach(target: number, node: number | null, signal?: AbortSignal) {
    const isHere = steps !== null && round <= target && (node === null || story?.node === node);
    const playing = isHere ? steps! : begin(node ?? story?.node ?? null);
    const breathe = createBreath(signal);
    for (await breathe(); round < target && !isOver; await breathe()) {
      const progress = playing.play(round + 1);
      round++;
      story?.hear(round);
      isOver = endsAfter(round, progress);
    }
    return round === target ? playing : null;
  }

  /** Runs one call at a time, since each moves the run to another round. */
  function inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = last.then(work);
    last = done.catch(() => {});
    return done;
  }

  return {
    configuration: host,
    async *history(signal) {
      const own = createHost();
      const breathe = createBreath(signal);
      await own.configure(host);
      let progress = await own.reset(repetition);
      for (let played = 0; ; progress = await own.play(++played)) {
        await breathe();
        yield await own.values();
        if (endsAfter(played, progress)) return;
      }
    },
    values: (target, signal) =>
      inTurn(async () => (await reach(target, null, signal))?.values.slice() ?? null),
    exchanges: (target, signal) =>
      inTurn(async () => {
        const seen = (await reach(target, null, signal))?.exchanges();
        return seen === undefined ? null : copyOf(seen);
      }),
    node: (node, target, nameOf, signal) =>
      inTurn(async () =>
        (await reach(target, node, signal)) === null ? null : story!.tell(nameOf),
      ),
  };
}

/** Copies the exchanges, since the next round overwrites them. */
function copyOf(seen: RoundExchanges): RoundExchanges {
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
