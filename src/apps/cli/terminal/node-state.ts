/** Formats the state of a node service for `gossip inspect`. */
import { parametersText } from '../../../analysis/compare/data/samples.ts';
import type { Member } from '../../../base/gen/gossip/v1/members_pb.ts';
import type { NodeClock, NodeNeighbor, NodeState } from '../../../base/gen/gossip/v1/node_pb.ts';
import { durationText } from '../../../base/schema/units.ts';
import { formatCount, visibleLine } from '../../../base/text/index.ts';
import {
  describeHistory,
  formatWeight,
  pickProbabilities,
  picksHighest,
} from '../../../node/state.ts';
import { plainTable } from './table.ts';

type Column = readonly [
  heading: string,
  alignment: 'left' | 'right',
  cell: (neighbor: NodeNeighbor, slot: number) => string,
];

/** The statuses of members other than alive, the most pressing first. */
const NOT_ALIVE = ['suspect', 'failed', 'left'];
/** A node lists up to 2,048 former members. */
const MAX_MEMBER_ROWS = 20;

/** Explains the asterisk after a weight, for nodes that pick the highest weights. */
export const NEXT_PICK_NOTE =
  '* would be called if the turn came now: the highest weight wins, without a draw. An incoming call can change that.';

/** Formats the weight that a strategy gives to a neighbor, with an asterisk if it is picked without a draw. */
export function weightText({
  weight,
  strategyWeight,
}: Pick<NodeNeighbor, 'weight' | 'strategyWeight'>): string {
  const text = formatWeight(
    strategyWeight ?? weight,
    (number) => `${Number(number.toPrecision(6))}`,
  );
  return strategyWeight !== undefined && weight > 0 ? `${text} *` : text;
}

/**
 * Returns the value, the history, and a table of the neighbors with their weights and, with a clock, their answers.
 *
 * @param notAlive members for a second table
 */
export function nodeText(address: string, state: NodeState, notAlive: Member[] = []): string {
  const { name, algorithm, executions, execution, clock } = state;
  const parameters = parametersText(JSON.parse(executions[execution - 1]));
  return [
    visibleLine(`Node ${name} at ${address}: ${algorithm} ${parameters}`.trim()),
    ...(clock ? clockLines(state, clock) : [nodeLine(state), `history: ${describeHistory(state)}`]),
    '',
    state.neighbors.length > 0 ? neighborsText(state) : 'It has no neighbors now.',
    ...(notAlive.length > 0 ? ['', membersText(notAlive)] : []),
  ].join('\n');
}

/** Leaves out the history, in which a node that never stops soon has only its current value. */
function clockLines(state: NodeState, clock: NodeClock): string[] {
  const { strategyProblem } = clock;
  const period =
    clock.periodMs === undefined
      ? 'its program starts each turn'
      : `period ${durationText(clock.periodMs * 1000)}`;
  return [
    `${period}; ${turnsText(state, clock)}`,
    valueText(state, clock),
    storeText(clock),
    ...listStatuses(clock),
    ...(strategyProblem === undefined ? [] : [visibleLine(strategyProblem)]),
  ];
}

function turnsText({ turns = 0 }: NodeState, { missedTurns, extraTurns }: NodeClock): string {
  return `${formatCount(turns, 'turn')} taken, ${missedTurns.toLocaleString('en')} missed, ${extraTurns.toLocaleString('en')} extra`;
}

function entriesText({ entries }: NodeClock): string {
  return formatCount(entries, 'entry', 'entries');
}

/** The bytes also count what the node stores about members. */
function storeText(clock: NodeClock): string {
  return `${entriesText(clock)}, ${formatCount(clock.tombstones, 'tombstone')}; its store holds ${formatCount(clock.entryBytes, 'byte')}`;
}

function listStatuses({ memberStatuses }: NodeClock): string[] {
  const counts = ['alive', ...NOT_ALIVE]
    .filter((status) => memberStatuses[status] > 0)
    .map((status) => `${memberStatuses[status].toLocaleString('en')} ${status}`);
  return counts.length > 0 ? [`members, counting itself: ${counts.join(', ')}`] : [];
}

