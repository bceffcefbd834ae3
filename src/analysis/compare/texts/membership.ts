/** What runs of membership protocols show, in words that an operator knows. Their columns are in timed-columns.ts. */
import { wordsOf } from '../../../base/errors/index.ts';
import { OUTCOME, type OutcomeName } from '../../../simulation/record/outcomes.ts';
import {
  endsAtRandom,
  hasEndingFault,
  hasFault,
  hasLastingFault,
  hasReturns,
  isSteady,
  troublesOf,
} from '../../results/faults.ts';
import { absenceCaveats, isMeaningful } from '../described.ts';
import type { Sample } from '../samples.ts';
import { knownMean, type RunsSummary } from '../summarize.ts';
import { measuredText, percentText, rateDigits } from './amounts.ts';
import { listText } from './names.ts';

/** The summary of a sample in time, with what was played. */
export type PlayedRow = Pick<RunsSummary, 'outcomes' | 'runs' | 'converged'> &
  Pick<Sample, 'timedKind' | 'settings' | 'parameterValues'>;

/** Returns the mean of an outcome over the runs that have it, with its unit; null if none has. */
function meanText(row: PlayedRow, name: OutcomeName): string | null {
  const { mean } = knownMean(row, name);
  return mean === null ? null : measuredText(mean, null, OUTCOME[name].unit);
}

/** Returns all that one row of a membership protocol says, a paragraph for each question. */
export function membershipAnswer(row: PlayedRow, nodes: number): string[] {
  const isFull = row.timedKind?.views === 'full';
  return [
    ...detectionText(row, isFull),
    ...agreementText(row),
    ...(isFull ? alarmsText(row, nodes) : overlayText(row)),
    trafficText(row),
    ...deliveryText(row),
  ];
}

function detectionText(row: PlayedRow, isFull: boolean): string[] {
  const { mean: detected } = knownMean(row, 'detected');
  if (detected === null) return [];
  const stages: [OutcomeName, string][] = isFull
    ? [
        ['first_suspect_ms', 'suspected'],
        ['first_dead_ms', 'marked failed (dead) by the first node'],
        ['all_dead_ms', 'by all nodes'],
      ]
    : [
        ['first_dead_ms', 'dropped by the first of its neighbors'],
        ['all_dead_ms', 'by all of them'],
      ];
  const reached = stages.flatMap(([name, what]) => {
    const time = meanText(row, name);
    return time === null || !isMeaningful(row, name) ? [] : `${what} after ${time}`;
  });
  const before = `before the run ended${hasReturns(row) ? ' or the node came back' : ''}`;
  if (reached.length === 0) return [`No crash was noticed ${before}.`];
  const caveat =
    detected === 1
      ? ''
      : ` But ${detected === 0 ? 'no crash' : `only ${percentText(detected)} of the crashes`} became known to all ${before}, and the times leave out those that did not get that far.`;
  return [`On average, a crashed node is ${listText(reached)}.${caveat}`];
}

/** Says why runs of these rows lack the time until views agree. */
export function disagreementText(rows: readonly PlayedRow[]): string {
  const isRandom = rows.some(endsAtRandom);
  return `${isRandom ? 'no fault had ended yet, or ' : ''}views had not agreed by the end`;
}

/**
 * Says whether longer runs would have the times that some lack.
 *
 * @param undetected the rows in which runs lack the time until a crash is known to all
 * @param unagreed those in which they lack the time until views agree
 */
export function remedies(undetected: PlayedRow[], unagreed: PlayedRow[]): string[] {
  const isRestarted = (row: PlayedRow) =>
    hasFault(row, 'restart') && !hasFault(row, 'crash', 'churn');
  const isExplained = (outcome: OutcomeName) => (row: PlayedRow) =>
    absenceCaveats([row], outcome).length > 0;
  const needsTime =
    !undetected.every((row) => isRestarted(row) || isExplained('all_dead_ms')(row)) ||
    !unagreed.every(isExplained('agreed_ms'));
  const texts = [
    needsTime &&
      `A longer --duration gives them more time${unagreed.some(hasLastingFault) ? ', but views may never agree while loss or another fault goes on' : ''}.`,
    undetected.some(isRestarted) && 'A node that restarts soon enough is never marked failed.',
    ...absenceCaveats(undetected, 'all_dead_ms'),
    ...absenceCaveats(unagreed, 'agreed_ms'),
  ];
  return texts.filter((text) => text !== false);
}

