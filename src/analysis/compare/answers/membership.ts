/** Describes the results of membership protocols in terms that are familiar to cluster operators. */
import {
  formatCount,
  type Message,
  msg,
  setting,
  splitCamelCase,
} from '../../../base/errors/index.ts';
import {
  endOf,
  endsAtRandom,
  hasEndingFault,
  hasFault,
  hasLastingFault,
  hasRecoveries,
  isSteady,
  listUnhealthyStates,
  readFaults,
} from '../../../simulation/evidence/faults.ts';
import {
  OUTCOME,
  type OutcomeName,
  preferredOutcome,
} from '../../../simulation/record/outcomes.ts';
import { findings, type Note } from '../../answer/answer.ts';
import {
  capitalized,
  formatValue,
  listText,
  percentText,
  rateDigits,
} from '../../answer/format.ts';
import type { Estimate } from '../estimate.ts';
import { absenceCaveats, isMeaningful } from '../protocol-descriptions.ts';
import { knownMean } from '../summarize.ts';
import { findSurvivorGap } from './caveats.ts';
import { differsFromFalseDeaths, type OutcomeRow } from './columns.ts';
import { hasSuperseded } from './reading-aids.ts';

/** Formats the mean of an outcome, with its unit, over the runs that have a value. Null if no run has a value. */
function meanText(row: OutcomeRow, name: OutcomeName): string | null {
  const { value } = knownMean(row, name);
  return value === null ? null : formatValue(value, OUTCOME[name]);
}

/** Returns all findings for one row of a membership protocol, those that users ask about most often first. */
export function describeMembership(row: OutcomeRow): Note[] {
  const isFull = row.timedKind!.views === 'full';
  const [main, among, probes] = isFull ? alarmsTexts(row) : [overlayText(row)];
  const [traffic, byKind] = trafficTexts(row);
  return [
    ...findings('detection', detectionText(row, isFull)),
    ...findings('leaves', leavesText(row)),
    ...findings('agreement', agreementText(row)),
    ...findings('delivery', deliveryText(row)),
    ...findings(isFull ? 'alarms' : 'overlay', main),
    ...findings('alarms', among),
    ...findings('traffic', traffic),
    ...findings('alarms', probes),
    ...findings('traffic', byKind),
  ];
}

function detectionText(row: OutcomeRow, isFull: boolean): string | null {
  const { value: detected } = knownMean(row, 'detected');
  if (detected === null) return null;
  const stages: [OutcomeName, string][] = isFull
    ? [
        ['first_suspect_ms', 'suspected'],
        ['first_dead_ms', 'first declared dead'],
        ['all_dead_ms', 'considered dead by all nodes'],
      ]
    : [
        ['first_dead_ms', 'dropped by the first of its neighbors'],
        ['all_dead_ms', 'by all of them'],
      ];
  const reached = stages.flatMap(([name, what]) => {
    const time = meanText(row, name);
    return time === null || !isMeaningful(row, name) ? [] : `${what} after ${time}`;
  });
  const before = `before the run ended${hasRecoveries(row) ? ' or the node came back' : ''}`;
  if (reached.length === 0) return `No crash was noticed ${before}.`;
  const caveat =
    detected === 1
      ? ''
      : `, but ${detected === 0 ? 'no crash' : `only ${percentText(detected)} of the crashes`} became known to all nodes ${before}, and the time for each stage covers only the crashes that reached that stage`;
  return `On average, a crashed node is ${listText(reached)}${caveat}.`;
}

