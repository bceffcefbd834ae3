/** Formats the summary lines that report what was read from graph files, and which part of each graph is simulated. */

import { visibleLine } from '../../../base/errors/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { playsInFileOrder } from '../notices.ts';
import type { PlannedGraph, SimulationPlan } from '../plan.ts';
import type { Connection } from './connection.ts';
import { componentsOf } from './parts.ts';

/** With more files than this, a single line summarizes them all. */
const MOST_LINES = 10;
/** The maximum number of formats listed in one line. */
const MOST_FORMATS = 5;

/** A graph that was read, and how the simulations use it. */
interface Read {
  readonly source: GraphSource;
  readonly uses: (PlannedGraph & { readonly isInFileOrder: boolean })[];
}

/**
 * Returns one summary line per file, or a single line if there are many files: "p2p.txt: edge list, columns 1 and 2;
 * 6301 nodes, 20777 edges, 2 components; using the largest, without 2 nodes". Generated graphs get no line.
 *
 * @param plans the simulations on these graphs that were planned successfully
 */
export function readLines(
  graphs: readonly GraphSource[],
  plans: readonly SimulationPlan[] = [],
): string[] {
  const all = graphs.filter(({ read }) => read).map((source): Read => ({ source, uses: [] }));
  const byName = new Map(all.map((one) => [one.source.name, one]));
  for (const { graphs: planned, spec } of plans) {
    for (const one of planned) {
      const isInFileOrder = playsInFileOrder(one.source, spec);
      byName.get(one.source.name)?.uses.push({ ...one, isInFileOrder });
    }
  }
  const files = Map.groupBy(all, ({ source }) => source.file);
  if (files.size > MOST_LINES) return [lineOf(`${files.size} files`, all)];
  return Array.from(files, ([file, some]) => lineOf(file, some));
}

function lineOf(subject: string, all: readonly Read[]): string {
  /** Returns the distinct phrases for the graphs. With several graphs, each phrase states how many graphs it applies to. */
  const tally = (phrasesOf: (one: Read) => readonly string[], general = (text: string) => text) => {
    if (all.length === 1) return [...new Set(phrasesOf(all[0]))];
    const phrases = all.flatMap((one) => [...new Set(phrasesOf(one).map(general))]);
    const groups = Map.groupBy(phrases, (phrase) => phrase);
    return Array.from(
      groups,
      ([phrase, { length }]) => `${phrase} (${counted([length], 'graph')})`,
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
    counted(all.map(countParts), 'component'),
  ];
  const connections = all.flatMap(({ uses }) => uses.flatMap(({ connection }) => connection ?? []));
  const kinds = Map.groupBy(connections, ({ played }) => played);
  const clauses = [
    ...formats.slice(0, MOST_FORMATS),
    ...(formats.length > MOST_FORMATS ? [`${formats.length - MOST_FORMATS} more formats`] : []),
    sizes.join(', '),
    ...Array.from(kinds.values(), (some) => playingText(some, all.length > 1)),
    ...tally(({ source }) => source.read!.details, withoutNumber),
    ...tally(
      ({ uses }) => uses.flatMap(({ latencySummary }) => latencySummary ?? []),
      withoutRange,
    ),
    ...tally(({ uses }) => (uses.some((use) => use.isInFileOrder) ? [ORDER] : [])),
  ];
  return visibleLine(`${subject}: ${clauses.join('; ')}`);
}

const ORDER = "nodes take turns in the file's order (--order-nodes name sorts them)";

/** Counts a graph's connected components, reusing the result from planning if there is one. */
function countParts({ source, uses: [use] }: Read): number {
  return use?.connection?.parts ?? componentsOf((use?.source ?? source).graph).count;
}

function playingText(some: readonly Connection[], isOfSeveral: boolean): string {
  const { played } = some[0];
  const counts = some.map(({ leftOutNodes, addedEdges }) => leftOutNodes + addedEdges);
  const what =
    played === 'joined'
      ? `all, joined by ${counted(counts, 'random edge')}`
      : `the ${played === 'largest' ? 'largest' : "source's"}, without ${counted(counts, 'node')}`;
  return `${isOfSeveral ? 'of several components, ' : ''}using ${what}`;
}

/** Turns "dropped 1 self-loop" and "dropped 2 self-loops" into "dropped some self-loops". */
function withoutNumber(detail: string): string {
  return detail
    .replace(/ 1 ([a-z-]+( edge)?)(?= without|$)/, ' some $1s')
    .replace(/ \d+ (?=[a-z])/, ' some ');
}

/** Removes the latency range, which differs even between graphs that are read in the same way. */
function withoutRange(summary: string): string {
  return summary.replace(/; [^;]* ms one way$/, '');
}

/** Returns "1 node", "5 nodes" or "1 to 5 nodes". */
function counted(counts: readonly number[], what: string): string {
  const [low, high] = [Math.min, Math.max].map((pick) => counts.reduce((a, b) => pick(a, b)));
  return `${low === high ? low : `${low} to ${high}`} ${what}${high === 1 ? '' : 's'}`;
}
