import { memo } from 'preact/compat';
import { formatCount } from '../../../../../base/text/index.ts';
import { faultName } from '../../../../../simulator/model/faults/fault-names.ts';
import { type Band, countText, faultText, layOutLanes, targetText } from './faults.ts';
import type { Scene } from './scene.ts';
import { timeText } from './words.ts';

interface FaultLanesProps {
  /** One or two recordings. */
  readonly scenes: readonly Scene[];
  /** The length of the timeline, in milliseconds. */
  readonly length: number;
}

/** The number of bands that a screen reader describes in each lane. The panel lists more. */
const MAX_SPOKEN = 3;

/** A lane of bands for each kind of fault, below the timeline. Memoized, because playback rerenders it on every frame. */
export const FaultLanes = memo(({ scenes, length }: FaultLanesProps) => {
  const [first, second = first] = scenes.map(({ recording }) => JSON.stringify(recording.faults));
  // Runs with the same seed and faults draw the same ones. The longer recording then stands for both.
  const isShared = first === second;
  const shown = isShared
    ? scenes.toSorted((a, b) => b.recording.length - a.recording.length).slice(0, 1)
    : scenes;
  const percent = (time: number) => `${(100 * time) / (length || 1)}%`;
  return (
    <>
      {shown.map(({ recording, names }, side) =>
        layOutLanes(recording.faults, recording.length).map(({ kind, bands }) => {
          const texts = bands.map((band) => bandText(band, names));
          const more = bands.length - MAX_SPOKEN;
          const label = [
            `${faultName(kind)}${isShared ? '' : ` in the ${['first', 'second'][side]} run`}`,
            ...texts.slice(0, MAX_SPOKEN),
            ...(more > 0 ? [formatCount(more, 'more band')] : []),
          ];
          return (
            <div
              key={`${side} ${kind}`}
              class={isShared ? 'lane' : `lane side-${side}`}
              role="img"
              aria-label={label.join('. ')}
            >
              <span>{faultName(kind)}</span>
              <div>
                {bands.map(({ from, until, faults }, at) => (
                  <span
                    key={at}
                    class={faults.length > 1 ? 'band several' : 'band'}
                    style={{ left: percent(from), width: percent(until - from) }}
                    title={texts[at]}
                  >
                    <span>
                      {faults.length > 1 ? countText(faults) : targetText(faults[0], names)}
                    </span>
                  </span>
                ))}
              </div>
            </div>
          );
        }),
      )}
    </>
  );
});

function bandText({ from, until, faults }: Band, names: readonly string[]): string {
  return faults.length > 1
    ? `${countText(faults)} between ${timeText(from)} and ${timeText(until)}`
    : `From ${timeText(from)}, ${faultText(faults[0], names)}`;
}
