/** Describes the results of membership protocols in terms that are familiar to cluster operators. */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { formatCount, splitCamelCase } from '../../../base/text/index.ts';
import { isTooMany } from '../../../simulator/evidence/bad-ends.ts';
import {
  changesAddresses,
  endsAtRandom,
  hasEndingFault,
  hasFault,
  hasLastingFault,
  hasRecoveries,
  hasRollout,
  readFaults,
} from '../../../simulator/evidence/faults.ts';
import { faultWindows, listOccurrences } from '../../../simulator/evidence/timeline.ts';
import { OUTCOME, type OutcomeName, preferredOutcome } from '../../../simulator/record/outcomes.ts';
import { about, type DraftNote, findings, warnings, withBriefs } from '../../answer/answer.ts';
import { capitalized, formatValue, percentText, rateDigits } from '../../answer/format.ts';
import type { NoteId } from '../../answer/note-id.ts';
import { findWorst } from '../data/distinguish/row-names.ts';
import { isAboutRollouts } from '../data/kinds/main-outcomes.ts';
import { lacksTimes } from '../data/pooled.ts';
import { absenceCaveats, findItemLabel } from '../data/protocol-descriptions.ts';
import { LONG_EXCLUSION_MS } from '../questions/findings/failures.ts';
import { chooseAlarmUnit } from '../questions/findings/standings.ts';
import { knownMean } from '../questions/summarize.ts';
import { findSurvivorGap } from './caveats.ts';
import { differsFromFalseDeaths, type OutcomeRow, type TimedOutcomeRow } from './columns.ts';
import { describeCatchUp } from './holdings.ts';
import { hasSuperseded } from './reading-aids.ts';

/** Formats the mean of an outcome, with its unit, over the runs that have a value. Null if no run has a value. */
function meanText(row: OutcomeRow, name: OutcomeName): string | null {
  const { value } = knownMean(row, name);
  return value === null ? null : formatValue(value, OUTCOME[name]);
}

/** Returns the conclusions about one row of a membership protocol: the main one, then what went wrong, then the rest. */
export function describeMembership(row: TimedOutcomeRow): DraftNote<string>[] {
  const isFull = row.timedKind.views === 'full';
  const isBelowOne = (name: OutcomeName) => (knownMean(row, name).value ?? 1) < 1;
  const isAboveZero = (name: OutcomeName) => Boolean(knownMean(row, name).value);
  const conclude = (id: NoteId, name: OutcomeName, text: string | null, isFailure: boolean) =>
    about(name, findings(id, text)).map((note) => ({ note, isFailure }));
  const health = isFull
    ? conclude('alarms', 'false_deaths', falseDeathsText(row), isAboveZero('false_deaths'))
    : conclude('overlay', 'largest_part', overlayText(row), isBelowOne('largest_part'));
  const isRollout = isAboutRollouts([row]);
  const departures = [
    ...(isRollout
      ? conclude('detection', 'detected', restartsText(row), isAboveZero('first_dead_ms'))
      : conclude('detection', 'all_dead_ms', detectionText(row, isFull), false)),
    ...conclude('leaves', 'mistaken_leaves', leavesText(row), isAboveZero('mistaken_leaves')),
  ];
  const isUnagreed = knownMean(row, 'agreed_ms').runs < row.runs;
  const agreement = conclude('agreement', 'agreed_ms', agreementText(row), isUnagreed);
  const delivery = conclude('delivery', 'delivered', deliveryText(row), isBelowOne('delivered'));
  const exclusion = conclude('exclusion', 'longest_exclusion_ms', exclusionText(row), true);
  const catchUp = conclude(
    'catch-up',
    'catch_up_ms',
    describeCatchUp(row),
    isBelowOne('caught_up'),
  );
  let all = [...departures, ...agreement, ...exclusion, ...delivery, ...health];
  if (changesAddresses(row))
    all = [...agreement, ...exclusion, ...health, ...departures, ...delivery];
  else if (isRollout) all = [...exclusion, ...health, ...departures, ...agreement, ...delivery];
  // Views that agree suggest that a node is ready, which it is not while it lacks items.
  const lagsViews =
    (knownMean(row, 'catch_up_ms').value ?? 0) > (knownMean(row, 'agreed_ms').value ?? Infinity);
  all = lagsViews && !isRollout ? [...catchUp, ...all] : [...all, ...catchUp];
  const others = all.slice(1).sort((a, b) => Number(b.isFailure) - Number(a.isFailure));
  return [...all.slice(0, 1), ...others].map(({ note }) => note);
}

