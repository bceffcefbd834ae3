import type { ComponentChildren } from 'preact';
import { memo } from 'preact/compat';
import {
  BELIEVED,
  countDeadFromWarmUp,
  DOWNTIME,
  describeLanes,
  FALSE_DEATH_PATH,
  FALSE_DEATH_TEXT,
  LANE_HEIGHT,
  type Lane,
  listMarks,
  type Mark,
  type MembershipLanes,
  toBarPath,
} from '../../../../../analysis/membership/marks.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { Name } from '../../name.tsx';
import { TIME } from '../../playback/scales.ts';
import { useWidth } from '../../use-element.ts';
import type { Scene } from './scene.ts';
import { timeText } from './words.ts';

interface MembershipProps {
  /** Its recording must have a `membership`. */
  readonly scene: Scene;
  /** The current time and the length of the timeline, in milliseconds. */
  readonly time: number;
  readonly length: number;
  readonly selected: number | null;
  readonly onSelect: (node: number) => void;
  /** The heading. */
  readonly children: ComponentChildren;
}

const toPercent = (time: number, length: number) => (100 * time) / (length || 1);

/** Shows a whole run of a membership protocol, with a row for each node. */
export function Membership({ scene, time, length, selected, onSelect, children }: MembershipProps) {
  const membership = scene.recording.membership!;
  const { falseDeaths } = membership;
  const lanes = membership.lanes.toSorted((a, b) => a.node - b.node);
  const period = countDeadFromWarmUp(lanes) > 0 ? 'after the warm-up' : 'in this run';
  const [width, axis] = useWidth();
  const placeAt = (at: number) => ({ left: `${toPercent(at, length)}%` });
  return (
    <div class="timed-stage">
      <div class="timed-head">
        {children}
        <p class="moment membership-summary">
          {falseDeaths !== undefined && (
            <b>
              {formatCount(falseDeaths, 'false death')} {period}
            </b>
          )}
          <span>Select a node’s row for its history. {describeLanes(membership)}</span>
        </p>
      </div>
      <div class="membership">
        <div class="members" style={{ '--rows': lanes.length }}>
          {lanes.map((lane) => (
            <button
              key={lane.node}
              type="button"
              aria-current={lane.node === selected}
              onClick={() => onSelect(lane.node)}
            >
              <Name text={scene.names[lane.node]} maxLength={8} />
              <History lane={lane} length={length} />
            </button>
          ))}
          <div class="members-now">
            <i style={placeAt(time)} />
          </div>
        </div>
        <div class="members-axis" ref={axis} aria-hidden="true">
          {TIME.listTicks(length, width).map(([at, label]) => (
            <span key={at} style={placeAt(at)}>
              {label}
            </span>
          ))}
        </div>
      </div>
      <Legend membership={membership} />
    </div>
  );
}

/** The marks of one node. Memoized, because playback rerenders it on every frame. */
const History = memo(({ lane, length }: { lane: Lane; length: number }) => {
  const marks = listMarks([lane]);
  const toX = (time: number) => toPercent(time, length);
  const words = marks.map(({ state }) => state);
  if (lane.falseDeaths.length > 0)
    words.unshift(formatCount(lane.falseDeaths.length, 'false death'));
  return (
    <svg class="history" role="img" aria-label={words.join(', ')}>
      {marks.map((mark) => (
        <Bars
          key={mark.state}
          mark={mark}
          path={mark.spans
            .map(({ from, until }) => toBarPath(mark, toX(from), toX(until)))
            .join('')}
        />
      ))}
      {lane.falseDeaths.map((time, at) => (
        <svg key={at} x={`${toX(time)}%`}>
          <title>False death at {timeText(time)}</title>
          <path class="false-death" d={FALSE_DEATH_PATH} />
        </svg>
      ))}
    </svg>
  );
});

/** Stretches a path that is 100 wide over its parent. */
function Bars({ mark, path }: { mark: Mark; path: string }) {
  return (
    <svg viewBox={`0 0 100 ${LANE_HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
      <path class={`state-${mark.color}`} d={path} fill={mark.isHollow ? 'none' : 'currentColor'} />
    </svg>
  );
}

const Legend = memo(({ membership: { lanes, falseDeaths } }: { membership: MembershipLanes }) => {
  const explain = (marks: Record<string, Mark>) =>
    listMarks(lanes, marks).map((mark) => (
      <span key={mark.state}>
        <Bars mark={mark} path={toBarPath(mark, 0, 100)} />
        {mark.state}
      </span>
    ));
  const downtime = explain(DOWNTIME);
  return (
    <div class="timed-legend">
      <p>
        <b>Peers say</b>
        {explain(BELIEVED)}
      </p>
      <p>
        <b>In truth</b>
        {downtime.length > 0 ? downtime : <span>no node goes down</span>}
        {Boolean(falseDeaths) && (
          <span title={FALSE_DEATH_TEXT}>
            <svg viewBox="-10 -5 20 20" aria-hidden="true">
              <path class="false-death" d={FALSE_DEATH_PATH} />
            </svg>
            false death: it was up or paused when first declared dead
          </span>
        )}
      </p>
    </div>
  );
});
