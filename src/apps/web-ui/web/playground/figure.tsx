import { useEffect, useState } from 'preact/hooks';
import { emptyHistory, type HistoryPlace, useHistories } from '../calls/history.ts';
import { createCameraLink } from '../graph/camera.ts';
import { usePicture } from '../graph/layout/use-picture.ts';
import { useSeen } from '../use-element.ts';
import { RunTimeline } from '../views/run/playback/run-timeline.tsx';
import { START } from '../views/run/playback/stepping.ts';
import { Stage } from '../views/run/stage/stage.tsx';
import { type PairedRun, usePair } from '../views/run/stage/use-pair.ts';
import type { Experiment, SideResult } from './experiment.ts';

const EMPTY = emptyHistory();

interface FigureProps {
  readonly game: Experiment;
  /** Whether the areas of communities are shown. */
  readonly communities?: boolean;
}

/** Animates the first run of each side (configuration) of an experiment, on a shared timeline. */
export function Figure({ game, communities = false }: FigureProps) {
  const { picture, places } = usePicture(game.graphKey, 'graph');
  const exact = game.graph.names.length <= 1000;
  const placed = (side: number): HistoryPlace => ({
    folder: game.key,
    graph: 'graph',
    execution: side + 1,
    run: 1,
    exact,
  });
  const sides = game.sides.map((_, side) => placed(side));
  const histories = useHistories(sides);
  const runs = [0, 1].map((side): PairedRun => {
    const sideResult: SideResult | undefined = game.sides[side];
    return {
      place: placed(side),
      known: histories[side] ?? EMPTY,
      label: sideResult?.label ?? '',
      isAtOnce: sideResult?.setup.schedule === 'synchronous',
    };
  });
  const [named, move] = useState(START);
  const pair = usePair(game.graph.names, [runs[0], runs[1]], named, move);
  const [link] = useState(createCameraLink);
  const isReady = picture !== undefined && pair.track !== null && histories[0].isWhole;
  const [isSeen, box] = useSeen();
  useEffect(() => {
    const prefersReducedMotion = matchMedia('(prefers-reduced-motion: reduce)').matches;
    if (isReady && isSeen && !prefersReducedMotion) pair.moments.clock.play(0);
  }, [isReady, isSeen]);
  const [selected, select] = useState<number | null>(null);
  const { track, beside } = pair;
  if (picture === undefined || track === null) return <p class="quiet waiting">Simulating…</p>;
  const view = {
    picture,
    places,
    selected,
    link,
    onSelect: select,
    communities: communities ? game.graph.communities : null,
  };
  return (
    <div class="figure" ref={box}>
      <div class={beside === null ? 'stages' : 'stages two'}>
        {[track, beside].map(
          (sideTrack, side) =>
            sideTrack !== null && (
              <Stage key={side} {...view} track={sideTrack}>
                <h2>{game.sides[side].label}</h2>
              </Stage>
            ),
        )}
      </div>
      <RunTimeline moments={pair.moments} runs={pair.runs} text={track.text} />
    </div>
  );
}