const untilText = (row: OutcomeRow) =>
  `before the run ended${hasRecoveries(row) ? ' or the node came back' : ''}`;

function detectionText(row: OutcomeRow, isFull: boolean): string | null {
  const { value: detected } = knownMean(row, 'detected');
  if (detected === null) return null;
  const all = isFull ? 'all nodes' : 'all neighbors';
  if (detected === 1)
    return `On average, ${all} know of a crash after ${meanText(row, 'all_dead_ms')}.`;
  const crashes = detected === 0 ? 'No crash' : `Only ${percentText(detected)} of the crashes`;
  return `${crashes} became known to ${all} ${untilText(row)}.`;
}

/** In a rollout without leaves, each restart is a crash, which peers should not have the time to detect. */
function restartsText(row: OutcomeRow): string | null {
  const { value: detected } = knownMean(row, 'detected');
  if (detected === null) return null;
  if (detected > 0)
    return `All peers reported ${percentText(detected)} of the restarts as failures.`;
  const { runs } = knownMean(row, 'first_dead_ms');
  return runs === 0
    ? 'No restart was reported as a failure.'
    : `Some peers reported restarts as failures in ${runsText(runs, row)}.`;
}

/** A node that comes back was rightly declared dead, so no false death shows that it stays dead for its peers. */
function exclusionText(row: OutcomeRow): string | null {
  const { value } = knownMean(row, 'longest_exclusion_ms');
  if (!hasRecoveries(row) || (value ?? 0) <= LONG_EXCLUSION_MS) return null;
  const bound = row.estimates.longest_exclusion_ms!.isLowerBound ? 'at least ' : '';
  return `In an average run, some peer holds a running node dead for ${bound}${meanText(row, 'longest_exclusion_ms')}.`;
}

/** Warns about a rollout that raises no alarm only because few nodes are left to raise one. */
export function describeBlackout(rows: readonly OutcomeRow[]): string | null {
  for (const row of isAboutRollouts(rows) ? rows : []) {
    const nodes = row.conditions.nodes!;
    const rollouts = faultWindows(row).filter(({ rollout }) => rollout);
    const batch = Math.max(...rollouts.map((window) => listOccurrences(window)[0].count));
    if (batch >= nodes) return `One batch takes all ${nodes} nodes down at once.`;
    if (2 * batch > nodes)
      return `One batch takes ${batch} of the ${nodes} nodes down at once, and leaves only ${nodes - batch} running.`;
  }
  return null;
}

/** Checks whether runs with full views ended split, and the time until views agree does not already show it. */
function hasUnreportedSplit(row: OutcomeRow): boolean {
  const unagreed = hasEndingFault(row) ? row.runs - knownMean(row, 'agreed_ms').runs : 0;
  return row.timedKind?.views === 'full' && isTooMany(row.split ?? 0, row.runs) && unagreed === 0;
}

/** Warns about a cluster that has fallen apart, whose detection times and false alarms both look good. */
export function warnOfSplit(rows: readonly OutcomeRow[]): DraftNote[] {
  const found = findWorst(rows, (row) => (hasUnreportedSplit(row) ? row.split! / row.runs : 0));
  if (found === null) return [];
  const clause = capitalized(
    `${found.where}${runsText(found.worst.split!, found.worst)} ended split`,
  );
  const whole = `${clause}: running nodes stayed declared dead, which raises no further false alarm.`;
  return withBriefs(warnings('caveat', whole, `${clause}.`));
}

function leavesText(row: OutcomeRow): string | null {
  const { value: known } = knownMean(row, 'leaves_known');
  if (known === null) return null;
  const mistaken = knownMean(row, 'mistaken_leaves').value!;
  if (mistaken > 0) return `Some node took ${percentText(mistaken)} of the leaves for a failure.`;
  const none = 'No leave was taken for a failure';
  if (known < 1)
    return `${none}, but ${known === 0 ? 'none' : `only ${percentText(known)}`} became known to all nodes ${untilText(row)}.`;
  return hasRollout(row)
    ? `${none}.`
    : `${none}, and all nodes knew of it after ${meanText(row, 'all_left_ms')} on average.`;
}

