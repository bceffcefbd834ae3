import type { ComponentChildren } from 'preact';
import type { GraphPicture } from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { shortNumber } from '../../../../../../simulator/pictures/film.ts';
import type { CameraLink } from '../../../graph/camera.ts';
import { GraphView, type GraphViewProps } from '../../../graph/graph-view.tsx';
import { ValueLegend, type ValueLegendProps } from '../../../graph/legend.tsx';
import { shortName } from '../../../graph/names.ts';
import { stateOf, valueText } from '../../../graph/paint.ts';
import type { Track } from './use-track.ts';

/** What a stage draws. */
export interface StageTrack
  extends Pick<Track, 'shown' | 'text' | 'exchangeText' | 'endingText'>,
    Pick<ValueLegendProps, 'states'>,
    Pick<GraphViewProps, 'exchange' | 'flight' | 'flashes'> {
  /** The number of nodes of which the share is taken. The default is all. */
  readonly counted?: number;
  /** The legend's text for the nodes that hold `shown.final`, or null if they are not marked. */
  readonly holds?: string | null;
  /** What the large percentage counts. The default follows from `shown`. */
  readonly noun?: string;
}

export interface StageProps
  extends Pick<GraphViewProps, 'sizes' | 'onSelect' | 'centerOn' | 'places' | 'textOf' | 'picks'> {
  readonly picture: GraphPicture;
  readonly track: StageTrack;
  /** The heading and any content that accompanies it. */
  readonly children: ComponentChildren;
  readonly communities: ArrayLike<number> | null;
  readonly selected: number | null;
  /** Synchronizes pan and zoom with another stage. */
  readonly link?: CameraLink;
  /** What the widths of `picks` show. */
  readonly widths?: string;
}

/** Shows the graph at one moment of a run, below a header that reports the run's progress. */
export function Stage(props: StageProps) {
  const { picture, track, children, communities, widths, ...view } = props;
  const { shown, exchange, flight, flashes, text } = track;
  const { values, paint, scale, final, isMean, holding, spread } = shown;
  // Averages are too long for a circle, and may be rounded. The values of a rumor mean nothing.
  const valueTextOf = (node: number): string => (isMean ? '' : valueText(values[node], null));
  return (
    <section class="stage" aria-label={picture.name}>
      <GraphView
        textOf={(node) =>
          `${shortName(picture.names[node])}: ${stateOf(paint, node) ?? valueText(values[node], paint.isRumor ? final : null)}`
        }
        valueTextOf={paint.isRumor ? undefined : valueTextOf}
        {...view}
        picture={picture}
        paint={paint}
        label={`The graph ${picture.name}: ${text}`}
        communities={communities}
        exchange={exchange}
        flight={flight}
        flashes={flashes}
      />
      <div class="stage-head">
        {children}
        <p class="share" aria-hidden="true">
          {isMean ? shortNumber(spread) : shareText(holding, track.counted ?? values.length)}{' '}
          <small>{track.noun ?? nameFigure(shown)}</small>
        </p>
        <p class="moment" aria-hidden="true">
          <b>{text}</b>{' '}
          {track.exchangeText !== '' && <span class="exchange">{track.exchangeText}</span>}
          {track.endingText && <span class="ending">{track.endingText}</span>}
        </p>
      </div>
      <ValueLegend
        scale={scale}
        final={track.holds === null ? null : final}
        holds={track.holds ?? undefined}
        isMean={isMean}
        isRumor={paint.isRumor}
        affected={paint.affected}
        widths={widths}
        states={track.states}
        hasStates={paint.active !== undefined}
        communities={communities && new Set(Array.from(communities)).size}
      />
    </section>
  );
}

function nameFigure({ isMean, paint }: Track['shown']): string {
  if (isMean) return 'spread';
  if (paint.active !== undefined) return 'reached';
  return paint.isRumor ? 'know the rumor' : 'hold the final value';
}

/**
 * Formats the fraction of nodes that hold the final value, as a percentage. The result is capped at 99 % unless all
 * nodes hold that value.
 */
function shareText(holding: number, nodes: number): string {
  if (nodes === 0) return '–';
  const share = Math.round((100 * holding) / nodes);
  return `${holding < nodes ? Math.min(99, share) : share} %`;
}
