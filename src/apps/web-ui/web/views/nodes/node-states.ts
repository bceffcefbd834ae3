/** What the view derives from the reports of node services. */

import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { haveClocks, indexNames, pickProbabilities } from '../../../../../node/state.ts';
import { formsRumor, markReceived } from '../../../../../simulator/pictures/paint.ts';
import { type Affected, countBytes, createSet } from '../../../replay/affected.ts';
import { count } from '../../format.ts';
import type { Flash } from '../../graph/flashes.ts';
import { computeBounds } from '../../graph/geometry.ts';
import { shortName } from '../../graph/names.ts';
import { computePaint } from '../../graph/paint.ts';
import type { NeighborPick } from '../../graph/picks.ts';
import { percent, readWeight } from '../run/panel/nodes.ts';
import type { StageTrack } from '../run/stage/stage.tsx';
import { listCutOff } from './cut-off.ts';
import { indexDrawn } from './names.ts';
import { findShownWrite, nameSubject } from './spread.ts';

/** The latest report of node services, which has at least one node, and the one before. */
export interface Services {
  readonly report: WatchedNodes;
  readonly before: WatchedNodes | null;
}

/**
 * Returns what the stage draws: which nodes have the latest write of a visitor, or else the minimum. Shares are those
 * of the nodes that answer.
 *
 * @param within follows the round in the text, if the values are those of a moment during it
 */
export function toTrack(services: Services, within = ''): StageTrack {
  const { report, before } = services;
  const { nodes, isDown, addresses } = report;
  const earlier = new Map(before?.addresses.map((address, node) => [address, before.nodes[node]]));
  const previous = addresses.map((address) => earlier.get(address));
  const up = nodes.filter((_, node) => !isDown[node]);
  const values = Float64Array.from(report.graph!.names, (_, node) => nodes[node]?.value ?? NaN);
  const [minimum, maximum] = computeBounds((up.length > 0 ? up : nodes).map(({ value }) => value));
  const seen = [...new Set(nodes.flatMap(({ history }) => history))];
  const [low, high] = computeBounds(seen);
  const scale = { low, high };
  const { has, isOld, isRumor, position, noun, verb, states } = findShownWrite(report)
    ? followWrite(services)
    : followMinimum(report, previous, minimum, seen);
  const { shades } = computePaint(values, scale, null);
  const held = Uint8Array.from(values.keys(), (node) => Number(has(node)));
  const holding = held.filter(Boolean).length;
  markReceived(held, isOld);
  const flashes = listFlashes(report, previous);
  const call = !haveClocks(nodes) && flashes.length === 1 ? flashes[0] : null;
  const prefix = position === null ? '' : `${position}${within}: `;
  return {
    shown: {
      values,
      paint: { shades, held, affected: listAffected(report), isRumor, known: nodes.length },
      scale,
      final: minimum,
      isMean: false,
      holding,
      spread: maximum - minimum,
    },
    counted: up.length,
    noun: `${nameCounted(report)}${noun}`,
    holds: `holds the minimum, ${minimum}`,
    text: describeNodes(report, `${prefix}${count(holding)} of ${count(up.length)} nodes ${verb}`),
    states,
    flashes,
    exchange: call?.hasFailed ? null : call,
    exchangeText: call ? describeCall(call, report.graph!.names) : '',
  };
}

/** Says of whom a share is, if it leaves out any node or member. */
function nameCounted(report: WatchedNodes): string {
  const isPartial =
    report.isDown.includes(true) ||
    hasUnwatched(report) ||
    report.members.length > report.nodes.length;
  return isPartial ? 'of the nodes that answer ' : '';
}

/** What spreads among the nodes. */
interface Subject extends Pick<StageTrack, 'noun' | 'states'> {
  readonly has: (node: number) => boolean;
  /** Whether a node may have had it in the previous report. */
  readonly isOld: (node: number) => boolean;
  /** Whether a node only has it or lacks it, so that no color scale is needed. */
  readonly isRumor: boolean;
  /** See `describePosition`. Null if it does not spread in rounds. */
  readonly position: string | null;
  /** Follows "7 of 8 nodes". */
  readonly verb: string;
}

