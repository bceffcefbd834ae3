import { useMemo, useState } from 'preact/hooks';
import type { RoundFigures } from '../../../../replay/history-decoder.ts';
import { LineChart } from '../../../charts/line-chart.tsx';
import { byRound } from '../../../charts/lines.ts';

interface CurveProps {
  /** The figures by round. When rounds are added, this is a new array or `known` is a new object. */
  readonly rounds: readonly RoundFigures[];
  readonly known: unknown;
  readonly isMean: boolean;
  readonly isRumor?: boolean;
  /** The selected round. */
  readonly round: number;
  /** Called when a round is selected; absent: rounds cannot be selected. */
  readonly onPick?: (round: number) => void;
  /** The name of downloaded files. */
  readonly fileName: string;
}

/** The progress of a run: nodes with the final value and distinct values by round or, for mean, the spread. */
export function Curve({ rounds, known, isMean, isRumor, round, onPick, fileName }: CurveProps) {
  const [logarithmic, setLogarithmic] = useState(true);
  const lines = useMemo(() => {
    const line = (label: string, figure: 'holding' | 'distinct' | 'spread', color: number) => ({
      label,
      values: byRound(rounds, figure),
      color: `var(--series-${color})`,
    });
    if (isRumor) return [line('nodes that know', 'holding', 2)];
    return isMean
      ? [line('max − min', 'spread', 1)]
      : [line('nodes with the final value', 'holding', 2), line('distinct values', 'distinct', 1)];
  }, [rounds, known, isMean, isRumor]);
  return (
    <div class="curve">
      <LineChart
        title={isMean ? 'Spread by round' : `${isRumor ? 'The rumor' : 'Values'} by round`}
        lines={lines}
        marker={round}
        {...(onPick === undefined ? {} : { onPick })}
        logarithmic={isMean && logarithmic}
        height={170}
        fileName={fileName}
      />
      {isMean && (
        <label>
          <input
            type="checkbox"
            checked={logarithmic}
            onChange={(event) => setLogarithmic(event.currentTarget.checked)}
          />{' '}
          Logarithmic scale
        </label>
      )}
    </div>
  );
}
