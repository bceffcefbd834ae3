import uPlot from 'uplot';
import { formatNumber, powersOfTen } from './axis.ts';
import { DASHES, type Line, lastRound, type Steps } from './lines.ts';
import type { ChartPalette } from './svg.ts';

/** Lines drawn on a canvas that fills the width of an element. */
export interface Plot {
  /** Redraws the lines with new values. */
  draw(lines: readonly Line[]): void;
  /** Highlights a round, or clears the highlight if `round` is null. */
  mark(round: number | null): void;
  end(): void;
}

export interface PlotOptions {
  /** The lines to draw. Their colors and the palette's colors must not contain CSS variables. */
  readonly lines: readonly Line[];
  readonly palette: ChartPalette;
  readonly logarithmic: boolean;
  /** Returns the steps of the lines that are drawn now. */
  readonly steps: () => Steps;
  /** Height in pixels. */
  readonly height: number;
  /** Called when the pointer moves to a round, or with null when it leaves. */
  readonly onHover: (round: number | null) => void;
  /** Called when a round is clicked. */
  readonly onPick: (round: number) => void;
}

const FONT = '12px system-ui, sans-serif';
/** The minimum width of a plot, in pixels. A narrower container is assumed to be hidden. */
const MIN_WIDTH = 40;

/** Draws lines with uPlot into an element. */
export function createPlot(box: HTMLElement, options: PlotOptions): Plot {
  const { lines, palette, logarithmic, steps, height, onHover, onPick } = options;
  let marked: number | null = null;
  const marker = document.createElement('div');
  marker.className = 'marker';
  const place = (plot: uPlot) => {
    const left = marked === null ? -1 : plot.valToPos(marked, 'x');
    marker.hidden = !(left >= 0 && left <= plot.over.clientWidth + 1);
    marker.style.transform = `translateX(${left}px)`;
  };
  const axis = {
    stroke: palette.quiet,
    font: FONT,
    labelFont: FONT,
    grid: { stroke: palette.line, width: 1 },
    ticks: { stroke: palette.line, width: 1, size: 4 },
    values: (_: uPlot, splits: number[]) =>
      splits.map((split) => (split === null ? '' : formatNumber(split))),
  };
  const plot = new uPlot(
    {
      width: Math.max(MIN_WIDTH, box.clientWidth),
      height,
      scales: {
        x: { time: false, range: ({ data }: uPlot) => [0, Math.max(1, data[0].length - 1)] },
        y: logarithmic
          ? { distr: 3 }
          : { range: { min: { soft: 0, mode: 1, pad: 0.05 }, max: { pad: 0.05 } } },
      },
      axes: [
        {
          ...axis,
          label: steps().name,
          labelSize: 18,
          size: 28,
          incrs: INTEGER_TICK_STEPS,
          values: (_, splits) => splits.map((split) => formatNumber(steps().first + split)),
        },
        {
          ...axis,
          size: computeAxisWidth,
          // With the default, a low chart can have a single tick.
          space: 20,
          ...(logarithmic ? { splits: (_, __, low, high) => powersOfTen(low, high) } : {}),
        },
      ],
      series: [
        {},
        ...lines.map(({ label, color, dashed }) => ({
          label,
          stroke: color,
          width: 2,
          ...(dashed ? { dash: DASHES } : {}),
          spanGaps: true,
          // A line needs two points, so a single point is drawn as a dot.
          points: { show: ({ data }: uPlot) => data[0].length === 1 },
        })),
      ],
      legend: { show: false },
      cursor: {
        y: false,
        drag: { setScale: false, x: false, y: false },
        points: { size: 7 },
      },
      hooks: {
        ready: [
          ({ over }) => {
            over.append(marker);
            over.addEventListener('click', ({ offsetX }) => onPick(plot.posToIdx(offsetX)));
          },
        ],
        setScale: [place],
        setSize: [place],
        setCursor: [({ cursor }) => onHover((cursor.left ?? -1) < 0 ? null : (cursor.idx ?? null))],
      },
    },
    alignedData(lines, logarithmic),
    box,
  );
  const observer = new ResizeObserver(() => {
    if (box.clientWidth >= MIN_WIDTH) plot.setSize({ width: box.clientWidth, height });
  });
  observer.observe(box);
  return {
    draw(changed) {
      plot.setData(alignedData(changed, logarithmic));
      // The first step can move while the scales stay, and uPlot would then keep the labels.
      plot.redraw(false, true);
    },
    mark(round) {
      marked = round;
      place(plot);
    },
    end() {
      observer.disconnect();
      plot.destroy();
    },
  };
}

const INTEGER_TICK_STEPS = Array.from({ length: 8 }, (_, power) =>
  [1, 2, 5].map((n) => n * 10 ** power),
).flat();

/** Returns the width of the vertical axis in pixels, based on its longest tick label. */
function computeAxisWidth(_: uPlot, values: string[] | null): number {
  return 18 + 7 * Math.max(2, ...(values ?? []).map((value) => `${value}`.length));
}

/**
 * Converts lines to uPlot's data format: an array of round numbers, followed by one array of values per line. All
 * arrays have the same length.
 */
function alignedData(lines: readonly Line[], logarithmic: boolean): uPlot.AlignedData {
  const length = lastRound(lines) + 1;
  const rounds = Float64Array.from({ length }, (_, round) => round);
  const columns = lines.map(({ values }) =>
    Array.from({ length }, (_, round) => {
      const value = values[round] ?? null;
      return value === null || (logarithmic && value <= 0) ? null : value;
    }),
  );
  return [rounds, ...columns];
}
