/** Describes the workloads of timed runs in sentences. */
import { anyOf, listText, settingAmount } from '../../answer/format.ts';
import { FAULTS, hasFault, isSteady } from '../../results/faults.ts';
import { generalCaveats } from '../described.ts';
import type { Design } from '../distinguish/variables.ts';
import type { Sample } from '../samples.ts';
import type { Statistic } from '../statistic.ts';

/** Matches the settings that the workload sentences already mention. */
export const OF_WORKLOAD = /^(peers|items|(item_interval|warm_up|max_duration|period)_ms)$/;

/**
 * Lists the settings that differ but have no column, and describes the workloads, which readers need in order to
 * interpret byte counts.
 */
export function describeWorkloads({ following, placed }: Design): string[] {
  const canTimeOut = placed.some(
    ({ sample }) => sample.settings.loss || hasFault(sample, ...FAULTS),
  );
  const labels = following
    .filter(({ name }) => !OF_WORKLOAD.test(name) && (canTimeOut || name !== 'stream_timeout_ms'))
    .map(({ label }) => label);
  const kinds = Map.groupBy(
    placed.map(({ sample }) => sample),
    ({ timedKind: kind }) => (kind?.isBroadcast ? `${!kind.views} ${kind.isWithoutItems}` : ''),
  );
  return [
    ...(labels.length === 0
      ? []
      : [`These settings also change along with the varied ones: ${labels.join(', ')}.`]),
    ...[...kinds].map(([kind, some]) => (kind ? broadcastText(some) : exchangeText(some))),
    ...generalCaveats(placed.map(({ sample }) => sample)),
  ];
}

/** Returns the distinct values of a setting across samples, as strings. Numbers are in ascending order. */
function valuesOf(samples: readonly Sample[], name: string): string[] {
  const values = [...new Set(samples.flatMap(({ settings }) => settings[name] ?? []))];
  values.sort((a, b) => Number(a) - Number(b) || 0);
  return values.map((one) => (name.endsWith('_ms') ? settingAmount(Number(one), 'ms') : `${one}`));
}

function broadcastText(samples: readonly Sample[]): string {
  const said = (name: string, some = samples) => anyOf(valuesOf(some, name));
  const protocolsOf = (some: readonly Sample[]) => listText(valuesOf(some, 'protocol'));
  const { views, isWithoutItems } = samples[0].timedKind!;
  const peers = views
    ? samples.every(({ conditions }) => conditions.isNetwork)
      ? ''
      : 'the edges of the graph are ignored, and '
    : said('peers') &&
      `each node has ${said('peers')} peer${said('peers') === '1' ? '' : 's'}, and `;
  const items =
    said('items') === '1'
      ? '1 item'
      : `${said('items')} items, one every ${said('item_interval_ms')}`;
  const warm = samples.filter(({ settings }) => settings.warm_up_ms);
  const whose = protocolsOf(warm) === protocolsOf(samples) ? '' : ` for ${protocolsOf(warm)}`;
  const warmUp =
    warm.length === 0
      ? ''
      : ` (after a warm-up of ${said('warm_up_ms', whose ? warm : samples)}${whose})`;
  if (isWithoutItems)
    return `With ${protocolsOf(samples)}, ${peers}a run lasts ${said('max_duration_ms')}${warmUp}.`;
  return `With ${protocolsOf(samples)}, ${peers}a run of ${said('max_duration_ms')}${warmUp} has ${items}. Bytes per second depend on this workload.`;
}

function exchangeText(samples: readonly Sample[]): string {
  const said = (name: string) => anyOf(valuesOf(samples, name));
  const knows = samples.every(({ conditions }) => conditions.isNetwork)
    ? 'knows all others and '
    : '';
  const item = samples.every(({ timedKind }) => timedKind?.isMean)
    ? 'the mean, which all nodes get at once by agreeing on it'
    : said('start') === 'source' && !said('aggregate').includes('mean')
      ? 'a rumor'
      : 'the final value, which several nodes may hold from the start';
  const faults = [
    'crash_at_ms',
    'partition_from_ms',
    'pause_from_ms',
    'restart_from_ms',
    'slow_from_ms',
  ];
  const isLate = samples.some(({ settings }) => faults.some((name) => settings[name]));
  const joined = said('join_at_ms') && ' and all nodes have joined';
  const mayBeDown = samples.some(({ settings }) =>
    Object.keys(settings).some(
      (name) => /^(pause_|churn_|restart_|crash_recover)/.test(name) && settings[name],
    ),
  );
  return `With ${listText(valuesOf(samples, 'protocol'))}, each node ${knows}takes a turn every ${said('period_ms')}, and a run has one item, ${item}. It ends when the ${mayBeDown ? 'nodes that are up' : 'surviving nodes'} agree${joined}${isLate ? `, even before ${joined ? 'another' : 'a'} fault begins` : ''}, or else after ${said('max_duration_ms')}. Bytes per item count only until then; real nodes keep sending at the reported bytes per second.`;
}

/** The caveat about rates, for runs in which `isSteady` is false. */
export const UNSTEADY =
  'Rates are means over whole runs, but a fault lasts for only part of a run, so rates depend on the duration.';

/** Returns caveats for the statistics that depend on the run duration because a fault is transient. */
export function durationSentences(
  statistics: readonly Pick<Statistic, 'kind' | 'outcome'>[],
  samples: readonly Pick<Sample, 'settings'>[],
): string[] {
  const isPassing = !samples.every(isSteady);
  // A permanent crash causes no false alarms, but it still counts for `wrong_views`, because views are wrong only until
  // the crash is detected.
  const isOnce = isPassing || samples.some(({ settings }) => 'crash_at_ms' in settings);
  return [
    ...(isPassing && statistics.some(({ kind }) => kind === 'rate') ? [UNSTEADY] : []),
    ...(isOnce && statistics.some(({ outcome }) => outcome === 'wrong_views')
      ? [
          'wrong_views is a mean over whole runs, but a fault happens only once, so the mean depends on the duration.',
        ]
      : []),
  ];
}
