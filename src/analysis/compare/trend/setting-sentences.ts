import { wordsOf } from '../../../base/errors/index.ts';
import type { Conditions } from '../conditions.ts';
import type { DescribedSample } from '../samples.ts';
import { settingAmount } from '../texts/amounts.ts';
import { distinctEnds, USUAL_END } from '../texts/ends.ts';
import { listText } from '../texts/names.ts';
import { rangeText } from '../texts/numbers.ts';
import { type Design, isOfNetwork, levelCell, levelText, type Variable } from './variables.ts';
import { capitalized } from './words.ts';

/** More kinds of graphs than this are only counted. */
const MOST_DESCRIBED = 6;

/** Values that go without saying, such as a fault that is absent. */
const UNSAID: Readonly<Record<string, unknown>> = {
  ...{ loss: 0, sources: 1, clock_rate: 1, communities: 'louvain', redraw: 'graph', rules: 1 },
  ...{ max_rounds: 10_000, jitter_ms: 0 },
};

/** Returns sentences on the graphs and the settings of a design, so that a caption can stand alone in a paper. */
export function settingSentences(design: Design): string[] {
  const { variables, shared, placed } = design;
  const conditions = placed.map(({ sample }) => sample.conditions);
  const fixed = shared.filter(
    ({ name, role, levels: [level] }) =>
      role !== 'graph' && !name.startsWith('until_') && level !== 'false' && UNSAID[name] !== level,
  );
  const varied = variables.filter(({ role }) => role !== 'graph');
  const ends = distinctEnds(conditions.map(({ fields }) => fields.end ?? USUAL_END));
  const widest = ends.filter((end) => !ends.some((other) => other.startsWith(`${end}, or`)));
  const isDrawnOnce = conditions.some(({ fields }) => 'seed of the start' in fields);
  const seeds = new Set(placed.map(({ sample }) => sample.seed));
  const seed = seeds.size === 1 && !seeds.has(null) ? [`seed ${[...seeds][0]}`] : [];
  return [
    describeGraphs(conditions),
    ...(varied.length === 0 ? [] : [`Varied: ${varied.map(levelsOf).join('; ')}.`]),
    `Fixed: ${[...fixed.map(levelsOf), ...seed].join('; ')}.`,
    ...(isDrawnOnce
      ? ['The start is drawn once per graph and seed, and is the same in all its runs.']
      : []),
    ...(conditions[0].isTimed
      ? [...followingSentences(design), ...workloadSentences(placed.map(({ sample }) => sample))]
      : [`Runs last ${widest.join('; or ')}.`]),
  ];
}

/** Settings that a short caption in time names beside those of the network, unless they have these values. */
const USUAL: Readonly<Record<string, unknown>> = {
  ...{ algorithm: 'default', preset: 'default', fan_out: 1, schedule: 'ascending' },
  ...{ streams: 'retransmitted', source: 'random', sources: 1, aggregate: 'minimum' },
};

/** Like `settingSentences`, but short, for a table in time that has a column for each variable. */
export function playedSentences(design: Design): string[] {
  const samples = design.placed.map(({ sample }) => sample);
  const fixed = design.shared.filter((one) => {
    const {
      name,
      role,
      levels: [level],
    } = one;
    if (role === 'graph' || level === 'false' || [USUAL[name], UNSAID[name]].includes(level))
      return false;
    return isOfNetwork(one) || name in USUAL;
  });
  const seeds = new Set(samples.map(({ seed }) => seed));
  const runs = rangeText(samples.map((sample) => sample.runs.length));
  const parts = [
    ...fixed.map(levelsOf),
    `${runs} run${runs === '1' ? '' : 's'}${samples.length > 1 ? ' each' : ''}`,
    `seed ${listText([...seeds].map(String))}`,
  ];
  return [
    `${describeGraphs(samples.map(({ conditions }) => conditions))} ${capitalized(parts.join('; '))}.`,
    ...workloadSentences(samples),
    ...followingSentences(design),
  ];
}

/** The settings that `workloadSentences` state, or that have no bearing on broadcasts. */
const OF_WORKLOAD = /^(start|sources?|redraw|max_duration_ms|warm_up_ms|items|peers)$/;

/** Names the settings that differ between rows, but have no column. */
function followingSentences({ following }: Design): string[] {
  const labels = following.filter(({ name }) => !OF_WORKLOAD.test(name)).map(({ label }) => label);
  return labels.length === 0
    ? []
    : [`With the varied settings, these differ too: ${labels.join(', ')}.`];
}

/** States what each kind of protocol plays in time, since this decides what its bytes mean. */
function workloadSentences(samples: readonly DescribedSample[]): string[] {
  const kinds = Map.groupBy(samples, ({ timedKind }) => timedKind?.isBroadcast);
  return [...kinds].map(([isBroadcast, some]) => {
    const valuesOf = (name: string) => {
      const values = [...new Set(some.flatMap(({ settings }) => settings[name] ?? []))];
      values.sort((a, b) => Number(a) - Number(b) || 0);
      return values.map((one) => (name.endsWith('_ms') ? settingAmount(Number(one), 'ms') : one));
    };
    const said = (name: string) => valuesOf(name).join(' or ');
    const protocols = valuesOf('protocol').map(String);
    const isNetwork = some.every(({ conditions }) => conditions.isNetwork);
    if (isBroadcast) {
      const items =
        said('items') === '1'
          ? '1 item'
          : `${said('items')} items, one every ${said('item_interval_ms')},`;
      const warmUp =
        said('warm_up_ms') === '0ms' ? '' : ` after a warm-up of ${said('warm_up_ms')}`;
      return `With ${listText(protocols)}, ${isNetwork ? `each node has ${said('peers')} peers, and ` : ''}a run has ${items} in ${said('max_duration_ms')}${warmUp}; bytes per second depend on this workload.`;
    }
    const isRumor = some.every(({ settings }) => settings.start === 'source');
    const item = some.every(({ timedKind }) => timedKind?.isMean)
      ? 'the mean'
      : isRumor
        ? 'a rumor'
        : `the final value, which several nodes may have at the start`;
    return `With ${listText(protocols)}, each node ${isNetwork ? 'knows all others and ' : ''}takes a turn every ${said('period_ms')}, and the one item is ${item}. A run ends when the live nodes agree, and so do its bytes per item; real nodes go on sending at their bytes per second.`;
  });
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
  if (graphs.every(({ isNetwork }) => isNetwork))
    return `Network: ${graphs
      .map(({ nodes }) => nodes!)
      .sort((a, b) => a - b)
      .join(' or ')} nodes.`;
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
