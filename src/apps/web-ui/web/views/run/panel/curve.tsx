import { useMemo, useState } from 'preact/hooks';
import { countNodes } from '../../../../replay/affected.ts';
import type { RoundFigures } from '../../../../replay/history-decoder.ts';
import type { LoadedHistory } from '../../../calls/history.ts';
import { LineChart } from '../../../charts/line-chart.tsx';
import { byRound } from '../../../charts/lines.ts';

interface CurveProps {
  /**
   * The statistics of each round. Appending to this array does not trigger a redraw. To redraw, either pass a new
   * array, or pass a new object as the prop `known`.
   */
  readonly rounds: readonly RoundFigures[];
  readonly known: LoadedHistory;
  readonly isMean: boolean;
  readonly isRumor?: boolean;
  /** The selected round. */
  readonly round: number;
  /** Called when the user selects a round. If omitted, rounds cannot be selected. */
  readonly onPick?: (round: number) => void;
  /** The name of downloaded files. */
  readonly fileName: string;
}

/**
 * Plots a run by round: the number of nodes that have the final value and, except for a rumor, the number of distinct
 * values. For the aggregate `mean`, it plots only the spread of the values (max − min). If the rounds tell which nodes
 * have stopped, it plots the three states.
 */
export function Curve({ rounds, known, isMean, isRumor, round, onPick, fileName }: CurveProps) {
  const [logarithmic, setLogarithmic] = useState(true);
  const lines = useMemo(() => {
    const line = (label: string, figure: Parameters<typeof byRound>[1], color: number) => ({
      label,
      values: byRound(rounds, figure),
      color: `var(--series-${color})`,
    });
    if (isRumor && rounds[0]?.stopped) {
      const nodes = known.decoder.beginning?.nodes ?? 0;
      return [
        line('susceptible', ({ holding }) => nodes - holding, 8),
        line('active', ({ holding, stopped }) => holding - countNodes(stopped), 3),
        line('stopped', ({ stopped }) => countNodes(stopped), 1),
      ];
    }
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
