import { formatValue, PLAIN } from '../../../../analysis/answer/format.ts';
import { shortenName } from '../../../../base/text/index.ts';
import { formatNumber, ticks } from './axis.ts';
import { type Dot, type Dots, type RunRounds, stackDots } from './dots.ts';
import { csv } from './download.ts';
import { shorten } from './lines.ts';
import { type ChartPalette, label, line, type Picture, round, type SvgShape } from './svg.ts';

/** One row of the dot plot: a set of runs with their statistics. */
export interface DistributionRow extends RunRounds {
  readonly label: string;
  /** A CSS color. */
  readonly color: string;
  /** The run numbers, in the same order as `rounds`. */
  readonly runs: readonly number[];
  /** The five-number summary (minimum, three quartiles, maximum), or an empty array if it is unknown. */
  readonly quartiles: readonly number[];
  /** The mean number of rounds; null if a run did not converge. */
  readonly mean: number | null;
  /** The 95 % confidence interval of the mean, or null. */
  readonly interval: { readonly low: number; readonly high: number } | null;
}

export interface DistributionPicture {
  readonly title: string;
  readonly rows: readonly DistributionRow[];
  readonly palette: ChartPalette;
  readonly width?: number;
  /** The number of the run to highlight in all rows. */
  readonly marked?: number | null;
}

const TOP = 12;
const SIDE = 14;
const LABEL = 18;
const STACK = 56;
const BOX = 10;
const MEAN = 12;
const ROW = LABEL + STACK + BOX + MEAN + 18;
const RADIUS = 4;
/** The minimum vertical distance between the centers of overlapping dots, in pixels. */
const MIN_DOT_SPACING = 2;
const MAX_DOTS = 500;
const CHAR_WIDTH = 7;

/** Draws a dot plot: the number of rounds of each run, one row per algorithm. */
export function distributionPicture(settings: DistributionPicture): Picture {
  const { title, rows, palette, width = 800, marked = null } = settings;
  // Include the confidence intervals in the axis range. With few runs, the interval of the mean can extend beyond all
  // observed values.
  const all = rows.flatMap(({ rounds, interval }) =>
    interval === null ? rounds : [...rounds, interval.low, interval.high],
  );
  const low = all.reduce((min, at) => Math.min(min, at), all[0] ?? 0) - 0.5;
  const high = all.reduce((max, at) => Math.max(max, at), all[0] ?? 0) + 0.5;
  const perRound = (width - 2 * SIDE) / (high - low);
  const step = Math.max(1, Math.ceil((2 * RADIUS) / perRound));
  const x = (at: number) => SIDE + (at - low) * perRound;
  const heaps = stackDots(rows, {
    step,
    widest: Math.floor((0.8 * step * perRound) / (2 * RADIUS)),
    comfortable: Math.floor(STACK / (2 * RADIUS)),
    highest: Math.floor((STACK - 2 * RADIUS) / MIN_DOT_SPACING),
    dots: MAX_DOTS,
  });
  const highest = Math.max(1, ...heaps.flatMap(({ dots }) => dots.map(({ level }) => level)));
  const apart = Math.min(2 * RADIUS, (STACK - 2 * RADIUS) / highest);
  const bottom = TOP + rows.length * ROW;
  const keys = wrapText(LEGEND_SENTENCES, width - 2 * SIDE);
  const shapes: SvgShape[] = [
    ...ticks(low, high, width / 80, 1).flatMap((mark) => [
      line([x(mark), TOP], [x(mark), bottom], palette.line),
      label(`${mark}`, [x(mark), bottom + 16], palette.quiet, { anchor: 'middle' }),
    ]),
    line([SIDE, bottom], [width - SIDE, bottom], palette.quiet),
    label('rounds', [width / 2, bottom + 34], palette.text, { anchor: 'middle' }),
    ...rows.flatMap((row, index) => drawRow(row, heaps[index], index)),
    ...keys.map((key, index) => label(key, [SIDE, bottom + 56 + 16 * index], palette.quiet)),
  ];
  return { width, height: bottom + 52 + 16 * keys.length, title, shapes };

  function drawRow(row: DistributionRow, { dots, each }: Dots, index: number): SvgShape[] {
    const top = TOP + index * ROW;
    const ground = top + LABEL + STACK;
    const share = each === 1 ? '' : ` (one dot: up to ${each} runs)`;
    const letters = Math.floor((width - 2 * SIDE) / CHAR_WIDTH) - share.length;
    const name = `${shortenName(row.label, letters)}${share}`;
    return [
      label(name, [SIDE, top + 13], palette.text, { size: 13 }),
      ...dots.map((dot) => drawDot(row, index, dot, ground - RADIUS - dot.level * apart)),
      ...drawBox(row, ground + BOX / 2 + 3),
      ...drawMean(row, ground + BOX + MEAN),
    ];
  }

  function drawDot(
    row: DistributionRow,
    index: number,
    { at, across, converged, runs }: Dot,
    y: number,
  ): SvgShape {
    const isMarked = runs.some((index) => row.runs[index] === marked);
    const stroke = isMarked ? palette.text : row.color;
    return {
      tag: 'circle',
      attributes: {
        cx: round(x(at) + across * 2 * RADIUS),
        cy: round(y),
        r: isMarked ? RADIUS : RADIUS - 0.75,
        fill: converged ? row.color : palette.ground,
        stroke,
        'stroke-width': isMarked ? 2 : 1.5,
        ...(runs.length === 1 ? { 'data-run': row.runs[runs[0]], 'data-row': index } : {}),
      },
      text: dotText(row, runs),
    };
  }

  function drawBox({ quartiles, color }: DistributionRow, y: number): SvgShape[] {
    if (quartiles.length !== 5) return [];
    const [min, first, median, third, max] = quartiles.map(x);
    return [
      line([min, y], [max, y], color, 1.5),
      {
        tag: 'rect',
        attributes: {
          x: round(first),
          y: y - BOX / 2,
          width: round(Math.max(1, third - first)),
          height: BOX,
          fill: palette.ground,
          stroke: color,
          'stroke-width': 1.5,
        },
      },
      line([median, y - BOX / 2], [median, y + BOX / 2], color, 3),
    ];
  }

  function drawMean({ mean, interval }: DistributionRow, y: number): SvgShape[] {
    if (mean === null) return [];
    const diamond = `M${round(x(mean))} ${y - 4}l4 4l-4 4l-4-4z`;
    return [
      ...(interval === null
        ? []
        : [line([x(interval.low), y], [x(interval.high), y], palette.text, 2)]),
      { tag: 'path', attributes: { d: diamond, fill: palette.text } },
    ];
  }
}