/**
 * Explains why some runs lack a detection or agreement time, and whether longer runs would help.
 *
 * @param undetected the rows in which some runs ended before all nodes knew of a crash
 * @param unagreed the rows in which some runs ended before the nodes' views agreed
 */
export function explainMissingTimes(undetected: OutcomeRow[], unagreed: OutcomeRow[]): Message[] {
  const isRestarted = (row: OutcomeRow) =>
    hasRecoveries(row) &&
    readFaults(row).every((fault) => fault.kind !== 'crash' || fault.until < Infinity);
  const isExplained = (outcome: OutcomeName) => (row: OutcomeRow) =>
    absenceCaveats([row], outcome).length > 0;
  const needsTime =
    !undetected.every((row) => isRestarted(row) || isExplained('all_dead_ms')(row)) ||
    !unagreed.every(isExplained('agreed_ms'));
  const texts = [
    needsTime &&
      msg`A longer ${setting('duration')} gives these runs more time${unagreed.some(hasLastingFault) ? ', but views may never agree while loss or another fault persists' : ''}.`,
    undetected.some(isRestarted) &&
      'A crash goes undetected if its node is back before all nodes have marked it failed.',
    unagreed.some(endsAtRandom) &&
      'The time until views agree is undefined for a run in which no fault has ended yet.',
    ...absenceCaveats(undetected, 'all_dead_ms'),
    ...absenceCaveats(unagreed, 'agreed_ms'),
  ];
  return texts.filter((text) => text !== false);
}

function agreementText(row: OutcomeRow): string | null {
  if (!hasEndingFault(row)) return null;
  const { runs } = knownMean(row, 'agreed_ms');
  if (runs === 0)
    return `In ${runsText(row.runs, row)}, ${endsAtRandom(row) ? 'no fault had ended yet, or ' : ''}views had not agreed by the end.`;
  if (runs < row.runs) return `Views agreed again in only ${runsText(runs, row)}.`;
  const when = hasFault(row, 'join') ? 'join or end of a fault' : 'fault ends';
  return `On average, views agree ${meanText(row, 'agreed_ms')} after the last ${when}.`;
}

function runsText(count: number, { runs }: Pick<OutcomeRow, 'runs'>): string {
  return runs === 1 ? 'the only run' : `${count} of ${runs} runs`;
}

function pluralize(count: number, noun: string): string {
  const digits = rateDigits(count);
  return `${digits} ${noun}${digits === '1' ? '' : 's'}`;
}

function falseDeathsText(row: OutcomeRow): string | null {
  const { value, interval, events, nodeHours } = row.estimates.false_deaths ?? {};
  if (!interval || hasUnreportedSplit(row)) return null;
  const per = chooseAlarmUnit([row]);
  const isRate = per === 'node and hour';
  if (!events)
    return `No running node was declared dead in ${isRate ? pluralize(nodeHours!, 'node-hour') : formatCount(row.runs, per)}.`;
  const healthy = preferredOutcome([row], 'healthy_deaths');
  const isContained =
    differsFromFalseDeaths([row], healthy) && row.estimates[healthy]!.events === 0;
  const howOften = isRate
    ? `at a rate of ${rateDigits(24 * row.conditions.nodes! * value!)} a day in the whole cluster`
    : `${pluralize(events / row.runs, 'time')} per ${per}`;
  return `Running nodes were declared dead ${howOften}${isContained ? ', but never among healthy nodes' : ''}.`;
}

function overlayText(row: OutcomeRow): string {
  const { value: part } = knownMean(row, 'largest_part');
  return part === 1
    ? 'At the end, the overlay connects all nodes that are up.'
    : `At the end, the overlay connects only ${percentText(part!)} of the nodes that are up, on average.`;
}

