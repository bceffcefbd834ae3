/** The state in which a run ended. Limits read it from the run's stored row, and checks from the same outcomes. */

import { canDieOut } from '../model/setting-values.ts';
import { hasOutcome, OUTCOME, type OutcomeName } from '../record/outcomes.ts';
import type { PartialRunRow } from '../results/index.ts';
import {
  endsAtRandom,
  hasEndingFault,
  hasFault,
  isRandom,
  isRemoval,
  OUTAGES,
  readFaults,
} from './faults.ts';
import { findUnfinishedWindow, type Scenario } from './timeline.ts';

/** How a run ended. */
export interface Ending {
  /** Whether a run of a timed protocol ended before its temporary faults were over. */
  readonly isInFault: boolean;
  /** Whether running nodes had lost each other. */
  readonly isSplit: boolean;
  /** Whether the nodes agreed on a value other than the true one. */
  readonly isWrong: boolean;
}

/** The cells of a run's row that tell how it ended. */
type EndedRow = Pick<PartialRunRow, 'converged' | 'value' | OutcomeName>;

/** Returns how a run ended. Rows from before the columns `ended_in_fault` and `ended_split` tell by other columns. */
export function readEnding(scenario: Scenario, row: EndedRow): Ending {
  const { timedKind } = scenario;
  if (!timedKind?.isBroadcast)
    return { isInFault: false, isSplit: false, isWrong: hasWrongValue(scenario, row) };
  return {
    isInFault: hasOutcome(scenario, 'ended_in_fault')
      ? row.ended_in_fault === 1
      : findUnfinishedWindow(scenario) !== undefined,
    isSplit: hasOutcome(scenario, 'ended_split')
      ? row.ended_split === 1
      : timedKind.views !== undefined && !row.converged && inferSplit(scenario, row),
    isWrong: false,
  };
}

/** Nodes that are gone take their values with them, and some end rules do not wait for the true value. */
function isTrueValueExpected(scenario: Scenario): boolean {
  const { until_coverage, until_fixed } = scenario.settings;
  const hasOtherEnd = (until_coverage ?? until_fixed) !== undefined || canDieOut(scenario.settings);
  return !hasOtherEnd && !readFaults(scenario).some(isRemoval);
}

/** `t99` and `reached` cannot show whether the last percent of the nodes holds the true value. */
const ALL_NODES = 0.99;

function hasWrongValue(scenario: Scenario, row: EndedRow): boolean {
  const { settings, timedKind } = scenario;
  if (!isTrueValueExpected(scenario)) return false;
  if (timedKind) {
    if (row.value === null) return false;
    return timedKind.isMean ? row.mean_error! > Number(settings.tolerance) : row.delivered === 0;
  }
  if (!row.converged) return false;
  const reached = row.reached ?? OUTCOME.reached.implied!(row) ?? 0;
  // Nodes that are down need not agree.
  return hasFault(scenario, ...OUTAGES) ? reached === 0 : reached < ALL_NODES;
}

/** Under steady loss, a cluster has fallen apart if each view has one wrong entry on average, or this share of them. */
const MIN_WRONG_VIEWS = 0.1;

/** Tells from the older columns of a run that did not converge whether it ended split. */
function inferSplit(scenario: Scenario, row: EndedRow): boolean {
  const faults = readFaults(scenario);
  const isHitToTheEnd = faults.some(
    (fault) =>
      fault.until === Infinity && !isRemoval(fault) && (isRandom(fault) || fault.kind === 'slow'),
  );
  if (isHitToTheEnd) return false;
  if (scenario.timedKind!.views === 'partial') return row.largest_part! < 1;
  // Views are also wrong if they list a node that is gone.
  const isStale = faults.some(isRemoval) && Math.min(row.detected ?? 1, row.leaves_known ?? 1) < 1;
  if (isStale) return false;
  if (hasEndingFault(scenario) && !endsAtRandom(scenario)) return row.agreed_ms === null;
  const nodes = scenario.conditions.nodes!;
  return row.wrong_views! > Math.min(MIN_WRONG_VIEWS, 1 / nodes);
}