function agreementText(row: PlayedRow): string[] {
  if (!hasEndingFault(row)) return [];
  const { runs } = knownMean(row, 'agreed_ms');
  const time = meanText(row, 'agreed_ms');
  const agree = 'all nodes agree on who is alive';
  const others =
    runs === row.runs
      ? []
      : [
          `In ${runsText(row.runs - runs, row)}, ${runs > 0 ? 'which this leaves out, ' : ''}${disagreementText([row])}.`,
          ...remedies([], [row]),
        ];
  const when = 'join_at_ms' in row.settings ? 'join or end of a fault' : 'fault has ended';
  return [
    [
      ...(time ? [`After the last ${when}, ${agree} in a mean time of ${time}.`] : []),
      ...others,
    ].join(' '),
  ];
}

function runsText(count: number, { runs }: Pick<PlayedRow, 'runs'>): string {
  return runs === 1 ? 'the only run' : `${count} of ${runs} runs`;
}

function counted(digits: string, noun: string): string {
  return noun === '' ? digits : `${digits} ${noun}${digits === '1' ? '' : 's'}`;
}

function alarmsText(row: PlayedRow, nodes: number): string[] {
  const { false_deaths: deaths, healthy_deaths: healthy, false_suspicions } = row.outcomes!;
  const countOf = ({ events = 0 }: typeof deaths & {}) =>
    events === 1 ? 'once' : `${events.toLocaleString('en-US')} times`;
  function rateOf({ mean, interval, events }: typeof deaths & {}, what = ''): string {
    const [most, rate] = events ? ['', mean!] : ['at most ', interval!.high];
    // What a passing fault causes does not go on all day.
    const whole = !isSteady(row)
      ? `${rateDigits((rate * deaths!.nodeHours!) / row.runs, !events)} in a run`
      : `${rateDigits(24 * nodes * rate, !events)} a day among ${nodes.toLocaleString('en-US')} nodes`;
    return `${most}${counted(rateDigits(rate, !events), what)} per node and hour, or ${whole}`;
  }
  if (!deaths?.interval) return [];
  const hours = `in ${counted(rateDigits(deaths.nodeHours!), 'node-hour')}`;
  const troubles = troublesOf(row);
  const byWhom = troubles.includes('cut off') ? ', counting the views of those cut off' : '';
  const ofHealthy =
    healthy!.events === deaths.events
      ? ''
      : ` That includes nodes that were ${troubles.join(' or ')} at some time. Healthy ones were ${healthy!.events ? `marked failed ${countOf(healthy!)}${byWhom}` : 'never marked failed'}: ${rateOf(healthy!)}.`;
  const ofProbes = false_suspicions!.events
    ? `A running node was suspected after a failed probe ${countOf(false_suspicions!)}: ${rateOf(false_suspicions!, 'false suspicion')}.`
    : 'No probe of a running node failed.';
  return [
    `${deaths.events ? `A running node was marked failed ${countOf(deaths)}` : 'No running node was marked failed'} ${hours}: ${rateOf(deaths, 'false death')}.${ofHealthy}`,
    ...(isMeaningful(row, 'false_suspicions') ? [ofProbes] : []),
  ];
}

function overlayText(row: PlayedRow): string[] {
  const { mean: part } = knownMean(row, 'largest_part');
  const state =
    part === 1
      ? 'the overlay connects all nodes that are up'
      : `the largest part of the overlay has only ${percentText(part!)} of the nodes that are up, on average`;
  return [`At the end, a node has ${meanText(row, 'view_size')} neighbors, and ${state}.`];
}

