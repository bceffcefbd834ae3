/**
 * Estimates how much of a search is done. The share of the budget would not say that: a race usually ends after a
 * small part of it, and the new runs can take as long as all trials.
 */

/** The progress of a search. Work is in the unit of the budget. */
export interface SearchProgress {
  /** Announces a stage of a race. `later` is the work that is expected after it, up to the end of the new runs. */
  beginStage(work: number, later: number): void;
  spend(work: number): void;
}

/**
 * Creates the progress, which calls `onPercent` with each further percent below 100. Work moves it by its share of all
 * that is expected to be left, so a new estimate changes its pace, and never sets it back.
 */
export function createSearchProgress(onPercent: (percent: number) => void): SearchProgress {
  let shareLeft = 1;
  let workLeft = Infinity;
  let percent = 0;
  return {
    beginStage(work, later) {
      workLeft = work + later;
    },
    spend(work) {
      shareLeft *= Math.max(0, 1 - work / workLeft);
      workLeft = Math.max(work, workLeft - work);
      while (percent + 1 < 100 * (1 - shareLeft)) onPercent(++percent);
    },
  };
}

/**
 * Guesses the work of the stages that follow the first one of a race. The constants are from searches on graphs of 34
 * to 3,000 nodes. A costly first stage has few runs for each entrant, so it leaves more to decide.
 *
 * @param firstStage the work of the search's first stage, which has all entrants
 */
export function guessLaterStages(budget: number, firstStage: number): number {
  return Math.min(budget / 2, 0.04 * budget + 0.4 * firstStage);
}
