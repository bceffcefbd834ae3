import type { Membership } from '../measurements.ts';

/** The stages of detecting a crash. Reaching a stage implies all earlier stages. */
export const FIRST_SUSPECT = 0;
export const FIRST_DEAD = 1;
export const ALL_DEAD = 2;

/** Measures how long it takes to detect crashes. Times are microseconds since the nodes started. */
export interface Detections {
  add(node: number, time: number): void;
  /**
   * Records that the detection of a node's crash has reached a stage. Does nothing if it had already reached that
   * stage.
   */
  reach(node: number, stage: number, time: number): void;
  /** Stops tracking the crash of a node that has recovered. */
  drop(node: number): void;
  end(): Pick<Membership, 'crashes' | 'detected' | 'times'>;
}

interface Crash {
  readonly at: number;
  /** The time from the crash to each stage reached so far. */
  readonly times: number[];
}

/** Creates the crash detection tracker for a run, with no crashes yet. */
export function createDetections(): Detections {
  const watched = new Map<number, Crash>();
  const stages = [FIRST_SUSPECT, FIRST_DEAD, ALL_DEAD].map(() => ({ count: 0, total: 0 }));
  let crashes = 0;

  function drop(node: number): void {
    const crash = watched.get(node);
    watched.delete(node);
    // Ignore a crash whose detection took no time at all. That happens if every node that knew the crashed node went
    // down with it, so there was nothing to detect.
    if (crash === undefined || crash.times[ALL_DEAD] === 0) return;
    crashes++;
    for (const [stage, time] of crash.times.entries()) {
      stages[stage].count++;
      stages[stage].total += time;
    }
  }

  return {
    add: (node, at) => void watched.set(node, { at, times: [] }),
    reach(node, stage, time) {
      const crash = watched.get(node);
      while (crash !== undefined && crash.times.length <= stage) crash.times.push(time - crash.at);
      if (stage === ALL_DEAD) drop(node);
    },
    drop,
    end() {
      for (const node of watched.keys()) drop(node);
      const [firstSuspect, firstDead, allDead] = stages.map(({ count, total }) =>
        count === 0 ? null : total / count / 1000,
      );
      const times = { firstSuspect, firstDead, allDead };
      return { crashes, detected: stages[ALL_DEAD].count, times };
    },
  };
}