function deliveryText(row: PlayedRow): string[] {
  const { mean: delivered } = knownMean(row, 'delivered');
  if (delivered === null) return [];
  const time = meanText(row, 'mean_ms');
  const { itemLabel = 'items' } = row.timedKind!.description ?? {};
  return [
    `${itemLabel[0].toUpperCase()}${itemLabel.slice(1)} reach ${percentText(delivered)} of the live nodes${time ? `, in a mean time of ${time}` : ''}.`,
  ];
}

function trafficText(row: PlayedRow): string {
  const bytesOf = (kind: string) => knownMean(row, `bytes_per_s_${kind}` as OutcomeName).mean ?? 0;
  const labels = new Map(Object.entries(row.timedKind!.description?.kindLabels ?? {}));
  const kinds = [...Map.groupBy(row.timedKind!.kinds, (kind) => labels.get(kind) ?? kind)]
    .map(([purpose, some]) => ({
      purpose,
      bytes: some.reduce((sum, one) => sum + bytesOf(one), 0),
    }))
    .filter(({ bytes }) => bytes > 0)
    .sort((a, b) => b.bytes - a.bytes)
    .map(({ purpose, bytes }) => `${purpose} ${measuredText(bytes, null, 'bytes per second')}`);
  const across = meanText(row, 'cross_region_bytes_per_s');
  return [
    `Each node sends ${meanText(row, 'bytes_per_s')}${across ? `, of which ${across} go to other regions` : ''}.`,
    ...(kinds.length > 1 ? [`By kind: ${kinds.join(', ')}.`] : []),
  ].join(' ');
}

/**
 * Returns the parameters of these rows under their keys in a product's config file, in a sentence for each preset that
 * stands for one.
 *
 * @param explains false: only for the presets of which a value was changed
 */
export function configSentences(rows: readonly PlayedRow[], explains = true): string[] {
  const withConfig = rows.filter(({ timedKind }) => timedKind?.description?.config);
  const groups = Map.groupBy(withConfig, ({ timedKind }) =>
    JSON.stringify(timedKind!.description!.config),
  );
  const hasSeveralPresets = new Set(rows.flatMap(({ settings }) => settings.preset ?? [])).size > 1;
  return [...groups.values()].flatMap((some) => {
    const { product, block, keys, defaults } = some[0].timedKind!.description!.config!;
    const [named, others]: string[][] = [[], []];
    let isChanged = false;
    for (const [name, key] of Object.entries(keys)) {
      const values = [...new Set(some.map(({ parameterValues }) => `${parameterValues[name]}`))];
      const differs = values.some((value) => value !== `${defaults[name]}`);
      isChanged ||= differs;
      if (key !== null) named.push(`${key} ${values.join(' or ')}`);
      else if (differs) others.push(`${wordsOf(name, ' ')} ${values.join(' or ')}`);
    }
    if (!explains && !isChanged) return [];
    const preset = hasSeveralPresets ? `, preset ${some[0].settings.preset}` : '';
    const fixed = others.length > 0 ? ` That block has no setting for: ${others.join(', ')}.` : '';
    return `In ${product}'s words${preset} (${block}): ${named.join(', ')}.${fixed}`;
  });
}

/** Says in how many runs full views were not right at the end. */
export function wrongViewsText(rows: readonly PlayedRow[]): string[] {
  const full = rows.filter(({ timedKind }) => timedKind?.views === 'full');
  const open = full.filter((row) => row.converged < row.runs);
  if (open.length === 0) return [];
  const count = open.reduce((sum, row) => sum + row.runs - row.converged, 0);
  const runs = full.reduce((sum, row) => sum + row.runs, 0);
  // A run that did not converge may have missed an item instead.
  const item = open.some((row) => (knownMean(row, 'delivered').mean ?? 1) < 1)
    ? ' lacked an item,'
    : '';
  return [
    `At the end of ${runsText(count, { runs })}${full.length < rows.length ? ' with full views' : ''}, some node${item} still listed a node that was down, or lacked one that was up.`,
  ];
}
