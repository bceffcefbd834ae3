/** Objections to a low number of false alarms, in runs that could not have counted more. */
import { msg, setting } from '../../../../base/errors/index.ts';
import { findBadEnd } from '../../../../simulator/evidence/bad-ends.ts';
import {
  type FaultWindow,
  faultWindows,
  findUnfinishedWindow,
  minutesText,
  readWorkload,
  timeText,
  windowName,
} from '../../../../simulator/evidence/timeline.ts';
import { findBuiltIn } from '../../../../simulator/model/protocols/protocols.ts';
import { parseTimedValues } from '../../../../simulator/model/protocols/timed-parameters.ts';
import { isMembership } from '../../../../simulator/model/protocols/timed-protocol.ts';
import type { Claim, Experiment, Objection } from '../claim.ts';
import { observe } from '../observe.ts';

const isEndless = ({ kind, until }: FaultWindow): boolean =>
  until === Infinity && ['loss', 'slow', 'partition'].includes(kind);

/**
 * Objects to a claim about false alarms, unless it is that they exceed a limit. A node that some peer holds dead cannot
 * die again, so a cluster that has fallen apart has few false deaths.
 */
export function findUncountedAlarms(experiment: Experiment, claim: Claim): Objection | null {
  if (claim.subject !== 'alarms' || claim.above !== undefined) return null;
  // Without a limit, a split during a partition is what the user asked to see.
  if (claim.below === undefined && findUnfinishedWindow(experiment)) return null;
  const split = findBadEnd(observe(experiment, claim));
  // A split makes an exclusion longer, not shorter.
  if (split === null || claim.dimension === 'time')
    return claim.below === undefined ? null : findLateFault(experiment);
  return {
    reason: 'not-applicable',
    problem: `${split.problem}, which raises no further false alarm`,
    fix: claim.below === undefined ? 'use the outcome wrong_views' : split.fix,
    isCollapse: true,
  };
}

/** Objects if a fault without an end has lasted for less time than a built-in detector may need to react. */
function findLateFault(experiment: Experiment): Objection | null {
  const protocol = findBuiltIn(String(experiment.settings.protocol));
  if (!isMembership(protocol)) return null;
  // Optional features, such as rejoining, lengthen the recovery but do not slow the detector.
  const required = Object.entries(experiment.parameterValues ?? {}).filter(
    ([name]) => !protocol.parameters?.[name]?.optional,
  );
  const values = parseTimedValues(protocol, Object.fromEntries(required));
  const { afterFaults = 0 } = protocol.defaults?.(values, undefined) ?? {};
  const { duration } = readWorkload(experiment);
  // The default recovery has a margin of at least two.
  const late = faultWindows(experiment).find(
    (window) => isEndless(window) && duration - window.from < afterFaults / 2,
  );
  if (late === undefined) return null;
  return {
    reason: 'cut-short',
    problem: `runs ended at ${timeText(duration)}, which may be before the detector reacts to the ${windowName(late)}`,
    fix: msg`use ${setting({ duration: minutesText(late.from + afterFaults) })}`,
  };
}
