import { shellPath, shellWord, toFlag } from '../../../../../base/errors/index.ts';
import type { GraphChoice } from './form.ts';
import { FORM_FILE, type Resource } from './resources.ts';

/** The fields of a Simulation's spec that do not map directly to a command-line flag of the same name. */
const NO_FLAGS = ['graphSelector', 'algorithm', 'parameters'];

/**
 * Returns the command lines that run the simulations of a form. Algorithms with the same custom parameters share one
 * command.
 *
 * @param name the base name of the simulations, to which the algorithm's name is appended
 * @param file the path of the graph file
 */
export function formatRunCommands(
  resources: readonly Resource[],
  graph: GraphChoice,
  name: string,
  file: string,
): string[] {
  // Run the form's YAML file if flags cannot express the form: there are no flags for object values, and a generated
  // graph is defined only in that file.
  const hasObjects = resources.some(({ spec }) =>
    Object.entries(spec).some(([field, value]) => !NO_FLAGS.includes(field) && isNested(value)),
  );
  if (graph.kind === 'generated') return [fileCommand([FORM_FILE], [])];
  if (hasObjects) return [fileCommand([file, FORM_FILE], [])];
  const groups = new Map<string, Resource[]>();
  for (const resource of resources) {
    const parametersKey = JSON.stringify(resource.spec.parameters ?? null);
    groups.set(parametersKey, [...(groups.get(parametersKey) ?? []), resource]);
  }
  return [...groups.values()].map((group) => formatRunCommand(group, graph, name, file));
}

/** Returns the file name of a graph for a command line. Examples are in the folder examples/. */
export function graphFile(graph: GraphChoice): string {
  return graph.kind === 'example' ? `examples/${graph.name}.yaml` : `${graph.name}.yaml`;
}

function formatRunCommand(
  resources: readonly Resource[],
  graph: GraphChoice,
  name: string,
  file: string,
): string {
  // One command has a single set of flags, so merge the specs of its simulations. This is safe because an algorithm
  // ignores parameters that it does not define.
  const spec: Record<string, unknown> = Object.assign({}, ...resources.map(({ spec }) => spec));
  const algorithms = resources.map((resource) => resource.spec.algorithm).join(',');
  const flags = ['--algorithm', algorithms];
  if (name !== graph.name) flags.push('--name', name);
  for (const [field, value] of Object.entries(spec)) {
    if (!NO_FLAGS.includes(field)) flags.push(toFlag(field), [value].flat().join(','));
  }
  for (const [parameter, values] of Object.entries(spec.parameters ?? {})) {
    flags.push('--parameter', `${parameter}=${[values].flat().join(',')}`);
  }
  return `gossip run ${shellPath(file)} ${flags.map(shellWord).join(' ')}`;
}

function isNested(value: unknown): boolean {
  return typeof value === 'object' && !Array.isArray(value);
}

/**
 * Returns the command line that runs the Simulation resources in `files`. The files of `graphs` are passed as
 * additional arguments.
 */
export function fileCommand(files: readonly string[], graphs: readonly GraphChoice[]): string {
  return ['gossip', 'run', ...files, ...graphs.map(graphFile)].map(shellPath).join(' ');
}
