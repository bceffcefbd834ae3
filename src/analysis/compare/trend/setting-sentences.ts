import { wordsOf } from '../../../base/errors/index.ts';
import type { Conditions } from '../conditions.ts';
import { distinctEnds, USUAL_END } from '../texts/ends.ts';
import { listText } from '../texts/names.ts';
import { type Design, levelText, type Variable } from './variables.ts';

/** More kinds of graphs than this are only counted. */
const MOST_DESCRIBED = 6;

/** Values that go without saying, such as a fault that is absent. */
const UNSAID: Readonly<Record<string, unknown>> = {
  ...{ loss: 0, sources: 1, clock_rate: 1, communities: 'louvain', redraw: 'graph', rules: 1 },
  max_rounds: 10_000,
};

/** Returns sentences on the graphs and the settings of a design, so that a caption can stand alone in a paper. */
export function settingSentences({ variables, shared, placed }: Design): string[] {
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
    `Runs last ${widest.join('; or ')}.`,
  ];
}

function levelsOf(variable: Variable): string {
  const { label, levels } = variable;
  if (levels.includes('yes')) return levels.map((one) => levelText(variable, one)).join(' or ');
  return `${label} ${levels.length > 8 ? rangeOf(variable) : levels.join(', ')}`;
}

function rangeOf({ levels, isNumeric }: Variable): string {
  const count = `(${levels.length} values)`;
  return isNumeric ? `${levels[0]} to ${levels.at(-1)} ${count}` : count;
}

/** Returns "Graphs: 10 of the family barabasi-albert (new edges 3, node count 1000); karate (34 nodes, 78 edges)." */
function describeGraphs(all: readonly Conditions[]): string {
  const graphs = [...new Map(all.map((one) => [one.sha256 ?? one.graph, one])).values()];
  const kinds = [...Map.groupBy(graphs, (one) => one.origin?.family ?? one).values()];
  const texts = kinds.slice(0, MOST_DESCRIBED).map((kind) => {
    const [{ graph, nodes, edges, origin }] = kind;
    if (origin === undefined)
      return nodes === null ? graph : `${graph} (${nodes} nodes, ${edges} edges)`;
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
