/** Formats the summary lines that report what was read from graph files, and which part of each graph is simulated. */

import {
  distinctMessages,
  joinMessages,
  type Message,
  messageKey,
  msg,
  partsOf,
  setting,
} from '../../base/errors/index.ts';
import { visibleLine } from '../../base/text/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { getComponents } from '../networks/connected-graph.ts';
import type { Connection } from '../networks/connection.ts';
import { findFileOrderGraphs } from './notices.ts';
import type { PlannedGraph, SimulationPlan } from './plan.ts';

/** If more files than this were read, a single summary line replaces the lines for the individual files. */
const MAX_LINES = 10;
/** The maximum number of formats listed in one line. */
const MAX_FORMATS = 5;

/** A graph that was read, and how the simulations use it. */
interface LoadedGraph {
  readonly source: GraphSource;
  readonly uses: PlannedGraph[];
  /** Whether to say that its nodes take turns in the order of the file. */
  readonly showsOrder: boolean;
}

/**
 * Returns one summary line per file, or a single line if there are many files: "p2p.txt: edge list, columns 1 and 2;
 * 6301 nodes, 20777 edges, 2 components; using the largest, without 2 nodes". Generated graphs get no line.
 *
 * @param plans the simulations on these graphs that were planned successfully
 * @param inFileOrder the graphs of which to say that their nodes take turns in the file's order
 */
export function summarizeReadGraphs(
  graphs: readonly GraphSource[],
  plans: readonly SimulationPlan[] = [],
  inFileOrder: readonly Pick<PlannedGraph, 'source'>[] = findFileOrderGraphs(plans),
): Message[] {
  const ordered = new Set(inFileOrder.map(({ source }) => source.name));
  const all = graphs
    .filter(({ read }) => read)
    .map((source): LoadedGraph => ({ source, uses: [], showsOrder: ordered.has(source.name) }));
  const byName = new Map(all.map((loaded) => [loaded.source.name, loaded]));
  for (const planned of plans.flatMap((plan) => plan.graphs))
    byName.get(planned.source.name)?.uses.push(planned);
  const files = Map.groupBy(all, ({ source }) => source.file);
  if (files.size > MAX_LINES) return [formatSummaryLine(`${files.size} files`, all)];
  return Array.from(files, ([file, group]) => formatSummaryLine(file, group));
}

function formatSummaryLine(subject: string, all: readonly LoadedGraph[]): Message {
  const isOfSeveral = all.length > 1;
  /**
   * Collects the distinct phrases that `getPhrases` returns for the graphs. If there are several graphs, each phrase is
   * followed by the number of graphs that it applies to.
   */
  const tally = (getPhrases: (loaded: LoadedGraph) => readonly Message[]) => {
    const phrases = all.flatMap((loaded) => distinctMessages(getPhrases(loaded)));
    return Array.from(Map.groupBy(phrases, messageKey).values(), (group) =>
      isOfSeveral ? msg`${group[0]} (${counted([group.length], 'graph')})` : group[0],
    );
  };
  const formats = tally(({ source }) => [source.read!.format]);
  const sizes = [
    counted(
      all.map(({ source }) => source.graph.nodeCount),
      'node',
    ),
    counted(
      all.map(({ source }) => source.graph.edgeCount),
      'edge',
    ),
    counted(all.map(countComponents), 'component'),
  ];
  const connections = all.flatMap(({ uses }) => uses.flatMap(({ connection }) => connection ?? []));
  const kinds = Map.groupBy(connections, ({ played }) => played);
  const clauses = [
    ...formats.slice(0, MAX_FORMATS),
    ...(formats.length > MAX_FORMATS ? [`${formats.length - MAX_FORMATS} more formats`] : []),
    sizes.join(', '),
    ...Array.from(kinds.values(), (group) => describeConnections(group, isOfSeveral)),
    ...tally(({ source }) =>
      isOfSeveral ? source.read!.details.map(withoutNumber) : source.read!.details,
    ),
    ...tally(({ uses }) => uses.flatMap((use) => describeLatencies(use, isOfSeveral))),
    ...tally(({ showsOrder }) => (showsOrder ? [ORDER] : [])),
  ];
  const parts = partsOf(msg`${subject}: ${joinMessages(clauses, '; ')}`);
  return joinMessages(
    parts.map((part) => (typeof part === 'string' ? visibleLine(part) : setting(part.setting))),
    '',
  );
}

const ORDER = msg`nodes take turns in the file's order (to sort them by name, use ${setting({ orderNodes: 'name' })})`;

/** Counts a graph's connected components, reusing the result from planning if there is one. */
function countComponents({ source, uses: [use] }: LoadedGraph): number {
  return use?.connection?.parts ?? getComponents((use?.source ?? source).graph).count;
}

function describeConnections(group: readonly Connection[], isOfSeveral: boolean): string {
  const { played } = group[0];
  const counts = group.map(({ leftOutNodes, addedEdges }) => leftOutNodes + addedEdges);
  const what =
    played === 'joined'
      ? `all, joined by ${counted(counts, 'random edge')}`
      : `the ${played === 'largest' ? 'largest' : "source's"}, without ${counted(counts, 'node')}`;
  return `${isOfSeveral ? 'of several components, ' : ''}using ${what}`;
}

/** Turns "dropped 1 self-loop" and "dropped 2 self-loops" into "dropped some self-loops". */
function withoutNumber(detail: Message): Message {
  if (typeof detail !== 'string') return detail;
  return detail
    .replace(/ 1 ([a-z-]+( edge)?)(?= without|$)/, ' some $1s')
    .replace(/ \d+ (?=[a-z])/, ' some ');
}

/** Omits the range if there are several graphs, because it would keep otherwise equal summaries from being grouped. */
function describeLatencies(
  { latencySummary, latencyRange }: PlannedGraph,
  isOfSeveral: boolean,
): Message[] {
  if (latencySummary === undefined) return [];
  return [latencyRange && !isOfSeveral ? msg`${latencySummary}; ${latencyRange}` : latencySummary];
}

/** Returns "1 node", "5 nodes" or "1 to 5 nodes". */
function counted(counts: readonly number[], what: string): string {
  const [low, high] = [Math.min, Math.max].map((pick) => counts.reduce((a, b) => pick(a, b)));
  return `${low === high ? low : `${low} to ${high}`} ${what}${high === 1 ? '' : 's'}`;
}