function leavesText(row: OutcomeRow): string | null {
  const { value: known } = knownMean(row, 'leaves_known');
  if (known === null) return null;
  const mistaken = knownMean(row, 'mistaken_leaves').value!;
  const before = `before the run ended${hasRecoveries(row) ? ' or the node came back' : ''}`;
  const time = `after a mean time of ${meanText(row, 'all_left_ms')}`;
  const spread =
    known === 1
      ? `All nodes know of a leave ${time}`
      : known === 0
        ? `No leave became known to all nodes ${before}`
        : `Only ${percentText(known)} of the leaves became known to all nodes ${before}, ${time}`;
  const failure =
    mistaken === 0
      ? 'no node took a leave for a failure'
      : `some node took ${percentText(mistaken)} of the leaves for a failure`;
  return `${spread}, and ${failure}.`;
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
    readFaults(row).every((fault) => fault.kind !== 'crash' || endOf(fault) < Infinity);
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
  const when = hasFault(row, 'join') ? 'join or end of a fault' : 'fault has ended';
  const part = runs < row.runs ? `, but only in ${runsText(runs, row)}` : '';
  return `After the last ${when}, all nodes agree on who is alive after a mean time of ${meanText(row, 'agreed_ms')}${part}.`;
}

function runsText(count: number, { runs }: Pick<OutcomeRow, 'runs'>): string {
  return runs === 1 ? 'the only run' : `${count} of ${runs} runs`;
}

function pluralize(digits: string, noun: string): string {
  return noun === '' ? digits : `${digits} ${noun}${digits === '1' ? '' : 's'}`;
}

/** Returns sentences on all false deaths, the false deaths of healthy nodes, and failed probes. */
function alarmsTexts(row: OutcomeRow): (string | false)[] {
  const { false_deaths: deaths, false_suspicions: probes } = row.estimates;
  const healthyName = preferredOutcome([row], 'healthy_deaths');
  const healthy = row.estimates[healthyName];
  if (!deaths?.interval) return [];
  const nodes = row.conditions.nodes!;
  const describeEvents = ({ events = 0 }: Estimate, state: string, what: string) =>
    events === 1
      ? `A ${state} node was ${what} once`
      : `${capitalized(state)} nodes were ${what} ${formatCount(events, 'time')}`;
  function formatRate({ value, interval, events }: Estimate, what = ''): string {
    const [prefix, rate] = events ? ['', value!] : ['at most ', interval!.high];
    // If the fault is transient, report the false alarms per run, because extrapolating them to a whole day would be
    // misleading.
    const whole = !isSteady(row)
      ? `${rateDigits((rate * deaths!.nodeHours!) / row.runs, !events)} in a run`
      : `${rateDigits(24 * nodes * rate, !events)} a day among ${nodes.toLocaleString('en-US')} nodes`;
    return `${prefix}${pluralize(rateDigits(rate, !events), what)} per node and hour, or ${whole}`;
  }
  const hours = `in ${pluralize(rateDigits(deaths.nodeHours!), 'node-hour')}`;
  const troubles = listUnhealthyStates(row);
  const hasUnhealthy = healthy!.events !== deaths.events;
  const including = hasUnhealthy
    ? `, including nodes that were ${troubles.join(' or ')} at some point in the run, and what those believed`
    : '';
  const byWhom = healthyName === 'healthy_deaths' ? 'by any node' : 'by healthy nodes';
  return [
    `${deaths.events ? describeEvents(deaths, 'running', 'marked failed') : 'No running node was marked failed'} ${hours}${including}: ${formatRate(deaths, 'false death')}.`,
    differsFromFalseDeaths([row], healthyName) &&
      `${healthy!.events ? describeEvents(healthy!, 'healthy', `marked failed ${byWhom}`) : `Healthy nodes were never marked failed ${byWhom}`}: ${formatRate(healthy!)}.`,
    isMeaningful(row, 'false_suspicions') &&
      (probes!.events
        ? `${describeEvents(probes!, 'running', 'suspected after a failed probe')}: ${formatRate(probes!, 'false suspicion')}.`
        : 'No probe of a running node failed.'),
  ];
}

function overlayText(row: OutcomeRow): string {
  const { value: part } = knownMean(row, 'largest_part');
  const state =
    part === 1
      ? 'the overlay connects all nodes that are up'
      : `the largest connected component of the overlay has only ${percentText(part!)} of the nodes that are up, on average`;
  return `At the end, a node has ${meanText(row, 'view_size')} neighbors, and ${state}.`;
}

