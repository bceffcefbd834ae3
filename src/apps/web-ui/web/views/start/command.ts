import { shellPath, shellWord } from '../../../../../base/errors/index.ts';
import type { GraphChoice } from './form.ts';

/** The values of the fields of a nested setting, by dotted name. */
export type Fields = Readonly<Record<string, unknown>>;

const SPAN = '{nodes}@{from}-{until}';

/** The forms of the flags for nested settings. `nodes` stands for a share, a count or a selection. */
const FORMS: Readonly<Record<string, readonly string[]>> = {
  'faults.crash': ['{nodes}@{at}'],
  'faults.partition': [SPAN],
  'faults.pause': [SPAN, '{nodes}:{length}/{every}'],
  'faults.restart': [SPAN],
  'faults.slow': ['{nodes}:{delay}', '{nodes}:{delay}@{from}-{until}'],
  'faults.join': ['{nodes}@{at}'],
  interest: ['{after},{by},{k}'],
  until: ['{among}', 'rounds={rounds}', 'coverage={coverage}', 'fixed={fixed}'],
  clock: ['{rate}'],
};

/** Returns the value of the flag for a nested setting, or null if the flag cannot express these fields. */
export function formatFlagValue(
  setting: string,
  { share, count, where, ...others }: Fields,
): string | null {
  // Without a decimal point, the flag would read a share as a count.
  const selections = [share === 1 ? '1.0' : share, count, where].filter(
    (nodes) => nodes !== undefined,
  );
  const fields: Fields = selections.length > 0 ? { ...others, nodes: selections[0] } : others;
  const names = `${Object.keys(fields).sort()}`;
  const form = FORMS[setting]?.find((text) => `${text.match(/(?<={)\w+/g)!.sort()}` === names);
  if (form === undefined || selections.length > 1) return null;
  return form.replaceAll(/{(\w+)}/g, (_, name) => `${fields[name]}`);
}

/** Returns the file name of a graph for a command line. Examples are in the folder examples/. */
export function graphFile(graph: GraphChoice): string {
  return graph.kind === 'example' ? `examples/${graph.name}.yaml` : `${graph.name}.yaml`;
}

/** Returns a command line that runs these files with these flags. */
export function formatRunCommand(files: readonly string[], flags: readonly string[] = []): string {
  return ['gossip run', ...files.map(shellPath), ...flags.map(shellWord)].join(' ');
}
