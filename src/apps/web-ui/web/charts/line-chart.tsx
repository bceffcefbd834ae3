import {
  type Line,
  lastRound,
  linesCsv,
  linesPicture,
  linesTable,
  ROUNDS,
  roundAfterKey,
  type Steps,
  shorten,
  valueAt,
} from './lines.ts';
import 'uplot/dist/uPlot.min.css';
import './charts.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { resolveColor, resolvePalette, useTheme } from './colors.ts';
import { ChartFrame } from './frame.tsx';
import { createPlot, type Plot } from './plot.ts';

interface LineChartProps {
  /** The quantity that the lines show, such as "Distinct values". */
  title: string;
  /**
   * The lines to draw, up to about a dozen. The chart is redrawn when the `values` array of a line is replaced.
   * Replacing only the `lines` array does not trigger a redraw.
   */
  lines: readonly Line[];
  /** What the horizontal axis counts. The default is rounds from 0. */
  steps?: Steps;
  /** The selected round. */
  marker?: number;
  /** Called when the user selects a round by mouse or keyboard. */
  onPick?: (round: number) => void;
  /** Whether the vertical scale is logarithmic. If so, zero and negative values are omitted. */
  logarithmic?: boolean;
  /** Height in pixels, without title and legend. */
  height?: number;
  /** The name of downloaded files, without extension. The default is the title. */
  fileName?: string;
}

/** A line chart of values per round, with a data table and download buttons. Fills the available width. */
export function LineChart(props: LineChartProps) {
  const { title, lines, steps = ROUNDS, marker, onPick, logarithmic = false, height = 200 } = props;
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<Plot | null>(null);
  const latest = useRef({ onPick, steps });
  latest.current = { onPick, steps };
  const [hovered, setHovered] = useState<number | null>(null);
  const theme = useTheme();
  const styles = lines.map(({ label, color, dashed }) => [label, color, dashed]);

  useLayoutEffect(() => {
    const created = createPlot(box.current!, {
      lines: resolveLineColors(lines),
      palette: resolvePalette(),
      logarithmic,
      height,
      onHover: setHovered,
      steps: () => latest.current.steps,
      onPick: (round) => latest.current.onPick?.(round),
    });
    plot.current = created;
    return () => created.end();
  }, [theme, logarithmic, height, JSON.stringify(styles)]);
  useLayoutEffect(() => plot.current!.draw(lines), [...lines.map(({ values }) => values)]);
  useLayoutEffect(() => plot.current!.mark(marker ?? null));

  const last = lastRound(lines);
  const round = hovered ?? Math.min(marker ?? last, last);
  const words = lines.map((line) => `${shorten(line.label)}: ${valueAt(line, round) || 'none'}`);
  const stepText = `${steps.name} ${steps.first + round}`;
  const valueText = `${stepText}, ${words.join(', ')}`;
  const handleKeyDown = (event: KeyboardEvent) => {
    const next = roundAfterKey(event.key, Math.min(marker ?? 0, last), last);
    if (next === null || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    onPick?.(next);
  };
  const ariaProps =
    onPick === undefined
      ? ({ role: 'img', 'aria-label': `${title}: ${valueText}` } as const)
      : ({
          role: 'slider',
          tabIndex: 0,
          'aria-label': `${title}: round`,
          'aria-valuemin': 0,
          'aria-valuemax': last,
          'aria-valuenow': Math.min(marker ?? last, last),
          'aria-valuetext': valueText,
          onKeyDown: handleKeyDown,
        } as const);

  return (
    <ChartFrame
      title={title}
      fileName={props.fileName ?? title}
      csv={() => linesCsv(lines, steps)}
      picture={(palette, scheme) =>
        linesPicture({
          title,
          lines: resolveLineColors(lines, scheme),
          logarithmic,
          palette,
          steps,
        })
      }
      table={() => linesTable(lines, steps)}
    >
      <div class="plot" ref={box} {...ariaProps} />
      <ul class="legend">
        <li class="quiet">{stepText}:</li>
        {lines.map((line, index) => (
          <li key={index}>
            <span
              class={line.dashed ? 'swatch dashed' : 'swatch'}
              style={{ borderColor: line.color }}
            />
            {/* The title names a single line, whose label could be read as part of its value. */}
            {lines.length > 1 && `${shorten(line.label)}: `}
            <b>{valueAt(line, round) || '–'}</b>
          </li>
        ))}
      </ul>
    </ChartFrame>
  );
}

/** Resolves the lines' CSS variables to concrete colors, for canvases and exported files. */
function resolveLineColors(lines: readonly Line[], scheme?: 'light' | 'dark'): Line[] {
  return lines.map((line) => ({ ...line, color: resolveColor(line.color, scheme) }));
}