function deliveryText(row: OutcomeRow): string | null {
  const { value: delivered } = knownMean(row, 'delivered');
  if (delivered === null) return null;
  const time = meanText(row, 'mean_ms');
  const { itemLabel = 'items' } = row.timedKind!.description ?? {};
  if (row.unpublished?.delivered === null) return null;
  const subject = row.unpublished ? `Published ${itemLabel}` : capitalized(itemLabel);
  return `${subject} reach ${percentText(row.unpublished?.delivered ?? delivered)} of the ${findSurvivorGap(row) === 0 ? 'surviving nodes' : 'nodes that are up'}${time ? `, in a mean time of ${time}` : ''}.`;
}

function trafficTexts(row: OutcomeRow): [total: string, byKind: string | false] {
  const bytesForKind = (kind: string) => row.estimates[`bytes_per_s_${kind}`]?.value ?? 0;
  const labels = new Map(Object.entries(row.timedKind!.description?.kindLabels ?? {}));
  const kinds = [...Map.groupBy(row.timedKind!.kinds, (kind) => labels.get(kind) ?? kind)]
    .map(([purpose, group]) => ({
      purpose,
      bytes: group.reduce((sum, kind) => sum + bytesForKind(kind), 0),
    }))
    .filter(({ bytes }) => bytes > 0)
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ purpose, bytes }) => `${purpose} ${formatValue(bytes, OUTCOME.bytes_per_s)}`);
  const across = meanText(row, 'cross_region_bytes_per_s');
  const load = !row.timedKind!.isWithoutItems && meanText(row, 'load_bytes_per_s');
  const whole = `${meanText(row, 'bytes_per_s')}${row.timedKind!.isWithoutItems ? '' : ' over the whole run'}`;
  return [
    `Each node sends ${load ? `${load} while items are published, and ` : ''}${whole}${across ? `, of which ${across} go to other regions` : ''}.`,
    kinds.length > 1 &&
      `Traffic by kind${load ? ', over the whole run' : ''}: ${kinds.join(', ')}.`,
  ];
}

/**
 * Some presets model a real product. For each such preset, returns a sentence that lists the parameters of these rows
 * under the names used in that product's config file.
 */
export function configSentences(rows: readonly OutcomeRow[]): string[] {
  const withConfig = rows.filter(({ timedKind }) => timedKind?.description?.config);
  const groups = Map.groupBy(withConfig, ({ timedKind }) =>
    JSON.stringify(timedKind!.description!.config),
  );
  const hasSeveralPresets = new Set(rows.flatMap(({ settings }) => settings.preset ?? [])).size > 1;
  return [...groups.values()].map((group) => {
    const { product, block, keys, defaults } = group[0].timedKind!.description!.config!;
    const [named, others]: string[][] = [[], []];
    for (const [name, key] of Object.entries(keys)) {
      const values = [...new Set(group.map(({ parameterValues }) => `${parameterValues[name]}`))];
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
export function wrongViewsText(rows: readonly OutcomeRow[]): string[] {
  const full = rows.filter(({ timedKind }) => timedKind?.views === 'full');
  const unconverged = full.filter((row) => row.converged < row.runs);
  if (unconverged.length === 0) return [];
  const count = unconverged.reduce((sum, row) => sum + row.runs - row.converged, 0);
  const runs = full.reduce((sum, row) => sum + row.runs, 0);
  // A run can also fail to converge because a node missed an item.
  const item = unconverged.some((row) => (knownMean(row, 'delivered').value ?? 1) < 1)
    ? ` lacked an item${unconverged.some(hasSuperseded) ? ' (even a superseded one)' : ''},`
    : '';
  return [
    `At the end of ${runsText(count, { runs })}${full.length < rows.length ? ' with full views' : ''}, some node${item} still listed a peer that was down, or did not list a peer that was up.`,
  ];
}
