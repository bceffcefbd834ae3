import { wordsOf } from '../../../base/errors/index.ts';
import { SEGMENT_BYTES } from '../../../model/time/congestion.ts';
import { DEFAULT_ITEM_BYTES } from '../../../model/time/settings.ts';
import { FAULTS, hasFault, isSteady } from '../../results/faults.ts';
import type { Conditions } from '../conditions.ts';
import { generalCaveats } from '../described.ts';
import type { Sample } from '../samples.ts';
import { settingAmount } from '../texts/amounts.ts';
import { distinctEnds, isAgreement, USUAL_END } from '../texts/ends.ts';
import { listText } from '../texts/names.ts';
import { rangeText } from '../texts/numbers.ts';
import type { Statistic } from './statistic.ts';
import { type Design, isOfNetwork, levelCell, levelText, type Variable } from './variables.ts';
import { capitalized } from './words.ts';

/** More kinds of graphs than this are only counted. */
const MOST_DESCRIBED = 6;

/** Values that go without saying, such as a fault that is absent. */
const UNSAID: Readonly<Record<string, unknown>> = {
  loss: 0,
  sources: 1,
  clock_rate: 1,
  communities: 'louvain',
  redraw: 'graph',
  max_rounds: 10_000,
  jitter_ms: 0,
};

/**
 * Returns sentences on the graphs and the settings of a design, so that a caption can stand alone in a paper.
 *
 * @param explains false: without what the table shows, and what holds by default
 */
export function settingSentences(design: Design, explains = true): string[] {
  const { variables, placed } = design;
  const conditions = placed.map(({ sample }) => sample.conditions);
  const fixed = fixedOf(design);
  const varied = variables.filter(({ role }) => role !== 'graph');
  const ends = distinctEnds(conditions.map(({ fields }) => fields.end ?? USUAL_END));
  const widest = ends.filter((end) => !ends.some((other) => other.startsWith(`${end}, or`)));
  const isDrawnOnce = conditions.some(({ fields }) => 'seed of the start' in fields);
  const seeds = new Set(placed.map(({ sample }) => sample.seed));
  const seed = seeds.size === 1 && !seeds.has(null) ? [`seed ${[...seeds][0]}`] : [];
  const graphs = describeGraphs(conditions);
  const same = `Fixed: ${[...fixed.map(levelsOf), ...seed].join('; ')}.`;
  const { isTimed } = conditions[0];
  return [
    explains && graphs,
    explains && varied.length > 0 && `Varied: ${varied.map(levelsOf).join('; ')}.`,
    explains ? same : `${graphs} ${same}`,
    isDrawnOnce &&
      (explains
        ? 'The start is drawn once per graph and seed, and is the same in all its runs.'
        : 'All runs with one graph and seed have the same start.'),
    ...(isTimed ? timedSentences(design, explains) : []),
    !isTimed && (explains || !ends.every(isAgreement)) && `Runs last ${widest.join('; or ')}.`,
  ].filter((text) => text !== false);
}

/** Values that go without saying in time. A short caption names these settings only with other values. */
const USUAL_IN_TIME: Readonly<Record<string, unknown>> = {
  ...{
    algorithm: 'default',
    preset: 'default',
    fan_out: 1,
    schedule: 'ascending',
    start: 'source',
  },
  streams: 'tcp',
  source: 'random',
  sources: 1,
  aggregate: 'minimum',
};

/** The settings that the sentences on workloads state. */
const OF_WORKLOAD = /^(peers|items|(item_interval|warm_up|max_duration|period)_ms)$/;

