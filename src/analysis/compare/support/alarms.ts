/** Objections to a low number of false alarms, in runs that could not have counted more. */
import { msg, setting } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { findBuiltIn } from '../../../model/protocols/protocols.ts';
import { parseTimedValues } from '../../../model/protocols/timed-parameters.ts';
import { isMembership } from '../../../model/protocols/timed-protocol.ts';
import {
  type FaultWindow,
  faultWindows,
  minutesText,
  readWorkload,
  type Scenario,
  timeText,
  windowName,
} from '../../../simulation/evidence/timeline.ts';
import { percentText } from '../../answer/format.ts';
import type { Claim, Experiment, Objection } from './claim.ts';

/** A false death is taken to explain wrong entries in all views for at most this long, in hours. */
const MAX_DEATH_HOURS = 1 / 60;
/** A collapse takes one unexplained wrong entry per view or, in a small cluster, this share of them. */
const MIN_COLLAPSE = 0.1;

const isEndless = ({ kind, until }: FaultWindow): boolean =>
  until === Infinity && ['loss', 'slow', 'partition'].includes(kind);

/**
 * A node that some peer holds dead cannot die again, so a cluster that has fallen apart has few false deaths. Returns a
 * clause that says so if neither the faults nor the counted deaths explain the wrong views, and null otherwise.
 *
 * @param wrongViews the mean of `wrong_views`
 * @param deaths the false deaths per node and hour
 */
export function describeCollapse(
  scenario: Scenario,
  wrongViews: number,
  deaths: number,
): string | null {
  const nodes = scenario.conditions.nodes!;
  const faulty = faultWindows(scenario)
    .filter((window) => window.kind !== 'loss' || !isEndless(window))
    .reduce((sum, window) => sum + window.nodes, 0);
  // A faulty node can be wrong about all others, and they about it.
  const unexplained = wrongViews - (2 * faulty) / nodes - deaths * MAX_DEATH_HOURS;
  if (!(unexplained > Math.min(MIN_COLLAPSE, 1 / nodes))) return null;
  return `${percentText(wrongViews)} of the entries in views were wrong, because running nodes stayed declared dead, which raises no further false alarm`;
}

/** Objects to a claim about false alarms, unless it is that they exceed a limit. */
export function findUncountedAlarms(experiment: Experiment, claim: Claim): Objection | null {
  if (claim.subject !== 'alarms' || claim.above !== undefined) return null;
  const [wrongViews, deaths] = (['wrong_views', 'false_deaths'] as const).map((name) =>
    mean(experiment.runs.map((run) => run[name] ?? 0)),
  );
  const problem = describeCollapse(experiment, wrongViews, deaths);
  if (problem)
    return {
      reason: 'not-applicable',
      problem,
      fix: 'use the outcome wrong_views',
      isCollapse: true,
    };
  return claim.below === undefined ? null : findLateFault(experiment);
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
