/** Decides whether runs ended well enough for a pass. */
import { msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import type { Ending } from './ending.ts';
import type { Observation } from './observation.ts';
import { describeUnfinishedFault, outlastFaults } from './problems.ts';
import { findUnfinishedWindow } from './timeline.ts';
import type { Objection, Problem } from './verdict.ts';

/** The share of the runs that may end badly without preventing a pass. */
const MAX_BAD_SHARE = 0.05;

/** The ways to end badly. A question can accept each. */
export type BadEnd = keyof Pick<Ending, 'isSplit' | 'isWrong'>;

const BAD_ENDS: Readonly<Record<BadEnd, string>> = {
  isSplit: 'ended split, with running nodes that had lost each other',
  isWrong: 'ended with the nodes agreeing on a wrong value',
};

const countRuns = ({ runs }: Observation, state: keyof Ending) =>
  runs.filter(({ ending }) => ending[state]).length;

/** Checks whether this many of the runs are too many to have ended badly. */
export function isTooMany(count: number, runs: number): boolean {
  return count > MAX_BAD_SHARE * runs;
}

const isCommon = (observation: Observation, state: keyof Ending) =>
  isTooMany(countRuns(observation, state), observation.runs.length);

/** Returns a clause such as "3 of 100 runs ended split, ...". */
export function describeBadEnd(observation: Observation, end: BadEnd): string {
  const { length } = observation.runs;
  const runs = `${countRuns(observation, end)} of ${formatCount(length, 'run')}`;
  return `${length === 1 ? 'the run' : runs} ${BAD_ENDS[end]}`;
}

/** Lists the bad ends that some run had, and that the question does not accept. */
export function listBadEnds(observation: Observation): BadEnd[] {
  return (Object.keys(BAD_ENDS) as BadEnd[]).filter(
    (end) => !observation.accepts?.[end] && countRuns(observation, end) > 0,
  );
}

/** Objects if too many runs ended badly, whatever the question is about. */
export function findBadEnd(observation: Observation): Objection | null {
  const end = listBadEnds(observation).find((state) => isCommon(observation, state));
  if (end === undefined) return null;
  return {
    reason: 'bad-end',
    problem: describeBadEnd(observation, end),
    fix: end === 'isSplit' ? adviseOnSplit(observation) : adviseOnWrongValue(observation),
  };
}

function adviseOnSplit(observation: Observation): Problem['fix'] {
  if (findUnfinishedWindow(observation)) return outlastFaults(observation);
  const accept = observation.accepts
    ? msg`say how many runs must end with the right views, as in ${setting({ require: 'converged>=0.9' })}`
    : msg`find the cause with ${setting({ check: 'views' })}`;
  return msg`raise ${setting('duration')} if the cluster needs more time, or ${accept}`;
}

function adviseOnWrongValue({ timedKind }: Observation): Problem['fix'] {
  if (timedKind?.isMean)
    return msg`say what error is acceptable, as in ${setting({ require: 'mean_error<=0.01' })}`;
  const require = `${timedKind ? 'delivered' : 'reached_all'}>=0.9`;
  return msg`say how many runs must end with the true value, as in ${setting({ require })}`;
}

/** Objects to a question about the end state, whatever the answer, if too many runs ended inside a temporary fault. */
export function findEndInFault(observation: Observation): Objection | null {
  if (!observation.isAboutEnd || !isCommon(observation, 'isInFault')) return null;
  const runs = countRuns(observation, 'isInFault');
  return { reason: 'cut-short', ...describeUnfinishedFault(observation, runs) };
}