function followWrite({ report, before }: Services): Subject {
  const spread = report.spread!;
  const { arrivedAtMs } = spread;
  const earlier = new Set(before?.spread?.arrivedAtMs);
  const lacks = hasUnwatched(report) ? 'lacks it, or is not watched' : 'lacks the write';
  return {
    has: (node) => arrivedAtMs[node] > 0,
    isOld: (node) => before === null || earlier.has(arrivedAtMs[node]),
    isRumor: true,
    position: null,
    noun: 'have the write',
    verb: `have the ${nameSubject(spread)}`,
    states: { not: lacks, knows: 'has it', news: 'just now' },
  };
}

/** @param seen the distinct values that the nodes have had */
function followMinimum(
  report: WatchedNodes,
  previous: readonly (NodeState | undefined)[],
  minimum: number,
  seen: readonly number[],
): Subject {
  const { nodes, isDown } = report;
  const up = nodes.filter((_, node) => !isDown[node]);
  const isStepped = !haveClocks(nodes);
  return {
    has: (node) => !isDown[node] && nodes[node]?.value === minimum,
    // Without an earlier state of the same run, it is unknown when a node got the minimum.
    isOld(node) {
      const last = previous[node];
      return last === undefined || !isSameRun(last, nodes[node]) || last.value <= minimum;
    },
    isRumor: isStepped && formsRumor(seen, false) && Math.min(...seen) === minimum,
    position: isStepped && up.length > 0 ? describePosition(up) : null,
    noun: 'hold the minimum',
    verb: `hold ${minimum}`,
    states: hasUnwatched(report) ? { not: 'not watched' } : undefined,
  };
}

function hasUnwatched({ graph, nodes }: WatchedNodes): boolean {
  return graph!.names.length > nodes.length;
}

function listAffected(report: WatchedNodes): Affected | undefined {
  const { nodes, isDown } = report;
  const cutOff = new Set(listCutOff(report));
  const affected = {
    down: createSet((node) => isDown[node], nodes.length),
    cutOff: createSet((node) => cutOff.has(node), nodes.length),
    restarted: new Uint8Array(),
  };
  return countBytes(affected) === 0 ? undefined : affected;
}

export function isSameRun(a: NodeState, b: NodeState): boolean {
  return a.execution === b.execution && a.repetition === b.repetition && a.runnerId === b.runnerId;
}

/** Lists the latest exchange of each node that has had a turn since the previous report, and the calls that failed. */
function listFlashes(
  { nodes }: WatchedNodes,
  previous: readonly (NodeState | undefined)[],
): Flash[] {
  const indexes = indexNames(nodes);
  return nodes.flatMap((state, initiator) => {
    const last = previous[initiator];
    if (last === undefined) return [];
    const isOld =
      isSameRun(last, state) &&
      last.turns === state.turns &&
      last.lastPartner === state.lastPartner;
    const failed = listNewFailures(last, state);
    return (isOld ? failed : [state.lastPartner, ...failed]).flatMap((name) => {
      const partner = indexes.get(name);
      if (partner === undefined) return [];
      return { initiator, partner, hasFailed: failed.includes(name) };
    });
  });
}

/** Returns the names of the neighbors to which a call has failed between two states of a node. */
export function listNewFailures(last: NodeState, { neighbors }: NodeState): string[] {
  const known = new Map(last.neighbors.map(({ name, failedAtMs }) => [name, failedAtMs]));
  return neighbors
    .filter(({ name, failedAtMs }) => failedAtMs && failedAtMs !== known.get(name))
    .map(({ name }) => name);
}

function describeCall({ initiator, partner, hasFailed }: Flash, labels: readonly string[]): string {
  const verb = hasFailed ? 'got no answer from' : 'asked';
  return `${shortName(labels[initiator])} ${verb} ${shortName(labels[partner])}`;
}

