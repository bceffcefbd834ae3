/**
 * Builds what `gossip best` and `gossip serve` store of a search. The web UI shows it, maybe on another machine, so it
 * names settings as the form does, has no paths, and brings the graph that its commands name.
 */

import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { warnings as toWarningNotes } from '../../../analysis/answer/answer.ts';
import { createBestAnswer } from '../../../analysis/best/answer.ts';
import { CONDITIONS, type Search } from '../../../analysis/best/public.ts';
import type { StoredSearch } from '../../../analysis/results/searches.ts';
import { type Message, render } from '../../../base/errors/index.ts';
import type { Settings } from '../../../base/schema/record.ts';
import { formatCount } from '../../../base/text/index.ts';
import { formatYaml } from '../../../base/text/yaml.ts';
import { pickReading, toCompactResource } from '../../../graph/formats/index.ts';
import { MAX_STORED_GRAPH_BYTES } from '../../../simulator/index.ts';
import { flattenPaths } from '../../../simulator/model/notation/lists.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { describeFaults } from '../../web-ui/server/stored/fault-texts.ts';
import { labelOf, spellLabel } from '../../web-ui/web/labels.ts';
import { COMMUNITY_KEYWORDS } from '../run/plan-from-flags.ts';
import { formatSearchCommand, formatWinnerCommands } from './command-lines.ts';
import type { SearchArguments } from './real-cluster.ts';

/** A search before its first trial. */
export interface SearchDraft {
  readonly record: Omit<StoredSearch, 'timestamp' | 'folders' | 'answer'>;
  /** The arguments of its commands. */
  readonly given: SearchArguments;
}

/**
 * Describes a search.
 *
 * @param plan of `default`
 * @param algorithms the names of all available algorithms, which decide the candidates
 */
export function draftSearch(
  original: SearchArguments,
  plan: SimulationPlan,
  algorithms: readonly string[],
): SearchDraft {
  const [{ given: source }] = plan.graphs;
  const named = withoutFolders(original);
  const { conditions, flags } = named;
  const { effort = 1, exact, sample, values, name, strategies, protocols } = flags;
  // These can name a table, or a column that a Graph resource lacks.
  const hasNodeData =
    (values ?? conditions.nodeTable) !== undefined ||
    `${conditions.source}`.includes('=') ||
    ![conditions.communities ?? []].flat().every((word) => COMMUNITY_KEYWORDS.includes(`${word}`));
  const hasGraphFile = named.paths.length > 0;
  const resource =
    hasGraphFile && !hasNodeData ? toCompactResource(source, MAX_STORED_GRAPH_BYTES) : null;
  const search = { effort: effort === 1 ? undefined : effort, exact, sample, values };
  const given = {
    paths: resource ? [`${source.name}.yaml`] : named.paths,
    conditions,
    flags: { ...(resource === null && pickReading(flags)), ...search, name, strategies, protocols },
  };
  const decisive = [plan.folder, effort, exact ?? false, sample ?? null, algorithms];
  const record = {
    format: 1 as const,
    id: createHash('sha256').update(JSON.stringify(decisive)).digest('hex').slice(0, 16),
    graph: source.name,
    conditions: describeConditions(conditions, { ...pickReading(flags), ...search, name }, plan),
    command: formatSearchCommand(given),
    hasOwnFiles: hasNodeData || (hasGraphFile && !resource) || Boolean(strategies ?? protocols),
    graphYaml: resource && formatYaml(resource),
  };
  return { record, given };
}

/** Returns a search whose finalists are about to run. Storing it first marks their runs as those of a search. */
export function withFinalists(
  { record }: SearchDraft,
  plans: readonly SimulationPlan[],
  timestamp: string,
): StoredSearch {
  return { ...record, timestamp, folders: plans.map(({ folder }) => folder), answer: null };
}

/**
 * Returns a finished search.
 *
 * @param warnings those that the command prints before its answer
 */
export function withAnswer(
  { record, given }: SearchDraft,
  search: Search,
  completed: Parameters<typeof createBestAnswer>[1],
  warnings: readonly Message[],
  timestamp: string,
): StoredSearch {
  const answer = createBestAnswer(search, completed, spellLabel);
  const caveats = [...warnings, ...completed.flatMap(({ plan }) => plan.warnings)].map((text) =>
    render(text, spellLabel),
  );
  return {
    ...record,
    timestamp,
    folders: answer.finalists.map(({ folder }) => folder),
    answer: {
      headline: answer.headline,
      tables: answer.tables,
      notes: [...answer.notes, ...toWarningNotes('caveat', ...new Set(caveats))],
      ...formatWinnerCommands(answer, completed, given),
    } as StoredSearch['answer'],
  };
}

function withoutFolders({ paths, conditions, flags }: SearchArguments): SearchArguments {
  const shorten = <Value>(value: Value) => (typeof value === 'string' ? basename(value) : value);
  return {
    paths: paths.map(shorten),
    conditions: {
      ...conditions,
      nodeTable: [conditions.nodeTable].flat().map(shorten)[0],
      communities: shorten(conditions.communities),
    },
    flags: {
      ...flags,
      values: shorten(flags.values),
      strategies: shorten(flags.strategies),
      protocols: shorten(flags.protocols),
    },
  };
}

/**
 * Returns a phrase for each fault and setting and for the graph's size, in the same order however they were given:
 * "10 % loss", "seed 1".
 */
function describeConditions(conditions: Settings, flags: Settings, plan: SimulationPlan): string[] {
  const names = CONDITIONS.filter((name) => name !== 'faults' && name !== 'seed');
  const settings = Object.fromEntries(names.map((name) => [name, conditions[name]]));
  const phrases = Object.entries(flattenPaths({ ...settings, ...flags }))
    .filter(([, value]) => value !== undefined)
    .map(([path, value]) => `${labelOf(path).toLowerCase()}: ${value}`.toWellFormed());
  // A file keeps its name when it changes.
  const { graph, isComplete } = plan.graphs[0].given;
  const edges = isComplete ? 'all edges' : formatCount(graph.neighbors.length / 2, 'edge');
  const size = `${formatCount(graph.nodeCount, 'node')}, ${edges}`;
  return [...describeFaults(plan.spec.faults), ...phrases, size, `seed ${plan.seed}`];
}
