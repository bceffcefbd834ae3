import { useMemo, useRef, useState } from 'preact/hooks';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import { hasNode } from '../../../replay/affected.ts';
import type { RoundFigures } from '../../../replay/history-decoder.ts';
import type { LoadedHistory } from '../../calls/history.ts';
import { useCall } from '../../calls/use-request.ts';
import { type CameraLink, createCameraLink } from '../../graph/camera.ts';
import { GraphView } from '../../graph/graph-view.tsx';
import { ValueLegend } from '../../graph/legend.tsx';
import {
  computePaint,
  createPaint,
  isRumor,
  markActive,
  markHolding,
  markNews,
  type ValueRange,
} from '../../graph/paint.ts';
import { type ShownExecution, standingText } from './executions.ts';
import { holdingText } from './words.ts';

/** More graphs than this would be too small side by side, and browsers limit the number of WebGL contexts. */
const MAX_PICTURES = 4;

/** Draws the graphs of the first few executions, all at the same round and with the same color scale. */
export function Pictures({
  all,
  histories,
  round,
}: {
  all: readonly ShownExecution[];
  histories: readonly LoadedHistory[];
  round: number;
}) {
  const [link] = useState(createCameraLink);
  const shown = all.slice(0, MAX_PICTURES);
  const beginnings = histories
    .slice(0, MAX_PICTURES)
    .flatMap(({ decoder }) => decoder.beginning ?? []);
  const scale = {
    low: beginnings.reduce((low, { least }) => Math.min(low, least), beginnings[0]?.least ?? 0),
    high: beginnings.reduce(
      (high, { greatest }) => Math.max(high, greatest),
      beginnings[0]?.greatest ?? 1,
    ),
  };
  const areRumors = beginnings.every(isRumor);
  // The graphs share one legend, so they show active and stopped nodes only if all runs have them.
  const hasStates =
    areRumors &&
    histories.slice(0, MAX_PICTURES).every(({ decoder }) => decoder.rounds[0]?.stopped);
  const finals = new Set(beginnings.map(({ final }) => final));
  return (
    <>
      <ul class={`pictures of-${shown.length}`}>
        {shown.map((execution, index) => (
          <Picture
            key={execution.key}
            shown={execution}
            round={round}
            history={histories[index]}
            scale={scale}
            isRumor={areRumors}
            hasStates={hasStates}
            link={link}
          />
        ))}
      </ul>
      {beginnings.length > 0 && (
        <ValueLegend
          scale={scale}
          final={finals.size === 1 ? [...finals][0] : null}
          isMean={beginnings.some(({ aggregate }) => aggregate === Aggregate.MEAN)}
          isRumor={areRumors}
          hasStates={hasStates}
          affected={histories
            .map(
              ({ decoder }) =>
                decoder.rounds.findLast((figures) => figures.round <= round)?.affected,
            )
            .find(Boolean)}
        />
      )}
      {finals.size > 1 && (
        <p class="quiet small">
          Highlighted nodes hold the final value of the run that their graph shows.
        </p>
      )}
      {all.length > shown.length && (
        <p class="quiet small">
          Graphs are shown for the first {shown.length} executions. Charts and the table include all{' '}
          {all.length}.
        </p>
      )}
    </>
  );
}

interface PictureProps {
  readonly shown: ShownExecution;
  readonly round: number;
  readonly history: LoadedHistory;
  /** The color scale that all graphs share. */
  readonly scale: ValueRange;
  /** Whether all graphs show a rumor, which is drawn in two colors instead of on the color scale. */
  readonly isRumor: boolean;
  /** Whether the colors stand for susceptible, active and stopped nodes. */
  readonly hasStates: boolean;
  readonly link: CameraLink;
}

/** An execution's graph after a round, with that round's statistics. */
function Picture({ shown, round, history, scale, isRumor, hasStates, link }: PictureProps) {
  const { folder, graph } = shown.place;
  const { value, error } = useCall('getGraph', { folder, graph });
  const { decoder } = history;
  const figures = decoder.rounds.findLast((figures) => figures.round <= round);
  const paint = usePaint(history, round, figures, scale, isRumor, hasStates);
  const picture = value?.graph;
  const summaryText =
    figures === undefined || decoder.beginning === null
      ? 'loading…'
      : holdingText(figures, decoder.beginning);
  const progressText = standingText(shown.standing(round));
  const problem = history.error ?? error;
  return (
    <li class="contestant">
      <p class="heading">
        <span class="swatch" style={{ borderColor: shown.color }} />
        <b>
          <bdi>{shown.label}</bdi>
        </b>
        <a href={shown.runLink(round)}>run {shown.place.run}</a>
      </p>
      <div class="canvas">
        {problem !== undefined ? (
          <p class="wrong">{problem}</p>
        ) : picture === undefined || paint.shades.length !== picture.names.length ? (
          <p class="quiet">Loading…</p>
        ) : (
          <GraphView
            picture={picture}
            paint={paint}
            label={`${shown.label} on ${graph}, ${progressText}: ${summaryText}`}
            link={link}
          />
        )}
      </div>
      <p class="says">
        <b>{progressText}</b> <span class="quiet">{summaryText}</span>
      </p>
    </li>
  );
}

/**
 * Returns the node colors after a round. While a history is loading, returns the previous colors, or an empty `Paint`
 * if there are none.
 */
function usePaint(
  history: LoadedHistory,
  round: number,
  figures: RoundFigures | undefined,
  scale: ValueRange,
  isRumor: boolean,
  hasStates: boolean,
) {
  const { decoder } = history;
  const { beginning } = decoder;
  const nodes = beginning?.nodes ?? 0;
  const arrays = useMemo(
    () => ({ values: new Float64Array(nodes), paint: createPaint(nodes) }),
    [nodes],
  );
  const before = useRef(arrays.paint);
  const now = useMemo(() => {
    const { values, paint } = arrays;
    const codes = decoder.codes(round);
    for (let node = 0; node < codes.length; node++) values[node] = decoder.valueOf(codes[node]);
    const painted = computePaint(values, scale, null, paint);
    if (beginning === null) return painted;
    const { final, aggregate } = beginning;
    // With the `mean` aggregate, nodes approach the final value but rarely reach it exactly.
    const isMean = aggregate === Aggregate.MEAN;
    markHolding(values, final, isMean ? (figures?.holding ?? 0) : null, painted.held);
    if (hasStates) markActive(painted.held, (node) => hasNode(figures?.stopped, node));
    else if (!isMean) markNews(painted.held, decoder, round, final);
    return { ...painted, isRumor, affected: figures?.affected };
  }, [history, arrays, round, scale.low, scale.high, isRumor, hasStates]);
  if (nodes > 0) before.current = now;
  return before.current;
}
