/** The shapes and words of the picture of membership over time, which the web UI and reports share. */
import { formatCount } from '../../base/text/index.ts';

/** An interval in which a node has a `State`. Times are milliseconds since the warm-up ended. */
export interface Span {
  readonly state: string;
  readonly from: number;
  readonly until: number;
}

/** The history of one node. */
export interface Lane {
  readonly node: number;
  readonly spans: Span[];
  /** The times of the events that the outcome `false_deaths` counts. */
  readonly falseDeaths: number[];
}

/** The lanes of a run. `RecordedMembership` has the same fields, and describes them. */
export interface MembershipLanes {
  readonly length: number;
  readonly lanes: Lane[];
  readonly nodeCount: number;
  readonly nodesWithEvents: number;
  readonly falseDeaths?: number;
}

/** How a state is drawn in a lane that is `LANE_HEIGHT` high. No two states differ only in color. */
export interface Mark {
  readonly top: number;
  readonly bottom: number;
  readonly color: 'calm' | 'doubt' | 'death' | 'leave' | 'truth';
  readonly isHollow?: boolean;
}

/** The height of a lane, in the units of a `Mark`. */
export const LANE_HEIGHT = 20;

/** What peers believe about a node. */
export const BELIEVED = {
  alive: { top: 11.8, bottom: 12, color: 'calm' },
  'in no view': { top: 7, bottom: 12, color: 'calm', isHollow: true },
  left: { top: 2, bottom: 12, color: 'leave', isHollow: true },
  suspected: { top: 9, bottom: 12, color: 'doubt' },
  'dead for some': { top: 6, bottom: 12, color: 'death' },
  'dead for all': { top: 2, bottom: 12, color: 'death' },
} satisfies Record<string, Mark>;

/** What is true of a node, drawn below the beliefs. */
export const DOWNTIME = {
  down: { top: 14, bottom: 16.5, color: 'truth' },
  paused: { top: 14, bottom: 16.5, color: 'truth', isHollow: true },
  leaving: { top: 15.2, bottom: 15.3, color: 'truth' },
} satisfies Record<string, Mark>;

/** The name of a state, as legends show it. */
export type State = keyof typeof BELIEVED | keyof typeof DOWNTIME;

/** Returns the marks that occur in some lanes, in the order of drawing, each with its spans. */
export function listMarks(
  lanes: readonly Lane[],
  marks: Readonly<Record<string, Mark>> = { ...BELIEVED, ...DOWNTIME },
): (Mark & { state: string; spans: Span[] })[] {
  const all = lanes.flatMap(({ spans }) => spans);
  return Object.entries(marks)
    .map(([state, mark]) => ({ ...mark, state, spans: all.filter((span) => span.state === state) }))
    .filter(({ spans }) => spans.length > 0);
}

/** Returns the SVG path of a mark between two horizontal positions. Stroke it, so that a brief state stays visible. */
export function toBarPath({ top, bottom }: Mark, left: number, right: number): string {
  return `M${left} ${top}H${right}V${bottom}H${left}Z`;
}

/** The SVG path of the triangle that points at a false death, relative to its time at the top of the lane. */
export const FALSE_DEATH_PATH = 'm-6 -1h12l-6 11z';

/** Explains why a running node can be drawn as dead without a triangle. */
export const FALSE_DEATH_TEXT =
  'A false death is when a running or paused node is declared dead while no peer considers it dead yet. A belief that lingers after the node has returned does not count.';

/** Returns what readers must know besides the legend, such as how many nodes are left out. It may be empty. */
export function describeLanes(membership: MembershipLanes): string {
  const isPartial = membership.falseDeaths === undefined;
  const notes = isPartial
    ? ['Views are partial, so “alive” means in at least one view.']
    : describeUncounted(membership.lanes);
  return [describeOmitted(membership), ...notes].join(' ').trim();
}

/** Counts the running nodes that are drawn as dead from the start. The count of false deaths leaves out the warm-up. */
export function countDeadFromWarmUp(lanes: readonly Lane[]): number {
  return lanes.filter((lane) => isRunningButDead(lane, 0)).length;
}

function isRunningButDead({ spans }: Lane, time: number): boolean {
  const states = spans
    .filter(({ from, until }) => from <= time && time < until)
    .map(({ state }) => state);
  return (
    (states.includes('dead for some') || states.includes('dead for all')) &&
    !states.includes('down')
  );
}

/** Explains the running nodes that are drawn as dead without a false death. */
function describeUncounted(lanes: readonly Lane[]): string[] {
  const early = countDeadFromWarmUp(lanes);
  const returned = lanes.filter((lane) =>
    lane.spans.some(({ state, until }) => state === 'down' && isRunningButDead(lane, until)),
  ).length;
  const notes: string[] = [];
  if (early > 0) {
    notes.push(
      `The picture begins with ${formatCount(early, 'running node')} declared dead during the warm-up, which is not counted.`,
    );
  }
  if (returned > 0) {
    notes.push(
      `The picture shows ${formatCount(returned, 'node')} still considered dead after coming back, which is no false death.`,
    );
  }
  return notes;
}

function describeOmitted(membership: MembershipLanes): string {
  const { lanes, nodeCount, nodesWithEvents, falseDeaths = 0 } = membership;
  if (nodesWithEvents === 0)
    return `All ${formatCount(nodeCount, 'node')} stay up, and are considered alive throughout.`;
  if (lanes.length === nodeCount) return '';
  const omitted = `The picture leaves out ${formatCount(nodeCount - lanes.length, 'node')}`;
  if (lanes.length === nodesWithEvents) return `${omitted} without events.`;
  const unmarked = falseDeaths - lanes.flatMap((lane) => lane.falseDeaths).length;
  const deaths = unmarked > 0 ? ` It therefore lacks ${formatCount(unmarked, 'false death')}.` : '';
  return `${omitted}, including ${formatCount(nodesWithEvents - lanes.length, 'node')} with events.${deaths}`;
}
