import { useState } from 'preact/hooks';
import { Aggregate } from '../../../../../base/gen/gossip/v1/host_pb.ts';
import type { KnownHistory } from '../../calls/history.ts';
import { createCameraLink } from '../../graph/camera.ts';
import { ValueLegend } from '../../graph/legend.tsx';
import { isRumor } from '../../graph/paint.ts';
import type { Shown } from './contestant.ts';
import { MOST_PICTURES } from './list.ts';
import { Picture } from './picture.tsx';

/** The graphs of the first contestants, all after the same round and with the same color scale. */
export function Pictures({
  all,
  histories,
  round,
}: {
  all: readonly Shown[];
  histories: readonly KnownHistory[];
  round: number;
}) {
  const [link] = useState(createCameraLink);
  const shown = all.slice(0, MOST_PICTURES);
  const beginnings = histories
    .slice(0, MOST_PICTURES)
    .flatMap(({ decoder }) => decoder.beginning ?? []);
  const scale = {
    low: beginnings.reduce((low, { least }) => Math.min(low, least), beginnings[0]?.least ?? 0),
    high: beginnings.reduce(
      (high, { greatest }) => Math.max(high, greatest),
      beginnings[0]?.greatest ?? 1,
    ),
  };
  const areRumors = beginnings.every(isRumor);
  const finals = new Set(beginnings.map(({ final }) => final));
  return (
    <>
      <ul class={`pictures of-${shown.length}`}>
        {shown.map((one, index) => (
          <Picture
            key={one.key}
            shown={one}
            round={round}
            history={histories[index]}
            scale={scale}
            isRumor={areRumors}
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
          affected={histories
            .map(({ decoder }) => decoder.rounds.findLast((one) => one.round <= round)?.affected)
            .find(Boolean)}
        />
      )}
      {finals.size > 1 && (
        <p class="quiet small">Marked nodes hold the final value of their run.</p>
      )}
      {all.length > shown.length && (
        <p class="quiet small">
          Graphs are shown for the first {shown.length}. Charts and the table include all{' '}
          {all.length}.
        </p>
      )}
    </>
  );
}
