/** Describes the workloads of timed runs in sentences. */

import { hasAnyFault, isSteady, readFaults } from '../../../../simulator/evidence/faults.ts';
import { joinWithOr, listText, settingAmount } from '../../../answer/format.ts';
import { generalCaveats } from '../protocol-descriptions.ts';
import type { Sample } from '../samples.ts';
import type { Statistic } from '../statistic.ts';
import { hasTrait } from '../traits.ts';
import type { Design } from '../variables.ts';

/** Matches the settings that the workload sentences already mention. */
export const WORKLOAD_SETTINGS = /^(peers|items|(item_interval|warm_up|max_duration|period)_ms)$/;

/**
 * Returns caption sentences for timed runs. They list the settings that vary but have no table column. They also
 * describe the workloads, which readers need in order to interpret byte counts.
 */
export function describeWorkloads({ following, placed }: Design): string[] {
  const canTimeOut = placed.some(({ sample }) => hasAnyFault(sample));
  const labels = following
    .filter(
      ({ name }) => !WORKLOAD_SETTINGS.test(name) && (canTimeOut || name !== 'stream_timeout_ms'),
    )
    .map(({ label }) => label);
  const kinds = Map.groupBy(
    placed.map(({ sample }) => sample),
    ({ timedKind: kind }) => (kind?.isBroadcast ? `${!kind.views} ${kind.isWithoutItems}` : ''),
  );
  return [
    ...(labels.length === 0
      ? []
      : [`These settings also change along with the varied settings: ${labels.join(', ')}.`]),
    ...[...kinds].map(([kind, subset]) => (kind ? broadcastText(subset) : exchangeText(subset))),
    ...generalCaveats(placed.map(({ sample }) => sample)),
  ];
}

/** Returns the distinct values of a setting across samples, as strings. Numbers are in ascending order. */
function listSettingValues(samples: readonly Sample[], name: string): string[] {
  const values = [...new Set(samples.flatMap(({ settings }) => settings[name] ?? []))];
  values.sort((a, b) => Number(a) - Number(b) || 0);
  return values.map((value) =>
    name.endsWith('_ms') ? settingAmount(Number(value), 'ms') : `${value}`,
  );
}

function broadcastText(samples: readonly Sample[]): string {
  const settingText = (name: string, subset = samples) =>
    joinWithOr(listSettingValues(subset, name));
  const formatProtocols = (subset: readonly Sample[]) =>
    listText(listSettingValues(subset, 'protocol'));
  const { views, isWithoutItems } = samples[0].timedKind!;
  const peers = views
    ? samples.every(({ conditions }) => conditions.isNetwork)
      ? ''
      : 'the edges of the graph are ignored, and '
    : settingText('peers') &&
      `each node has ${settingText('peers')} peer${settingText('peers') === '1' ? '' : 's'}, and `;
  const items =
    settingText('items') === '1'
      ? '1 item'
      : `${settingText('items')} items, one every ${settingText('item_interval_ms')}`;
  const warm = samples.filter(({ settings }) => settings.warm_up_ms);
  const whose =
    formatProtocols(warm) === formatProtocols(samples) ? '' : ` for ${formatProtocols(warm)}`;
  const warmUp =
    warm.length === 0
      ? ''
      : ` (after a warm-up of ${settingText('warm_up_ms', whose ? warm : samples)}${whose})`;
  if (isWithoutItems)
    return `With ${formatProtocols(samples)}, ${peers}a run lasts ${settingText('max_duration_ms')}${warmUp}.`;
  return `With ${formatProtocols(samples)}, ${peers}a run of ${settingText('max_duration_ms')}${warmUp} has ${items}. Bytes per second depend on this workload.`;
}

function exchangeText(samples: readonly Sample[]): string {
  const settingText = (name: string) => joinWithOr(listSettingValues(samples, name));
  const knows = samples.every(({ conditions }) => conditions.isNetwork)
    ? 'knows all others and '
    : '';
  const item = samples.every(({ timedKind }) => timedKind?.isMean)
    ? 'the mean, which counts as delivered to all nodes as soon as they agree'
    : settingText('start') === 'source' && !settingText('aggregate').includes('mean')
      ? 'a rumor'
      : 'the final value, which several nodes may hold from the start';
  const faults = samples.flatMap(readFaults);
  const isLate = faults.some(({ kind, from }) => kind !== 'join' && from > 0);
  const joined = faults.some(({ kind }) => kind === 'join') ? ' and all nodes have joined' : '';
  const mayBeDown = faults.some((fault) => fault.kind === 'pause' || fault.isRecovering);
  return `With ${listText(listSettingValues(samples, 'protocol'))}, each node ${knows}takes a turn every ${settingText('period_ms')}, and a run has one item: ${item}. A run ends when the ${mayBeDown ? 'nodes that are up' : 'surviving nodes'} agree${joined}${isLate ? `, even before ${joined ? 'another' : 'a'} fault begins` : ''}, or at the latest after ${settingText('max_duration_ms')}. Bytes per item are counted only until the run ends; real nodes keep sending at the reported bytes per second.`;
}

/** The caveat for rates of runs with a transient fault, that is, runs for which `isSteady` is false. */
export const UNSTEADY_RATE_CAVEAT =
  'Rates are means over whole runs, but a fault lasts for only part of a run, so rates depend on the duration.';

/** Returns caveats for the statistics that depend on the run duration because a fault is transient. */
export function durationSentences(
  statistics: readonly Statistic[],
  samples: readonly Pick<Sample, 'faultSpec'>[],
): string[] {
  const timeAverage = statistics.find((statistic) => hasTrait(statistic, 'time average'));
  const isTransient = !samples.every(isSteady);
  // A permanent crash causes no false alarms, so it does not affect rates. It does make `wrong_views` depend on the
  // duration, because views are wrong only until the crash is detected.
  const isOnce =
    isTransient ||
    samples
      .flatMap(readFaults)
      .some(({ kind, fields }) => kind !== 'join' && fields.at !== undefined);
  return [
    ...(isTransient && statistics.some(({ kind }) => kind === 'rate')
      ? [UNSTEADY_RATE_CAVEAT]
      : []),
    ...(isOnce && timeAverage
      ? [
          `The outcome ${timeAverage.outcome} is a mean over whole runs, but a fault happens only once, so the mean depends on the duration.`,
        ]
      : []),
  ];
}
