/**
 * Membership over time: a lane for each node, with what its peers believe about it and when it is really down. The
 * lanes are read from the meter that computes the outcomes, so the two cannot disagree.
 */
import { ALIVE, DEAD, LEFT, SUSPECT } from '../../simulator/engine/events/membership/beliefs.ts';
import { createViews, type Views } from '../../simulator/engine/events/membership/views.ts';
import type { RunContext } from '../../simulator/engine/events/run-context.ts';
import type { TimedFaults } from '../../simulator/model/time/faults.ts';
import { DOWNTIME, type Lane, type MembershipLanes, type Span, type State } from './marks.ts';

/** A larger cluster has lanes only for nodes with events. */
const MAX_LANES = 30;
/** This many lanes are kept for nodes that go down, so that a flood of false deaths does not hide a crash. */
const RESERVED_LANES = 5;
/** Spans of one state merge across gaps below this share of the run, about a pixel. This bounds the size of a lane. */
const MIN_GAP = 1 / 1000;

/** Records the lanes of one run. */
export interface LaneRecorder {
  /** The run must use this meter. */
  readonly createViews: typeof createViews;
  /** Returns the lanes up to a time, in microseconds since the nodes started. The run can then go on. */
  until(end: number): MembershipLanes;
}

/** Creates the recorder of one run. */
export function createLaneRecorder(): LaneRecorder {
  let watched: ReturnType<typeof watchViews>;
  return {
    createViews(run, isFull) {
      watched = watchViews(run, isFull);
      return watched.views;
    },
    until: (end) => watched.until(end),
  };
}

function watchViews(run: RunContext, hasFullViews: boolean) {
  const { warmUp, duration } = run.time;
  const views = createViews(run, hasFullViews);
  const ms = (time: number) => Math.max(0, time - warmUp) / 1000;
  const minGap = (MIN_GAP * duration) / 1000;
  const nodes = [...run.faults.goneAt.keys()];
  const beliefs = nodes.map((node) => createTrack(summarizeBeliefs(views, node), minGap));
  const downtimes = nodes.map((node) => createTrack(findDowntime(run.faults, node, 0), minGap));
  const falseDeaths = nodes.map((): number[] => []);
  const update = (node: number, time: number) =>
    beliefs[node].set(summarizeBeliefs(views, node), ms(time));

  const watching: Views = {
    ...views,
    believe(node, peer, belief, time, address) {
      const before = views.falseDeaths();
      views.believe(node, peer, belief, time, address);
      // Partial views drop peers routinely, so they have no such outcome.
      if (hasFullViews && views.falseDeaths() > before) falseDeaths[peer].push(ms(time));
      update(peer, time);
    },
    change(node, time, forgets) {
      // A node's beliefs count only while it is a member.
      const peers = hasFullViews ? nodes : views.neighbors(node);
      views.change(node, time, forgets);
      for (const peer of peers) update(peer, time);
      downtimes[node].set(findDowntime(run.faults, node, time), ms(time));
    },
  };

  function until(end: number): MembershipLanes {
    const length = ms(end);
    const lanes = nodes.map((node) => ({
      node,
      spans: [...beliefs[node].until(length), ...downtimes[node].until(length)],
      falseDeaths: [...falseDeaths[node]],
    }));
    return {
      length,
      lanes: selectLanes(lanes),
      nodeCount: nodes.length,
      nodesWithEvents: lanes.filter(hasEvents).length,
      falseDeaths: hasFullViews ? views.falseDeaths() : undefined,
    };
  }
  return { views: watching, until };
}

/** Returns the gravest belief that any member holds about a node. */
function summarizeBeliefs({ count }: Views, node: number): State {
  if (count(node, DEAD) > 0) {
    const others = count(node, ALIVE) + count(node, SUSPECT) + count(node, LEFT);
    return others > 0 ? 'dead for some' : 'dead for all';
  }
  if (count(node, SUSPECT) > 0) return 'suspected';
  if (count(node, LEFT) > 0) return 'left';
  return count(node, ALIVE) > 0 ? 'alive' : 'in no view';
}

function findDowntime(faults: TimedFaults, node: number, time: number): State | null {
  if (faults.isCrashed(node, time)) return 'down';
  if (faults.isAbsent(node, time)) return 'leaving';
  return faults.isPaused(node, time) ? 'paused' : null;
}

/** Collects the spans of a state that changes over time. The state null has no spans. */
function createTrack(state: State | null, minGap: number) {
  const spans: Span[] = [];
  let from = 0;
  const listOpen = (until: number): Span[] =>
    state !== null && until > from ? [{ state, from, until }] : [];
  return {
    set(next: State | null, time: number): void {
      if (next === state) return;
      const at = spans.findLastIndex((span) => span.state === state);
      if (at >= 0 && from - spans[at].until < minGap) spans[at] = { ...spans[at], until: time };
      else spans.push(...listOpen(time));
      state = next;
      from = time;
    },
    until: (end: number) => [...spans, ...listOpen(end)],
  };
}

function hasEvents({ spans, falseDeaths }: Lane): boolean {
  return falseDeaths.length > 0 || spans.some(({ state }) => state !== 'alive');
}

/** Returns the lanes to show, the most notable first. */
function selectLanes(lanes: readonly Lane[]): Lane[] {
  const goesDown = ({ spans }: Lane) => spans.some(({ state }) => state in DOWNTIME);
  const ranked = lanes
    .filter((lane) => lanes.length <= MAX_LANES || hasEvents(lane))
    .sort(
      (a, b) =>
        b.falseDeaths.length - a.falseDeaths.length ||
        Number(goesDown(b)) - Number(goesDown(a)) ||
        b.spans.length - a.spans.length,
    );
  const reserved = ranked.filter(goesDown).slice(0, RESERVED_LANES);
  return [...new Set([...reserved, ...ranked])].slice(0, MAX_LANES);
}
