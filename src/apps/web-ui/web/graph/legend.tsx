import { hex } from '../../../../simulator/pictures/colors.ts';
import { shortNumber } from '../../../../simulator/pictures/film.ts';
import type { Affected } from '../../replay/affected.ts';
import { valueShades } from './colors.ts';
import { holdsText, nameStates, type ValueRange } from './paint.ts';

export interface ValueLegendProps {
  readonly scale: ValueRange;
  /** The aggregate's final value, or null if nodes that hold it get no special color. */
  readonly final: number | null;
  /** What the nodes that hold `final` have. The default calls it the final value. */
  readonly holds?: string;
  /** Whether the aggregate is the mean, for which nodes within the tolerance of the final value are highlighted. */
  readonly isMean?: boolean;
  /** Whether the values represent a rumor, which a node either knows or does not know. */
  readonly isRumor?: boolean;
  /** The number of communities that are shown as areas, or null if communities are hidden. */
  readonly communities?: number | null;
  readonly affected?: Affected;
  /** Whether a rumor's colors stand for susceptible, active and stopped nodes. */
  readonly hasStates?: boolean;
  /** What the colors of a rumor stand for, if not the default. Without a rumor, `not` names the nodes without a shade. */
  readonly states?: Partial<ReturnType<typeof nameStates>>;
  /** What the width of edges shows, if they have different widths. */
  readonly widths?: string;
}

/** The legend of a drawn graph: the colors of nodes and areas. */
export function ValueLegend(props: ValueLegendProps) {
  const { scale, final, isMean = false, isRumor = false, communities = null } = props;
  const states = { ...nameStates(props.hasStates), ...props.states };
  const marks = [
    final !== null && (
      <span key="informed">
        <span class="dot informed" />{' '}
        {isRumor ? states.knows : (props.holds ?? holdsText(final, isMean))}
      </span>
    ),
    final !== null && !isMean && (
      <span key="news">
        <span class="dot news" /> {isRumor ? states.news : 'just now'}
      </span>
    ),
  ];
  return (
    <p class="value-legend">
      {!isRumor && (
        <span>
          {shortNumber(scale.low)} <span class="bar" style={{ background: gradient() }} />{' '}
          {shortNumber(scale.high)}
        </span>
      )}
      {(isRumor || props.states?.not) && (
        <span>
          <span class="dot uninformed" /> {states.not}
        </span>
      )}
      {props.hasStates ? marks.toReversed() : marks}
      {Boolean(props.affected?.down.length) && (
        <span>
          <span class="dot down" /> down
        </span>
      )}
      {Boolean(props.affected?.cutOff.length) && (
        <span>
          <span class="dot cut-off" /> cut off
        </span>
      )}
      {props.widths && (
        <span>
          <span class="wedge" /> {props.widths}
        </span>
      )}
      {communities !== null && <span>areas: {communities} communities</span>}
    </p>
  );
}

function gradient(): string {
  const stops = Array.from({ length: 9 }, (_, stop) => {
    const [light, dark] = [false, true].map((isDark) => {
      const at = 3 * Math.round((stop / 8) * 255);
      const shades = valueShades(isDark);
      return hex([shades[at], shades[at + 1], shades[at + 2]]);
    });
    return `light-dark(${light}, ${dark})`;
  });
  return `linear-gradient(to right, ${stops.join(', ')})`;
}