function deliveryText(row: OutcomeRow): string | null {
  const { value: delivered } = knownMean(row, 'delivered');
  if (delivered === null) return null;
  const time = !lacksTimes(row) && meanText(row, 'mean_ms');
  const itemLabel = findItemLabel(row) ?? 'items';
  if (row.unpublished?.delivered === null) return null;
  const subject = row.unpublished ? `Published ${itemLabel}` : capitalized(itemLabel);
  return `${subject} reach ${percentText(row.unpublished?.delivered ?? delivered)} of the ${findSurvivorGap(row) === 0 ? 'surviving nodes' : 'nodes that are up'}${time ? `, in a mean time of ${time}` : ''}.`;
}

/** Says what the traffic of a membership protocol consists of, which no table shows. */
export function describeTrafficKinds(row: TimedOutcomeRow): string | false {
  if (!row.timedKind.views) return false;
  const bytesForKind = (kind: string) => row.estimates[`bytes_per_s_${kind}`]?.value ?? 0;
  const labels = new Map(Object.entries(row.timedKind.description?.kindLabels ?? {}));
  const kinds = [...Map.groupBy(row.timedKind.kinds, (kind) => labels.get(kind) ?? kind)]
    .map(([purpose, group]) => ({
      purpose,
      bytes: group.reduce((sum, kind) => sum + bytesForKind(kind), 0),
    }))
    .filter(({ bytes }) => bytes > 0)
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ purpose, bytes }) => `${purpose} ${formatValue(bytes, OUTCOME.bytes_per_s)}`);
  const span = row.timedKind.isWithoutItems ? '' : ', over the whole run';
  return kinds.length > 1 && `Traffic by kind${span}: ${kinds.join(', ')}.`;
}

/**
 * Some presets model a real product. For each such preset, returns a sentence that lists the parameters of these rows
 * under the names used in that product's config file.
 */
export function configSentences(rows: readonly TimedOutcomeRow[]): string[] {
  const withConfig = rows.filter(({ timedKind }) => timedKind.description?.config);
  const groups = Map.groupBy(withConfig, ({ timedKind }) =>
    JSON.stringify(timedKind.description!.config),
  );
  const hasSeveralPresets = new Set(rows.flatMap(({ settings }) => settings.preset ?? [])).size > 1;
  return [...groups.values()].map((group) => {
    const { product, block, keys, defaults } = group[0].timedKind.description!.config!;
    const named: string[] = [];
    const others: string[] = [];
    for (const [name, key] of Object.entries(keys)) {
      const values = [
        ...new Set(
          group.map(({ parameterValues }) => `${parameterValues[name] ?? defaults[name]}`),
        ),
      ];
      const differs = values.some((value) => value !== `${defaults[name]}`);
      if (key !== null) named.push(`${key} ${values.join(' or ')}`);
      else if (differs) others.push(`${splitCamelCase(name, ' ')} ${values.join(' or ')}`);
    }
    const preset = hasSeveralPresets ? `, preset ${group[0].settings.preset}` : '';
    const fixed =
      others.length > 0
        ? ` That configuration block has no setting for: ${others.join(', ')}.`
        : '';
    return `In ${product}'s terms${preset} (${block}): ${named.join(', ')}.${fixed}`;
  });
}

/** States how many runs ended with an incorrect view at some node. Considers only protocols with full views. */
export function wrongViewsText(rows: readonly TimedOutcomeRow[]): string[] {
  const full = rows.filter(({ timedKind }) => timedKind.views === 'full');
  const unconverged = full.filter((row) => row.converged < row.runs);
  if (unconverged.length === 0) return [];
  const count = unconverged.reduce((sum, row) => sum + row.runs - row.converged, 0);
  const runs = full.reduce((sum, row) => sum + row.runs, 0);
  // A run can also fail to converge because a node missed an item.
  const item = unconverged.some((row) => (knownMean(row, 'delivered').value ?? 1) < 1)
    ? ` lacked an item${unconverged.some(hasSuperseded) ? ' (even a superseded one)' : ''},`
    : '';
  return [
    `At the end of ${runsText(count, { runs })}${full.length < rows.length ? ' with full views' : ''}, some node${item} still listed a peer that was down${unconverged.some(changesAddresses) ? ' or had moved' : ''}, or did not list a peer that was up.`,
  ];
}
