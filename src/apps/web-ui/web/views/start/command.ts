import { shellPath, shellWord } from '../../../../../base/text/index.ts';
import type { GraphChoice } from './form.ts';

/** Returns the file name of a graph for a command line. Examples are in the folder examples/. */
export function graphFile(graph: GraphChoice): string {
  return graph.kind === 'example' ? `examples/${graph.name}.yaml` : `${graph.name}.yaml`;
}

/** Returns a command line with these files and flags. */
export function formatCommand(
  verb: 'run' | 'best',
  files: readonly string[],
  flags: readonly string[] = [],
): string {
  return [`gossip ${verb}`, ...files.map(shellPath), ...flags.map(shellWord)].join(' ');
}
