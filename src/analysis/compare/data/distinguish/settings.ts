/** Describes the settings that samples share, either in one line or in full sentences for self-contained captions. */
import { splitCamelCase } from '../../../../base/text/index.ts';
import { FAULT_COLUMNS } from '../../../../simulator/model/faults/fault-list.ts';
import { defaultValues } from '../../../../simulator/model/setting-values.ts';
import { findFavoredSide } from '../../../../strategies/favored-side.ts';
import { joinWithOr, listText, rangeText } from '../../../answer/format.ts';
import type { Conditions } from '../conditions.ts';
import { kindOf } from '../kinds/index.ts';
import { WORKLOAD_SETTINGS } from '../kinds/workloads.ts';
import { isHiddenTuning } from '../tuning.ts';
import { type Design, type Levels, levelText, levelValue, type Variable } from '../variables.ts';

/**
 * If there are more graph families or levels than these limits, the text gives their number instead of listing them
 * all.
 */
const MAX_DESCRIBED_GRAPHS = 6;
const MAX_LISTED_LEVELS = 8;

/** The settings that have nested fields. */
const NESTED = [...FAULT_COLUMNS, 'interest', 'until'];

/** The defaults that do not depend on the protocol. For `redraw`, the schema has that of a run without draws. */
const GENERAL_DEFAULTS = { ...defaultValues(), redraw: 'run' };

/** Returns the variables that differ from their default in at least one sample, and `favor` wherever it matters. */
function withoutDefaults({ placed }: Design, variables: readonly Variable[]): Variable[] {
  const kind = kindOf(placed[0].sample);
  const given = placed.map(({ sample, allLevels }) => {
    const defaults: Levels = { ...GENERAL_DEFAULTS, ...kind.defaultsOf(sample) };
    // The favored side can reverse a ranking, and the original Python implementation had the other default.
    const isSided = findFavoredSide(sample.parameterValues) !== undefined;
    // The boolean options of a fault are false by default.
    return ({ name, role }: Variable) =>
      Object.hasOwn(allLevels, name) &&
      (allLevels[name] !== defaults[name] || (name === 'favor' && isSided)) &&
      !(role !== 'compared' && allLevels[name] === 'false');
  });
  return variables.filter(
    (variable) =>
      variable.role !== 'graph' &&
      variable.name !== 'rules' &&
      given.some((isGiven) => isGiven(variable)),
  );
}

/**
 * Summarizes a design in one line: its graphs, the non-default settings that have no table column, the number of runs
 * and the seed. For example: "karate; start source; crash (count 1, at 2); 30 runs each; seed 1."
 *
 * @param runs the number of runs of each sample
 */
export function settingsLine(design: Design, runs: readonly number[]): string {
  const { shared, following, placed } = design;
  const graphs = distinctGraphs(placed.map(({ sample }) => sample.conditions));
  const all = placed.map(({ allLevels }) => allLevels);
  // Here, the tuning in the names of some rows would read as a setting of all.
  const hasTunedNames = design.variables.some(({ name, texts }) => name === 'algorithm' && texts);
  const isInNames = (name: string) =>
    hasTunedNames && all.some((row) => isHiddenTuning(name, row, all));
  const settings = withoutDefaults(design, [...shared, ...following]).filter(
    ({ name }) => name !== 'measurement' && !isInNames(name),
  );
  const findGroup = ({ name }: Variable) =>
    NESTED.find(
      (group) =>
        placed.some(({ sample }) => name in sample.settings) && name.startsWith(`${group}_`),
    );
  const parts = Array.from(
    Map.groupBy(settings, (variable) => findGroup(variable) ?? variable),
    ([group, fields]) => {
      if (typeof group !== 'string') return formatLevels(group, joinWithOr);
      const texts = fields.map((field) =>
        formatLevels({ ...field, label: field.label.slice(group.length + 1) }, joinWithOr),
      );
      return `${group.replaceAll('_', ' ')} (${texts.join(', ')})`;
    },
  );
  const count = rangeText(runs);
  const seeds = [...new Set(placed.flatMap(({ sample }) => sample.seed ?? []))].sort(
    (a, b) => a - b,
  );
  return `${[
    graphs.length > 3 ? `${graphs.length} graphs` : listText(graphs.map(({ graph }) => graph)),
    ...parts,
    `${count} run${count === '1' ? '' : 's'}${runs.length > 1 ? ' each' : ''}`,
    ...(seeds.length === 0 ? [] : [`seed ${listText(seeds.map(String))}`]),
  ].join('; ')}.`;
}