/** Returns the settings that do not vary and are worth stating. */
function fixedOf({ shared, placed }: Design): Variable[] {
  const { isTimed } = placed[0].sample.conditions;
  const isWithoutItems = placed.every(({ sample }) => sample.timedKind?.isWithoutItems);
  // Without items, their size can only be that of what full views have about each member.
  const hasOwnSize = placed.some(
    ({ sample: { timedKind: kind, settings } }) =>
      kind?.views === 'full' &&
      settings.item_bytes !== (kind.description?.defaultItemBytes ?? DEFAULT_ITEM_BYTES),
  );
  const hasLargeItems = placed.some(
    ({ sample }) => Number(sample.settings.item_bytes) > SEGMENT_BYTES,
  );
  return shared.filter(({ name, role, levels: [level] }) => {
    if (name === 'streams' && hasLargeItems) return true;
    if (name === 'rules') return false;
    if (isWithoutItems && name === 'item_bytes' && !hasOwnSize) return false;
    if (isTimed && (OF_WORKLOAD.test(name) || USUAL_IN_TIME[name] === level)) return false;
    // A parameter of a protocol that is off is no absent feature.
    if (isTimed && role === 'compared' && level === 'false') return true;
    return (
      role !== 'graph' && !name.startsWith('until_') && level !== 'false' && UNSAID[name] !== level
    );
  });
}

/** Like `settingSentences`, but without parameters, for a table in time that has a column for each variable. */
export function playedSentences(design: Design, explains = true): string[] {
  const samples = design.placed.map(({ sample }) => sample);
  const fixed = fixedOf(design).filter((one) => isOfNetwork(one) || one.name in USUAL_IN_TIME);
  const seeds = new Set(samples.map(({ seed }) => seed));
  const runs = rangeText(samples.map((sample) => sample.runs.length));
  const parts = [
    ...fixed.map(levelsOf),
    `${runs} run${runs === '1' ? '' : 's'}${samples.length > 1 ? ' each' : ''}`,
    `seed ${listText([...seeds].map(String))}`,
  ];
  return [
    `${describeGraphs(samples.map(({ conditions }) => conditions))} ${capitalized(parts.join('; '))}.`,
    ...timedSentences(design, explains),
  ];
}

/** Names what differs without a column, and states the workloads, since these decide what bytes mean. */
function timedSentences({ variables, following, placed }: Design, explains: boolean): string[] {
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
  // A preset stands for many values, so nobody expects them to be the same.
  const isExpected = !explains && variables.some(({ name }) => name === 'preset');
  return [
    ...(labels.length === 0 || isExpected
      ? []
      : [`Along with what is varied, these differ too: ${labels.join(', ')}.`]),
    ...[...kinds].map(([kind, some]) =>
      kind ? broadcastText(some, explains) : exchangeText(some, explains || kinds.size > 1),
    ),
    ...generalCaveats(placed.map(({ sample }) => sample)),
  ];
}

/** Returns the values that samples have of a setting, in ascending order if they are numbers. */
function valuesOf(samples: readonly Sample[], name: string): string[] {
  const values = [...new Set(samples.flatMap(({ settings }) => settings[name] ?? []))];
  values.sort((a, b) => Number(a) - Number(b) || 0);
  return values.map((one) => (name.endsWith('_ms') ? settingAmount(Number(one), 'ms') : `${one}`));
}

/** Returns "a, b or c". */
function anyOf(values: readonly (string | number)[]): string {
  return [values.slice(0, -1).join(', '), values.at(-1)].filter(Boolean).join(' or ');
}

function broadcastText(samples: readonly Sample[], explains: boolean): string {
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
  return `With ${protocolsOf(samples)}, ${peers}a run of ${said('max_duration_ms')}${warmUp} has ${items}.${explains ? ' Bytes per second depend on this workload.' : ''}`;
}

/** @param explainsBytes whether to say why its bytes per item do not compete with those of a broadcast */
function exchangeText(samples: readonly Sample[], explainsBytes: boolean): string {
  const said = (name: string) => anyOf(valuesOf(samples, name));
  const knows = samples.every(({ conditions }) => conditions.isNetwork)
    ? 'knows all others and '
    : '';
  const item = samples.every(({ timedKind }) => timedKind?.isMean)
    ? 'the mean, which all nodes get at once by agreeing on it'
    : said('start') === 'source' && !said('aggregate').includes('mean')
      ? 'a rumor'
      : 'the final value, with which several nodes may start';
  const faults = [
    'crash_at_ms',
    'partition_from_ms',
    'pause_from_ms',
    'restart_from_ms',
    'slow_from_ms',
  ];
  const isLate = samples.some(({ settings }) => faults.some((name) => settings[name]));
  const joined = said('join_at_ms') && ' and none is still to join';
  const mayBeDown = samples.some(({ settings }) =>
    Object.keys(settings).some(
      (name) => /^(pause_|churn_|restart_|crash_recover)/.test(name) && settings[name],
    ),
  );
  return `With ${listText(valuesOf(samples, 'protocol'))}, each node ${knows}takes a turn every ${said('period_ms')}, and a run has one item, ${item}. It ends when the ${mayBeDown ? 'nodes that are up' : 'live nodes'} agree${joined}${isLate ? `, even before ${joined ? 'another' : 'a'} fault begins` : ''}, or else after ${said('max_duration_ms')}.${explainsBytes ? ' Bytes per item count only until then; real nodes go on sending at their bytes per second.' : ''}`;
}

