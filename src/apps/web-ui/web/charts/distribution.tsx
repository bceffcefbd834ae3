import './charts.css';
import { resolveColor } from './colors.ts';
import {
  type DistributionRow,
  distributionCsv,
  distributionPicture,
  distributionTable,
  distributionText,
} from './distribution.ts';
import { Drawing } from './drawing.tsx';
import { ChartFrame } from './frame.tsx';
import { PAGE_PALETTE } from './svg.ts';

interface DistributionProps {
  title: string;
  rows: readonly DistributionRow[];
  /** The number of the run to highlight. */
  marked?: number | null;
  /**
   * Called when the user clicks a run's dot, with the run number and the row index. The dots cannot be reached by
   * keyboard, so the enclosing view must offer another way to select a run.
   */
  onPick?: (run: number, row: number) => void;
  /** The name of downloaded files, without extension. The default is the title. */
  fileName?: string;
}

/**
 * A dot plot that shows how many rounds each run took, with quartiles, means and confidence intervals. Fills the
 * available width.
 */
export function Distribution({ title, rows, marked = null, onPick, fileName }: DistributionProps) {
  const draw = (width: number) =>
    distributionPicture({
      title,
      rows,
      marked,
      palette: PAGE_PALETTE,
      width: Math.max(200, width),
    });
  const handleClick = ({ target }: MouseEvent) => {
    const { run, row } = target instanceof SVGElement ? target.dataset : {};
    if (run !== undefined) onPick?.(Number(run), Number(row));
  };
  return (
    <ChartFrame
      title={title}
      fileName={fileName ?? title}
      csv={() => distributionCsv(rows)}
      picture={(palette, scheme) =>
        distributionPicture({
          title,
          rows: rows.map((row) => ({ ...row, color: resolveColor(row.color, scheme) })),
          palette,
        })
      }
      table={() => distributionTable(rows)}
    >
      <Drawing
        draw={draw}
        role="img"
        aria-label={`${title}. ${distributionText(rows)}`}
        class={onPick === undefined ? undefined : 'pickable'}
        onClick={handleClick}
      />
    </ChartFrame>
  );
}
