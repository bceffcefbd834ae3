import { isPlain } from '../behavior-texts.ts';
import type { ComparedGraph, ComparedRow } from '../compared-graph.ts';
import { hasRumors, residueOf } from '../compared-reach.ts';
import type { Names } from './names.ts';

/** States which row of a table reaches most nodes, and which sends the fewest messages. */
export function reachText(
  { rows, conditions }: ComparedGraph,
  place: string,
  names: Names,
): string {
  const [first] = rows;
  const told = (row: ComparedRow) =>
    `${reachedText(row)} with ${messagesText(row, conditions.nodes)} messages per node`;
  const most = `On ${place}, ${names.rowName(first)} reaches ${told(first)}`;
  if (rows.length === 1) return `${most}.`;
  const cheapest = rows.reduce((best, row) =>
    (row.messages ?? Infinity) < (best.messages ?? Infinity) ? row : best,
  );
  if (cheapest === first) return `${most}. No other reaches more, or sends fewer messages.`;
  return `${most}. The fewest messages are sent by ${names.rowName(cheapest)}: it reaches ${told(cheapest)}.`;
}

function reachedText(row: ComparedRow): string {
  const residue = residueOf(row);
  if (residue === null) return 'an unknown share of the nodes';
  if (residue === 0) return 'all nodes';
  return residue < 0.001
    ? 'over 99.9 % of the nodes'
    : `${(100 * (1 - residue)).toFixed(1)} % of the nodes`;
}

/** Returns the residue of a row with its interval. */
export function residueText(row: ComparedRow): string {
  const interval = row.rumor?.interval ?? null;
  const residue = residueOf(row)?.toFixed(4) ?? '-';
  return interval === null
    ? residue
    : `${residue} (${interval.low.toFixed(4)} to ${interval.high.toFixed(4)})`;
}

/** Returns the mean share of the nodes that hold the final value at the end. */
export function reachedShare({ reached }: Pick<ComparedRow, 'reached'>): string {
  return reached === undefined ? '-' : `${(100 * reached).toFixed(1)} %`;
}

/** Returns the mean number of messages per node; `nodes` is null if unknown. */
export function messagesText({ messages }: ComparedRow, nodes: number | null): string {
  return messages === null || nodes === null ? '-' : (messages / nodes).toFixed(1);
}

/** Explains the columns for rumors and for messages, if tables have them. */
export function reachCaption(graphs: readonly ComparedGraph[]): string[] {
  const rows = graphs.flatMap((graph) => graph.rows);
  return [
    ...(graphs.some(hasRumors)
      ? [
          'residue: share of nodes that never got the rumor. traffic: messages with the rumor, per node. t_last: last round in which a node got it.',
        ]
      : []),
    ...(graphs.some(
      (graph) => !hasRumors(graph) && graph.rows.some(({ reached }) => reached !== undefined),
    )
      ? ['reached: share of all nodes that hold the final value at the end.']
      : []),
    ...(rows.every(({ behavior }) => isPlain(behavior))
      ? []
      : ['messages per node: all requests and replies, also those without a value.']),
  ];
}
