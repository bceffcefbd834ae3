/**
 * Turns a form into the settings of a request, and into the command with the same effect. What no flag can
 * express goes into a YAML file that both use.
 */
import { GossipError, type Spelling, spellError } from '../../../../../base/errors/index.ts';
import { type Settings, toRecord } from '../../../../../base/schema/record.ts';
import {
  countCombinations,
  flattenPaths,
  listAlternatives,
  nestPaths,
} from '../../../../../simulator/model/notation/lists.ts';
import { toFlags } from '../../../../../simulator/model/notation/to-flags.ts';
import { splitLatencies } from '../../../../../simulator/model/time/latency-list.ts';
import { parseRequest } from '../../../../../simulator/requests/parse-request.ts';
import { toYaml } from '../../../../../simulator/requests/to-yaml.ts';
import { PARAMETER_FIELDS } from '../../../../../strategies/parameter-fields.ts';
import { spellLabel } from '../../labels.ts';
import type { Applicable } from './applicable.ts';
import { CONTROL, type Form, splitList } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import type { ServerProblem } from './problems.ts';
import { parseSchedule, SCHEDULE } from './schedule.ts';
import { type FieldSchema, parseValues } from './schema.ts';

/** What a form starts. */
export interface FormSettings {
  /** The object for StartSimulationsRequest.settings. */
  readonly settings: Settings;
  /** The same settings as arguments of `gossip run`. */
  readonly flags: readonly string[];
  /** The content of `FORM_FILE`, or an empty string if no file is needed. */
  readonly yaml: string;
  readonly problems: readonly ServerProblem[];
}

/** The server's limit on the combinations of listed values. */
const MAX_COMBINATIONS = 256;
const NO_SETTINGS = { settings: {}, flags: [], yaml: '' };

/**
 * Returns what a form starts.
 *
 * @param graphsInFile how many graphs the file of the selected graph has
 * @param spell how messages name the controls
 */
export function createFormSettings(
  form: Form,
  applicable: Applicable,
  graphsInFile = 1,
  spell: Spelling = spellLabel,
): FormSettings {
  let given: ReturnType<typeof readFields>;
  try {
    given = readFields(form, applicable);
  } catch (error) {
    return { ...NO_SETTINGS, problems: toProblems(error, spell) };
  }
  const toSettings = (entries: typeof given = []) => nestPaths(Object.fromEntries(entries));
  const all = toSettings(given);
  const name = form.name.trim() || undefined;
  const algorithms = {
    ...(applicable.usesAlgorithm && { algorithm: form.algorithms }),
    ...readParameters(form, applicable),
  };
  const problems = [
    ...(form.graph === null ? [createProblem('spec.graphSelector', 'Choose a graph.')] : []),
    ...checkRequest({ ...all, ...algorithms, name }, spell),
  ];
  if (problems.length > 0) return { ...NO_SETTINGS, problems };

  const withoutFlag = flattenPaths(toFlags(all).rest);
  // A flag would add its fault to the control too, and would replace the file's faults of its kind.
  const areFaultsInFile =
    form.fields[CONTROL] ||
    (SCHEDULE in flattenPaths(all) &&
      Object.keys(withoutFlag).some((path) => path.startsWith('faults.')));
  const needsFile = (path: string) =>
    path in withoutFlag || (areFaultsInFile && path.startsWith('faults.'));
  const { inFile, inFlags } = Object.groupBy(given, ([path]) =>
    needsFile(path) ? 'inFile' : 'inFlags',
  );
  const hasFile = inFile !== undefined || graphsInFile > 1 || form.graph?.kind === 'generated';
  const settings = { ...toSettings(inFlags), ...algorithms, name: hasFile ? undefined : name };
  const [nodes] = listAlternatives(all.nodes);
  if (hasFile && 'nodes' in applicable.fields && nodes === undefined)
    problems.push(
      createProblem('spec.nodes', "With these faults, also enter the table's number of nodes."),
    );
  const yaml = hasFile ? formatFile(form, toSettings(inFile), nodes) : '';
  return { settings, flags: toFlags(settings).flags, yaml, problems };
}

/** Returns the path and the value of each field that is filled in. Throws GossipError `input` like `parseSchedule`. */
function readFields(form: Form, { fields }: Applicable) {
  return Object.entries(fields).flatMap(([path, schema]) => {
    const values = parseField(path, schema, form.fields[path]);
    return values.length === 0 ? [] : [[path, values.length > 1 ? values : values[0]] as const];
  });
}

function readParameters(form: Form, { parameters }: Applicable): Settings {
  const given = Array.from(parameters, ([name, { schema }]): [string, unknown[]] => [
    name,
    parseField(`parameter.${name}`, schema, form.parameters[name]),
  ]).filter(([, values]) => values.length > 0);
  const { fields = [], named } = Object.groupBy(given, ([name]) =>
    PARAMETER_FIELDS.includes(name) ? 'fields' : 'named',
  );
  return { ...Object.fromEntries(fields), ...(named && { parameters: Object.fromEntries(named) }) };
}

/** Finds the problems that need no server. */
function checkRequest(settings: Settings, spell: Spelling): ServerProblem[] {
  try {
    const { lists } = parseRequest(settings);
    const count = countCombinations(lists);
    if (count <= MAX_COMBINATIONS) return [];
    const field = Object.keys(lists).findLast((name) => lists[name].length > 1);
    const text = `The lists have ${count} combinations. Enter at most ${MAX_COMBINATIONS}, or use the command gossip run.`;
    return [createProblem(`spec.${field}`, text)];
  } catch (error) {
    return toProblems(error, spell);
  }
}

function toProblems(error: unknown, spell: Spelling): ServerProblem[] {
  if (!(error instanceof GossipError)) throw error;
  const spelled = spellError(error, spell);
  return [spelled, ...spelled.others].map(({ field, words }) => createProblem(field ?? '', words));
}

function createProblem(field: string, text: string): ServerProblem {
  return { file: '', line: 0, field, text };
}

/** Parses the values of a field in the same way as its flag does. */
function parseField(field: string, schema: FieldSchema, text = ''): unknown[] {
  if (field === 'latency') return splitLatencies(text).filter(Boolean);
  if (field === SCHEDULE) return [parseSchedule(text)].filter((schedule) => schedule !== null);
  // Commas separate the names of several sources, unless each item is a selection such as class=home.
  const isList =
    field === 'source' ? splitList(text).every((item) => item.includes('=')) : schema['x-list'];
  // Times of faults, node ids and parameters are numbers or text.
  const mayBeNumber = schema.type === undefined && field.includes('.');
  return parseValues({ ...schema, 'x-list': isList }, text).map((value) =>
    mayBeNumber && `${Number(value)}` === value ? Number(value) : value,
  );
}

/** Returns each combination of listed values. The entries of a schedule are a list, but no alternatives. */
function listSpecs(settings: Settings): Settings[] {
  const { schedule, ...singles } = toRecord(settings.faults);
  if (schedule === undefined) return listAlternatives(settings) as Settings[];
  const schedules = parseRequest({ faults: { schedule } }).lists.faults as Settings[];
  return listSpecs({ ...settings, faults: singles }).flatMap((spec) =>
    schedules.map((faults) => ({ ...spec, faults: { ...toRecord(spec.faults), ...faults } })),
  );
}

/** Returns a YAML file with a generated graph, the control, and one Simulation for each combination. */
function formatFile(
  { graph, name: typed, fields }: Form,
  settings: Settings,
  nodes: unknown,
): string {
  const name = typed.trim() || graph?.name || 'gossip';
  const specs = listSpecs(graph?.name ? settings : { nodes, ...settings });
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