const LEGEND_SENTENCES = [
  'Dot: one run; hollow if it did not converge.',
  'Box: quartiles and median. Whiskers: minimum and maximum.',
  'Diamond: mean with its 95 % confidence interval.',
];

/** Wraps sentences to a width in pixels. */
function wrapText(sentences: readonly string[], width: number): string[] {
  const lines: string[] = [];
  for (const word of sentences.flatMap((sentence) => sentence.split(' '))) {
    const longer = `${lines.at(-1) ?? ''} ${word}`.trimStart();
    if (lines.length > 0 && longer.length * (CHAR_WIDTH - 1) <= width)
      lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

function dotText({ runs, rounds, converged }: DistributionRow, indexes: readonly number[]): string {
  if (indexes.length > 1) return `${indexes.length} runs`;
  const [index] = indexes;
  const rest = converged[index] ? '' : ', not converged';
  return `run ${runs[index]}: ${rounds[index]} rounds${rest}`;
}

/** Returns the rows of a distribution's data table. The first row has the column names. */
export function distributionTable(rows: readonly DistributionRow[]): string[][] {
  return [
    [
      'row',
      'runs',
      'not converged',
      'minimum',
      '25 %',
      'median',
      '75 %',
      'maximum',
      'mean (95 % CI)',
    ],
    ...rows.map((row) => [
      row.label,
      `${row.rounds.length}`,
      `${row.converged.filter((converged) => !converged).length}`,
      ...Array.from({ length: 5 }, (_, index) =>
        row.quartiles.length === 5 ? formatNumber(row.quartiles[index]) : '',
      ),
      meanText(row),
    ]),
  ];
}

/** Formats a mean with its confidence interval in the same way as the command line does. */
function meanText({ mean, interval }: DistributionRow): string {
  return mean === null ? '' : formatValue(mean, PLAIN, interval);
}

/** Returns the runs as CSV, one record per run. */
export function distributionCsv(rows: readonly DistributionRow[]): string {
  return csv([
    ['row', 'run', 'rounds', 'converged'],
    ...rows.flatMap((row) =>
      row.rounds.map((rounds, index) => [row.label, row.runs[index], rounds, row.converged[index]]),
    ),
  ]);
}

/** Describes a distribution, for screen readers. */
export function distributionText(rows: readonly DistributionRow[]): string {
  return rows.map(rowText).join('; ');
}

function rowText(row: DistributionRow): string {
  const unconverged = row.converged.filter((converged) => !converged).length;
  const [, first, median, third] = row.quartiles.map(formatNumber);
  const mean = meanText(row);
  const parts = [
    `${shorten(row.label)}: ${row.rounds.length} runs`,
    unconverged > 0 ? `${unconverged} not converged` : '',
    median === undefined ? '' : `median ${median}, quartiles ${first} and ${third}`,
    mean === '' ? '' : `mean ${mean}`,
  ];
  return parts.filter(Boolean).join(', ');
}