function membersText(members: Member[]): string {
  const rank = ({ status }: Member) => NOT_ALIVE.indexOf(status);
  const rows = members
    .toSorted((a, b) => rank(a) - rank(b) || b.sinceMs - a.sinceMs)
    .slice(0, MAX_MEMBER_ROWS)
    .map(({ name, status, sinceMs, address }) =>
      [name, status, timeText(sinceMs), address || '-'].map((cell) => visibleLine(cell)),
    );
  const headings = ['member', 'status', 'since', 'address'];
  const table = plainTable(headings, rows, ['left', 'left', 'left', 'left']);
  const more = members.length - rows.length;
  return more > 0 ? `${table}\n… ${more.toLocaleString('en')} more` : table;
}

function valueText({ value }: NodeState, { changedAtMs }: NodeClock): string {
  return `value ${value} since ${timeText(changedAtMs)}`;
}

/** A time is not shown as an age, because the node's machine may have another time than this one. */
function timeText(milliseconds: number): string {
  const text: string | null = new Date(milliseconds).toJSON();
  return text?.replace(/T(.*)\.\d+Z/, ' $1 UTC') ?? 'an invalid time';
}

function neighborsText({ neighbors, clock }: NodeState): string {
  const isRanked = picksHighest(neighbors);
  const probabilities = pickProbabilities(neighbors);
  const columns: Column[] = [
    ['neighbor', 'left', ({ name }) => visibleLine(name)],
    ['weight', isRanked ? 'left' : 'right', weightText],
  ];
  if (!isRanked)
    columns.push([
      'probability',
      'right',
      (_, slot) => `${(100 * probabilities[slot]).toFixed(1)} %`,
    ]);
  if (clock) columns.push(['last answered its call', 'left', answerText]);
  const table = plainTable(
    columns.map(([heading]) => heading),
    neighbors.map((neighbor, slot) => columns.map(([, , cell]) => cell(neighbor, slot))),
    columns.map(([, alignment]) => alignment),
  );
  // A reason is too long for a column.
  const reasons = listSilent(neighbors).map(({ name, problem }) =>
    visibleLine(`${name} does not answer: ${problem}`),
  );
  return [table, reasons.join('\n'), isRanked && NEXT_PICK_NOTE].filter(Boolean).join('\n\n');
}

function answerText({ answeredAtMs, problem }: NodeNeighbor): string {
  if (answeredAtMs !== undefined) return timeText(answeredAtMs);
  return problem === undefined ? 'not yet' : 'never';
}

function listSilent(neighbors: readonly NodeNeighbor[]): NodeNeighbor[] {
  return neighbors.filter(({ problem }) => problem !== undefined);
}

/** Returns the value in one line, with the run or the turns, and the latest problem, if any. */
export function nodeLine(state: NodeState): string {
  const { clock, problem } = state;
  const parts = clock ? summarizeClock(state, clock) : summarizeRun(state);
  return [...parts, visibleLine(problem)].filter(Boolean).join('; ');
}

function summarizeRun({
  executions,
  execution,
  repetition,
  value,
  participations,
}: NodeState): string[] {
  return [
    `${executions.length > 1 ? `execution ${execution}, ` : ''}repetition ${repetition}`,
    `value ${value} after ${formatCount(participations, 'exchange')}`,
  ];
}

function summarizeClock(state: NodeState, clock: NodeClock): string[] {
  const { neighbors } = state;
  const silent = listSilent(neighbors).length;
  return [
    valueText(state, clock),
    entriesText(clock),
    ...listStatuses(clock),
    turnsText(state, clock),
    neighbors.length === 0 ? 'no neighbors' : '',
    silent > 0 ? `${silent} of ${formatCount(neighbors.length, 'neighbor')} silent` : '',
  ];
}

/**
 * Whether a changed state deserves a line of `--watch`. The state of a node with a clock changes with every turn, so
 * only its value, its numbers of entries and members, its neighbors and its problems count.
 */
export function isWorthLine(state: NodeState, before?: NodeState): boolean {
  if (before === undefined || state.clock === undefined) return true;
  const summarize = ({ value, clock, neighbors, problem }: NodeState): string => {
    const answering = neighbors.map((neighbor) => [neighbor.name, neighbor.problem === undefined]);
    return JSON.stringify([
      value,
      clock?.entries,
      clock && listStatuses(clock),
      problem,
      answering,
    ]);
  };
  return summarize(state) !== summarize(before);
}
