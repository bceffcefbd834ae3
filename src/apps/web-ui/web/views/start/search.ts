/** Adapts the form to the question that runs the search of `gossip best`. */
import { CONDITIONS } from '../../../../../analysis/best/public.ts';
import { chooseCluster } from '../../../../../analysis/best/running-cluster.ts';
import { splitValues } from '../../../../../simulator/model/notation/lists.ts';
import { toYaml } from '../../../../../simulator/requests/to-yaml.ts';
import { spellLabel } from '../../labels.ts';
import type { Applicable } from './applicable.ts';
import { type Form, NO_GRAPH } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import type { ServerProblem } from './problems.ts';
import { createFormSettings, type FormSettings } from './settings.ts';

/** The field for the share of nodes that are down all along. */
export const DOWN = 'faults.crash.share';
/** Its label in a search, where nothing crashes during a run. */
export const DOWN_LABEL = 'Share of nodes that are down';

/** The conditions whose controls are made for comparisons, or would show another default than the search has. */
const ONLY_IN_COMMAND = ['protocol', 'nodeTable', 'redraw', 'faults'];

/** Whether the form of a search has a control for this field. */
export function isSearchField(path: string): boolean {
  if (path === DOWN || path === 'faults.loss') return true;
  const [name] = path.split('.');
  return CONDITIONS.some((condition) => condition === name) && !ONLY_IN_COMMAND.includes(name);
}

/** Leaves only the conditions, because a search chooses algorithms, parameters and runs itself. */
export function restrictToSearch(applicable: Applicable): Applicable {
  const fields = Object.entries(applicable.fields).filter(([path]) => isSearchField(path));
  return {
    ...applicable,
    usesAlgorithm: false,
    parameters: new Map(),
    fields: Object.fromEntries(fields),
  };
}

/** Returns the texts that a search uses for empty fields, given the others. */
export function listSearchDefaults({
  runningFor,
  schedule,
  source,
}: Form['fields']): Record<string, string> {
  const given = Object.entries({ runningFor, schedule, source }).filter(([, text]) => text?.trim());
  const cluster = chooseCluster(Object.fromEntries(given));
  const start = `${cluster.start}`;
  if (cluster.runningFor === undefined) return { start };
  return { start, runningFor: `${cluster.runningFor}`, schedule: 'shuffled' };
}

/** Returns what the form of a search starts. */
export function createSearchSettings(form: Form, applicable: Applicable): FormSettings {
  const { graph, fields } = form;
  // With some graphs, the settings would go into a Simulation, which a search refuses.
  const made = createFormSettings(
    {
      ...form,
      graph: graph && NO_GRAPH,
      fields: { ...fields, 'faults.crash.at': fields[DOWN] ? '1' : '' },
    },
    { ...applicable, fields: { ...applicable.fields, 'faults.crash.at': {} } },
    1,
    (setting, entry) => (setting === DOWN ? `"${DOWN_LABEL}"` : spellLabel(setting, entry)),
  );
  const problems = [...listSweeps(fields), ...made.problems];
  if (graph?.kind !== 'generated') return { ...made, problems };
  return { ...made, problems, yaml: toYaml([], [generatedResource(graph)]) };
}

/** The server would report these as lists of all faults, in words for a comparison. */
function listSweeps(fields: Form['fields']): ServerProblem[] {
  const text = 'a search takes one share, with a point: write 0.05 for 5 %';
  return [DOWN, 'faults.loss']
    .filter((field) => splitValues(fields[field] ?? '').length > 1)
    .map((field) => ({ file: '', line: 0, field: `spec.${field}`, text }));
}
