/**
 * Turns a form into the settings of a request, and into the command with the same effect. What no flag can
 * express goes into a YAML file that both use.
 */
import type { Settings } from '../../../../../base/errors/index.ts';
import { nameProblem } from '../../../../../graph/formats/name.ts';
import { PARAMETER_FIELDS } from '../../../../../model/setting-defaults.gen.ts';
import { splitLatencies } from '../../../../../model/time/latency-list.ts';
import {
  countCombinations,
  flattenPaths,
  listAlternatives,
  nestPaths,
} from '../../../../../simulation/requests/lists.ts';
import { toFlags } from '../../../../../simulation/requests/to-flags.ts';
import { toYaml } from '../../../../../simulation/requests/to-yaml.ts';
import type { Applicable } from './applicable.ts';
import { CONTROL, type Form, splitList } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import { type FieldSchema, parseList, parseValue, type Value } from './schema.ts';

/** A validation error in a form field. */
export interface FieldProblem {
  /** `graph`, `name`, `algorithm`, a field of the Simulation spec, or `parameter.<name>`. */
  readonly field: string;
  readonly text: string;
}

/** What a form starts. */
export interface FormSettings {
  /** The object for StartSimulationsRequest.settings. */
  readonly settings: Settings;
  /** The same settings as arguments of `gossip run`. */
  readonly flags: readonly string[];
  /** The content of `FORM_FILE`, or an empty string if no file is needed. */
  readonly yaml: string;
  readonly problems: readonly FieldProblem[];
}

/** The name of the form's YAML file. */
export const FORM_FILE = 'form.yaml';
/** The server's limit on the combinations of listed values. */
const MAX_COMBINATIONS = 256;

/**
 * Returns what a form starts.
 *
 * @param graphsInFile how many graphs the file of the selected graph has
 */
export function createFormSettings(
  form: Form,
  applicable: Applicable,
  graphsInFile = 1,
): FormSettings {
  const problems = checkChoices(form, applicable);
  const parse = (field: string, schema: FieldSchema, text = '') => {
    const parsed = text.trim() === '' ? { value: [] } : parseField(field, schema, text);
    if ('problem' in parsed) problems.push({ field, text: parsed.problem });
    return 'value' in parsed ? parsed.value : [];
  };
  const given = Object.entries(applicable.fields)
    .map(([field, schema]) => [field, parse(field, schema, form.fields[field])] as const)
    .filter(([, values]) => values.length > 0);
  const count = countCombinations(Object.fromEntries(given));
  if (count > MAX_COMBINATIONS) {
    const [field] = given.findLast(([, { length }]) => length > 1)!;
    const text = `The lists have ${count} combinations. Enter at most ${MAX_COMBINATIONS}, or use the command gossip run.`;
    return { settings: {}, flags: [], yaml: '', problems: [...problems, { field, text }] };
  }
  const toSettings = (entries: typeof given = []) =>
    nestPaths(
      Object.fromEntries(
        entries.map(([path, values]) => [path, values.length > 1 ? values : values[0]]),
      ),
    );
  const withoutFlag = flattenPaths(toFlags(toSettings(given)).rest);
  // A flag would add its fault to the control too.
  const { inFile, inFlags } = Object.groupBy(given, ([path]) =>
    path in withoutFlag || (form.fields[CONTROL] && path.startsWith('faults.'))
      ? 'inFile'
      : 'inFlags',
  );
  const { fields = [], named = [] } = Object.groupBy(
    Array.from(
      applicable.parameters,
      ([name, { schema }]) =>
        [name, parse(`parameter.${name}`, schema, form.parameters[name])] as const,
    ).filter(([, values]) => values.length > 0),
    ([name]) => (PARAMETER_FIELDS.includes(name) ? 'fields' : 'named'),
  );
  const needsFile = inFile !== undefined || graphsInFile > 1 || form.graph?.kind === 'generated';
  const settings: Settings = {
    ...toSettings(inFlags),
    ...(applicable.usesAlgorithm && { algorithm: form.algorithms }),
    ...Object.fromEntries(fields),
    parameters: Object.fromEntries(named),
    ...(!needsFile && form.name.trim() !== '' && { name: form.name.trim() }),
  };
  const [nodes] = [settings.nodes].flat();
  if (needsFile && 'nodes' in applicable.fields && nodes === undefined)
    problems.push({
      field: 'nodes',
      text: "With these faults, also enter the table's number of nodes.",
    });
  const yaml = needsFile ? formatFile(form, toSettings(inFile), nodes) : '';
  return { settings, flags: toFlags(settings).flags, yaml, problems };
}

function checkChoices(
  { graph, name, algorithms }: Form,
  { usesAlgorithm }: Applicable,
): FieldProblem[] {
  const wrongName = name.trim() && nameProblem(name.trim());
  return [
    { field: 'graph', text: graph === null && 'Choose a graph.' },
    {
      field: 'algorithm',
      text: usesAlgorithm && algorithms.length === 0 && 'Choose at least one strategy.',
    },
    { field: 'name', text: wrongName && `The name ${wrongName}.` },
  ].filter((problem): problem is FieldProblem => Boolean(problem.text));
}

/** Parses the values of a field in the same way as its flag does. */
function parseField(
  field: string,
  schema: FieldSchema,
  text: string,
): ReturnType<typeof parseList> {
  if (field === 'latency') return { value: splitLatencies(text).filter(Boolean) };
  // Commas separate the names of several sources, unless each item is a selection such as class=home.
  const isList =
    field === 'source' ? splitList(text).every((item) => item.includes('=')) : schema['x-list'];
  const parsed = isList ? parseList(schema, text) : parseValue(schema, text);
  if ('problem' in parsed) return parsed;
  // Times of faults, node ids and parameters are numbers or text.
  const mayBeNumber = schema.type === undefined && field.includes('.');
  const toValue = (value: Value) =>
    mayBeNumber && `${Number(value)}` === value ? Number(value) : value;
  return { value: [parsed.value].flat().map(toValue) };
}

/** Returns a YAML file with a generated graph, the control, and one Simulation for each combination. */
function formatFile(
  { graph, name: typed, fields }: Form,
  settings: Settings,
  nodes: unknown,
): string {
  const name = typed.trim() || graph?.name || 'gossip';
  const specs = listAlternatives(graph?.name ? settings : { nodes, ...settings }) as Settings[];
  const simulations = specs.map((spec, at) => ({
    name: specs.length > 1 ? `${name}-${at + 1}` : name,
    spec,
  }));
  if (fields[CONTROL] && settings.faults)
    simulations.unshift({ name: `${name}-no-faults`, spec: { ...specs[0], faults: undefined } });
  return toYaml(
    simulations.map((simulation) => ({ ...simulation, graph: graph?.name || undefined })),
    graph?.kind === 'generated' ? [generatedResource(graph)] : [],
  );
}