/** What to say of rates unless `isSteady`. */
export const UNSTEADY =
  'Rates are means over whole runs, but a fault lasts only for a part of them, so they depend on the duration.';

/** Says which of these statistics depend on the length of the runs, since a fault is passing. */
export function durationSentences(
  statistics: readonly Pick<Statistic, 'kind' | 'outcome'>[],
  samples: readonly Sample[],
): string[] {
  const isPassing = !samples.every(isSteady);
  // A crash for good causes no false alarms, but views are wrong only until it is noticed.
  const isOnce = isPassing || samples.some(({ settings }) => 'crash_at_ms' in settings);
  return [
    ...(isPassing && statistics.some(({ kind }) => kind === 'rate') ? [UNSTEADY] : []),
    ...(isOnce && statistics.some(({ outcome }) => outcome === 'wrong_views')
      ? [
          'wrong_views is a mean over whole runs, but a fault happens only once, so it depends on the duration.',
        ]
      : []),
  ];
}

function levelsOf(variable: Variable): string {
  const { label, levels } = variable;
  if (levels.includes('yes')) return levels.map((one) => levelText(variable, one)).join(' or ');
  return `${label} ${levels.length > 8 ? rangeOf(variable) : textsOf(variable).join(', ')}`;
}

function textsOf(variable: Variable): string[] {
  return variable.levels.map((one) => (variable.unit ? levelCell(one, variable) : String(one)));
}

function rangeOf(variable: Variable): string {
  const levels = textsOf(variable);
  const count = `(${levels.length} values)`;
  return variable.isNumeric ? `${levels[0]} to ${levels.at(-1)} ${count}` : count;
}

/** Returns "Graphs: 10 of the family barabasi-albert (new edges 3, node count 1000); karate (34 nodes, 78 edges)." */
function describeGraphs(all: readonly Conditions[]): string {
  const graphs = [...new Map(all.map((one) => [one.sha256 ?? one.graph, one])).values()];
  const sizes = graphs.map(({ nodes }) => nodes!).sort((a, b) => a - b);
  if (graphs.every(({ isNetwork }) => isNetwork)) return `Network: ${anyOf(sizes)} nodes.`;
  const kinds = [...Map.groupBy(graphs, (one) => one.origin?.family ?? one).values()];
  const texts = kinds.slice(0, MOST_DESCRIBED).map((kind) => {
    const [{ graph, nodes, edges, origin }] = kind;
    if (origin === undefined)
      return edges === null ? graph : `${graph} (${nodes} nodes, ${edges} edges)`;
    const parameters = Map.groupBy(
      kind.flatMap((one) => Object.entries(one.origin!.parameters)),
      ([name]) => wordsOf(name, ' '),
    );
    const parts = [...parameters].map(([name, entries]) => {
      const values = [...new Set(entries.map(([, value]) => value))].sort(
        (a, b) => Number(a) - Number(b) || 0,
      );
      const numbers = values.map(Number);
      const isRange = values.length > 4 && !numbers.some(Number.isNaN);
      return `${name} ${isRange ? `${Math.min(...numbers)} to ${Math.max(...numbers)}` : listText(values.map(String))}`;
    });
    const what = kind.length === 1 ? `${graph}, one graph` : `${kind.length} graphs`;
    return `${what} of the family ${origin.family} (${parts.join(', ')})`;
  });
  if (kinds.length > MOST_DESCRIBED)
    texts.push(`${kinds.slice(MOST_DESCRIBED).flat().length} more`);
  return `Graph${graphs.length === 1 ? '' : 's'}: ${texts.join('; ')}.`;
}
