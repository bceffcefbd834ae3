import { overlapOf, type Part } from '../../../simulation/plan/index.ts';

/** Counts finished runs, each once even if it is reported again. */
export interface Tally {
  add(part: Part): void;
  /** Returns the number of finished runs, in total and in this worker's share. */
  now(): { readonly all: number; readonly ofShare: number };
}

/** Creates a tally for `runs` runs, none of them finished. */
export function createTally(runs: number, share: Part): Tally {
  const isFinished = new Uint8Array(runs);
  let all = 0;
  let ofShare = 0;
  const count = ({ first, end }: Part) => {
    let fresh = 0;
    for (let place = first; place < end; place++) fresh += 1 - isFinished[place];
    return fresh;
  };
  return {
    add(part) {
      all += count(part);
      ofShare += count(overlapOf(part, share));
      isFinished.fill(1, part.first, part.end);
    },
    now: () => ({ all, ofShare }),
  };
}
