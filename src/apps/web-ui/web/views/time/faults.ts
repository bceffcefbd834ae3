/** Describes the faults of a recording, and lays them out as bands. Times are in milliseconds since its start. */

import type { RecordedFault } from '../../../../../base/gen/gossip/v1/recording_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { occurrenceNouns } from '../../../../../simulator/model/faults/fault-names.ts';
import { countNodes } from '../../../replay/affected.ts';
import { count } from '../../format.ts';
import { shortName } from '../../graph/names.ts';
import { timeText } from './words.ts';

/** The state of the nodes that a kind of fault affects. */
const STATES: Readonly<Record<string, string>> = {
  crash: 'down after a crash',
  restart: 'down for a restart',
  rollingRestart: 'away for a rolling restart',
  leave: 'leaving or gone',
  churn: 'down under churn',
  pause: 'paused',
  slow: 'slow',
  join: 'yet to join',
};

/** The kinds of faults, in the order of their lanes. */
const KINDS = ['partition', 'loss', ...Object.keys(STATES)];

/** Counts several faults of one kind: "12 restarts". */
export function countText(faults: readonly RecordedFault[]): string {
  return `${count(faults.length)} ${occurrenceNouns(faults[0].kind)[1]}`;
}

/** Returns the faults that are active at a time. */
export function listActive(faults: readonly RecordedFault[], time: number): RecordedFault[] {
  return faults.filter(({ from, until = Infinity }) => from <= time && time < until);
}

/** Says what a fault affects, for the label of its band: "nodes 3, 7", "12 nodes", "30 %". */
export function targetText(fault: RecordedFault, names: readonly string[]): string {
  const { kind, nodeCount, firstNodes, probability } = fault;
  if (kind === 'loss') return `${Number((100 * probability).toPrecision(10))} %`;
  if (nodeCount > firstNodes.length || nodeCount === 0) return formatCount(nodeCount, 'node');
  const listed = firstNodes.map((node) => shortName(names[node])).join(', ');
  return `${nodeCount === 1 ? 'node' : 'nodes'} ${listed}`;
}

/** Says what holds while a fault is active: "node 3 is paused". */
export function effectText(fault: RecordedFault, names: readonly string[]): string {
  const { kind, nodeCount, delay } = fault;
  const target = targetText(fault, names);
  if (kind === 'loss') return `${target} of messages are lost`;
  if (kind === 'partition') return describePartition(fault, names).join(' ');
  const state = `${target} ${nodeCount === 1 ? 'is' : 'are'} ${STATES[kind]}`;
  return kind === 'slow' ? `${state} by ${timeText(delay)}` : state;
}

/** Returns the parts of a sentence about a partition: the selected nodes, what fails, and the other side. */
export function describePartition(
  fault: RecordedFault,
  names: readonly string[],
): [side: string, verb: string, otherSide: string] {
  const { nodeCount, isOneWay, isInbound, isOfDatagrams } = fault;
  const what = isOfDatagrams ? 'datagrams' : 'messages';
  const verb = isOneWay
    ? `send ${what} to`
    : isInbound
      ? `receive ${what} from`
      : `exchange ${what} with`;
  const peers = countNodes(fault.peers);
  const otherSide = hasMarkedPeers(fault, names.length)
    ? formatCount(peers, 'node')
    : peers > 0
      ? 'any node'
      : `the other ${count(names.length - nodeCount)}`;
  return [targetText(fault, names), `cannot ${verb}`, otherSide];
}

/** Whether the other side of a partition is only some of the nodes, so that it needs marks too. */
export function hasMarkedPeers({ peers }: RecordedFault, nodeCount: number): boolean {
  return peers.length > 0 && countNodes(peers) < nodeCount;
}

/** Describes a fault and its end: "node 3 is paused until 15.0 s". */
export function faultText(fault: RecordedFault, names: readonly string[]): string {
  const { until } = fault;
  const end = until === undefined ? 'until the run ends' : `until ${timeText(until)}`;
  return `${effectText(fault, names)}, ${end}`;
}

/** A stretch of a lane. It holds the faults that overlap, or that are too close to be told apart. */
export interface Band {
  readonly from: number;
  until: number;
  readonly faults: RecordedFault[];
}

/** The bands of one kind of fault. */
export interface Lane {
  readonly kind: string;
  readonly bands: readonly Band[];
}

/** The smallest gap between two bands, as a share of the timeline. It limits a lane to 200 bands. */
const MIN_GAP = 1 / 200;

/**
 * Returns a lane for each kind of fault that occurs.
 *
 * @param faults sorted by their starts
 * @param length the length of the timeline, to which the bands are clipped
 */
export function layOutLanes(faults: readonly RecordedFault[], length: number): Lane[] {
  const byKind = Map.groupBy(faults, ({ kind }) => kind);
  return KINDS.filter((kind) => byKind.has(kind)).map((kind) => {
    const bands: Band[] = [];
    for (const fault of byKind.get(kind)!) {
      const from = Math.max(0, fault.from);
      if (bands.length === 0 || from >= bands.at(-1)!.until + MIN_GAP * length)
        bands.push({ from, until: from, faults: [] });
      const band = bands.at(-1)!;
      band.faults.push(fault);
      band.until = Math.max(band.until, Math.min(length, fault.until ?? Infinity));
    }
    return { kind, bands };
  });
}