/** Returns sentences that describe a design's graphs, all its relevant settings, and its runs. */
export function settingSentences(design: Design): string[] {
  const { variables, shared, placed } = design;
  const kind = kindOf(placed[0].sample);
  const stated = kind.statedVariables(placed.map(({ sample }) => sample));
  const changed = withoutDefaults(design, shared);
  const isParameter = ({ name }: Variable) =>
    placed.some(({ sample, allLevels }) => name in allLevels && !(name in sample.settings));
  const fixed = shared.filter(
    (variable) =>
      variable.role !== 'graph' &&
      !WORKLOAD_SETTINGS.test(variable.name) &&
      !variable.name.startsWith('until_') &&
      (changed.includes(variable) ||
        stated.includes(variable.name) ||
        (variable.role === 'compared' && variable.name !== 'algorithm' && isParameter(variable))),
  );
  const varied = variables.filter(({ role }) => role !== 'graph');
  const seeds = new Set(placed.map(({ sample }) => sample.seed));
  const seed = seeds.size === 1 && !seeds.has(null) ? [`seed ${[...seeds][0]}`] : [];
  const listed = (subset: readonly Variable[]) => subset.map((variable) => formatLevels(variable));
  return [
    describeGraphs(placed.map(({ sample }) => sample.conditions)),
    ...(varied.length > 0 ? [`Varied: ${listed(varied).join('; ')}.`] : []),
    `Fixed: ${[...listed(fixed), ...seed].join('; ')}.`,
    ...kind.describeRuns(design),
  ];
}

/** Formats a variable with all its levels: "loss 0, 0.1". */
function formatLevels(variable: Variable, join = (texts: string[]) => texts.join(', ')): string {
  const { label, levels, isNumeric } = variable;
  if (levels.includes('yes')) return joinWithOr(levels.map((level) => levelText(variable, level)));
  const texts = levels.map((level) =>
    variable.unit || variable.noun || variable.texts ? levelValue(level, variable) : `${level}`,
  );
  if (texts.length <= MAX_LISTED_LEVELS) return `${label} ${join(texts)}`;
  return `${label} ${isNumeric ? `${texts[0]} to ${texts.at(-1)} ` : ''}(${texts.length} values)`;
}

function distinctGraphs(all: readonly Conditions[]): Conditions[] {
  return [
    ...new Map(
      all.map((conditions) => [conditions.sha256 ?? conditions.graph, conditions]),
    ).values(),
  ];
}

/**
 * Describes the graphs in one sentence, such as "Graphs: 10 graphs of the family barabasi-albert (new edges 3, node
 * count 1000); karate (34 nodes, 78 edges)."
 */
function describeGraphs(all: readonly Conditions[]): string {
  const graphs = distinctGraphs(all);
  const sizes = graphs.map(({ nodes }) => nodes!).sort((a, b) => a - b);
  if (graphs.every(({ isNetwork }) => isNetwork)) return `Network: ${joinWithOr(sizes)} nodes.`;
  const kinds = [
    ...Map.groupBy(graphs, (conditions) => conditions.origin?.family ?? conditions).values(),
  ];
  const texts = kinds.slice(0, MAX_DESCRIBED_GRAPHS).map((kind) => {
    const [{ graph, nodes, edges, origin }] = kind;
    if (origin === undefined)
      return edges === null ? graph : `${graph} (${nodes} nodes, ${edges} edges)`;
    const parameters = Map.groupBy(
      kind.flatMap((conditions) => Object.entries(conditions.origin!.parameters)),
      ([name]) => splitCamelCase(name, ' '),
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
  if (kinds.length > MAX_DESCRIBED_GRAPHS)
    texts.push(`${kinds.slice(MAX_DESCRIBED_GRAPHS).flat().length} more`);
  return `Graph${graphs.length === 1 ? '' : 's'}: ${texts.join('; ')}.`;
}
