import { shellPath, shellWord, toFlag } from '../../../../../base/errors/index.ts';
import type { GraphChoice } from './form.ts';
import { FORM_FILE, type Resource } from './resources.ts';

/** Fields of the spec that have no flag of the same name. */
const NO_FLAGS = ['graphSelector', 'algorithm', 'parameters'];

/**
 * Returns the command lines that run the simulations of a form. Algorithms with the same custom parameters share one
 * command.
 *
 * @param name the name of the simulations, without the algorithm
 * @param file the path of the graph file
 */
export function formatRunCommands(
  resources: readonly Resource[],
  graph: GraphChoice,
  name: string,
  file: string,
): string[] {
  // Fall back to the YAML file where flags do not suffice: object values have no flag, and a generated graph exists
  // only in that file.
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
  // All simulations of a command share the same settings, so merge them. An algorithm ignores parameters that it does
  // not define.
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

/** Returns the command line that runs the Simulation resources in `files`, with additional graphs. */
export function fileCommand(files: readonly string[], graphs: readonly GraphChoice[]): string {
  return ['gossip', 'run', ...files, ...graphs.map(graphFile)].map(shellPath).join(' ');
}