/** Describes all nodes: "run 3, round 2: 7 of 8 nodes hold 5, 1 down". */
function describeNodes(report: WatchedNodes, holdingText: string): string {
  const { nodes, isDown, graph, addressCount } = report;
  const watched = indexNames(nodes);
  const failed = report.members.filter(
    ({ name, status }) => status === 'failed' && !watched.has(name),
  ).length;
  const down = isDown.filter(Boolean).length;
  const unwatched = graph!.names.length - nodes.length;
  // The graph has only neighbors, which with zones or many members are not all.
  const members = nodes.reduce(
    (most, { clock }, node) => (isDown[node] ? most : Math.max(most, clock?.members ?? 0)),
    0,
  );
  const unknown = addressCount - nodes.length;
  const parts = [
    down === nodes.length ? 'no node answers' : holdingText,
    down > 0 && `${count(down)} down`,
    members > graph!.names.length
      ? `${formatCount(members, 'member')} in all`
      : unwatched > 0 && `${formatCount(unwatched, 'more member')} not watched`,
    failed > 0 && `${formatCount(failed, 'more member')} failed`,
    unknown > 0 && `${formatCount(unknown, 'address', 'addresses')} without a node`,
  ];
  return parts.filter(Boolean).join(', ');
}

/** Names the run of the nodes, and the last round in which all of them have had their turn. */
function describePosition(up: readonly NodeState[]): string {
  const areInStep = up.every((state) => isSameRun(state, up[0]));
  const run = areInStep ? `run ${count(up[0].repetition)}` : 'different run numbers';
  if (up.some(({ turns }) => turns === undefined)) return run;
  return `${run}, round ${count(computeBounds(up.map(({ turns }) => turns!))[0])}`;
}

/** Names the algorithm of the nodes, or counts them if there are several. */
export function describeAlgorithms(nodes: readonly NodeState[]): string {
  const algorithms = new Set(nodes.map(({ algorithm }) => algorithm));
  return algorithms.size === 1 ? nodes[0].algorithm : formatCount(algorithms.size, 'algorithm');
}

/** A neighbor, as a node sees it. */
export interface Neighbor {
  /** Its label, if the report has it. */
  readonly name: string;
  /** Its index in the graph; -1 if it is not drawn. */
  readonly node: number;
  readonly weight: number;
  /** The probability that the node picks it next. */
  readonly chance: number;
  /** See `readWeight`. */
  readonly isNext?: boolean;
  readonly note: '' | 'down' | 'not seen';
}

/** Identifies the neighbors of a node, in their order. */
export function nameNeighbors(
  report: WatchedNodes,
  of: number,
): Pick<Neighbor, 'name' | 'node' | 'note'>[] {
  const { nodes, isDown, graph } = report;
  const indexes = indexDrawn(report);
  return nodes[of].neighbors.map(({ name }) => {
    const node = indexes.get(name) ?? -1;
    const note = nodes[node] === undefined ? 'not seen' : isDown[node] ? 'down' : '';
    return { name: graph!.names[node] ?? name, node, note };
  });
}

/** Lists a node's neighbors, the most likely first. Those that are down without having left keep their probability. */
export function listNeighbors(report: WatchedNodes, of: number): Neighbor[] {
  const { neighbors } = report.nodes[of];
  const chances = pickProbabilities(neighbors);
  const rows = nameNeighbors(report, of).map((row, slot) => ({
    ...row,
    ...readWeight(neighbors[slot]),
    chance: chances[slot],
  }));
  return rows.sort((a, b) => b.chance - a.chance || b.weight - a.weight);
}

/** Converts the rows of a node's table to its edges. Their widths show chances, or weights if it draws nothing. */
export function toPicks(rows: readonly Neighbor[]): NeighborPick[] {
  const sizeOf = ({ isNext, chance, weight }: Neighbor): number =>
    isNext === undefined ? chance : weight;
  const [, greatest] = computeBounds(rows.map(sizeOf));
  return rows
    .filter(({ node }) => node !== -1)
    .map((row) => ({
      node: row.node,
      share: sizeOf(row) === greatest ? 1 : sizeOf(row) / greatest,
      isPossible: row.isNext ?? row.chance > 0,
      text: row.isNext === undefined ? percent(row.chance) : row.isNext ? 'next' : '',
    }));
}
