import { Fate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import { RunEnding } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { shellPath } from '../../../../../base/text/index.ts';
import { type Affected, countNodes, hasNode } from '../../../replay/affected.ts';
import { formatNumber } from '../../charts/axis.ts';
import { count } from '../../format.ts';
import type { Position } from './run-params.ts';

/** The statistics that describe a moment of a run. */
export interface Moment {
  readonly position: Position;
  /** The last round that is known so far. */
  readonly last: number;
  /** Whether `last` is the end of the run. */
  readonly isWhole: boolean;
  /** The total number of exchanges in the round in progress, or null if unknown. */
  readonly exchanges: number | null;
  readonly nodes: number;
  readonly holding: number;
  readonly final: number;
  readonly isMean: boolean;
  /** Whether the run spreads a rumor. If so, the text says that nodes "know the rumor" instead of "hold" a value. */
  readonly isRumor?: boolean;
  /** The number of nodes that still spread the rumor, if it is known. */
  readonly active?: number;
  /** The largest node value minus the smallest. Used only if the run computes the mean. */
  readonly spread: number;
  readonly affected?: Affected;
}

const FAULTS = [
  ['down', 'down'],
  ['cutOff', 'cut off'],
] as const;

/** Describes a moment: "round 3 of 4: 30 of 34 nodes hold 2". */
export function momentText(moment: Moment): string {
  const faults = FAULTS.flatMap(([set, word]) => {
    const nodes = countNodes(moment.affected?.[set]);
    return nodes === 0 ? [] : [`${count(nodes)} ${word}`];
  });
  // The three states add up to all nodes, so faults must not read as further states.
  const suffix =
    moment.active === undefined || faults.length === 0
      ? ['', ...faults].join(', ')
      : ` (of all these, ${faults.join(', ')})`;
  return `${whenText(moment)}: ${holdingText(moment)}${suffix}`;
}

/** Says why a run ended without converging. Returns an empty string if there is no such reason. */
export function describeEnding(ending: RunEnding | undefined): string {
  if (ending === RunEnding.CUT_OFF)
    return 'The run was cut off: crashes or a disconnected graph made nodes permanently unreachable.';
  return ending === RunEnding.ROUND_LIMIT
    ? 'The run reached the round limit without converging.'
    : '';
}

/** Describes the faults that affect a node, such as "down". Returns an empty string if there are none. */
export function describeNodeStatus(affected: Affected | undefined, node: number): string {
  return FAULTS.flatMap(([set, word]) => (hasNode(affected?.[set], node) ? [word] : [])).join(
    ' and ',
  );
}

/**
 * Describes the lost message of an exchange as a sentence suffix, such as ", request lost". Returns an empty string if
 * nothing was lost.
 */
export function describeLoss(fate: Fate | undefined): string {
  if (fate === Fate.REQUEST_LOST) return ', request lost';
  return fate === Fate.REPLY_LOST ? ', reply lost' : '';
}

/** Describes the position of a moment: "round 3 of 4, exchange 5 of 34". */
function whenText({ position, last, isWhole, exchanges }: Moment): string {
  const of = isWhole ? ` of ${count(last)}` : '';
  if (position.exchange === null) return `round ${count(position.round)}${of}`;
  const all = exchanges === null ? '' : ` of ${count(exchanges)}`;
  return `round ${count(position.round)}${of}, exchange ${count(position.exchange)}${all}`;
}

function holdingText(moment: Moment): string {
  const { nodes, holding, final, isMean, isRumor, spread, position, active } = moment;
  if (active !== undefined)
    return `${count(nodes - holding)} susceptible, ${count(active)} active, ${count(holding - active)} stopped`;
  if (isRumor) return `${count(holding)} of ${count(nodes)} nodes know the rumor`;
  if (!isMean) return `${count(holding)} of ${count(nodes)} nodes hold ${formatNumber(final)}`;
  // Nodes within the tolerance are counted only when a round ends, so omit their number during a round.
  if (position.exchange !== null) return `the mean is ${formatNumber(final)}`;
  const near = `${count(holding)} of ${count(nodes)} nodes are within the tolerance of`;
  return `${near} ${formatNumber(final)}, spread ${formatNumber(spread)}`;
}

/**
 * Returns the shell command that reruns a simulation. If the simulation is stored in a bucket, returns a `gossip
 * verify` command instead.
 */
export function formatRerunCommand(storage: string, folder: string): string {
  const place = `${storage.replace(/\/$/, '')}/${folder}`;
  return place.includes('://')
    ? `gossip verify ${shellPath(place)}`
    : `gossip run --from ${shellPath(`${place}/manifest.json`)}`;
}
