/** A figure with its texts. Each chart supplies one sentence for the caption, and says all else in notes. */
import { visibleLine } from '../../../base/text/index.ts';
import type { Caption } from '../../answer/caption.ts';
import type { Canvas } from './canvas.ts';

/** A figure of a report. */
export interface Figure extends Caption {
  /** The base name of the figure's files. Contains only letters, digits and hyphens. */
  readonly name: string;
  /** Warnings, definitions and further symbols. */
  readonly notes: readonly string[];
  /** Sentences that describe the graphs and all settings. Several figures often have the same. */
  readonly setting: readonly string[];
  readonly draw: (canvas: Canvas) => SVGSVGElement;
}

/** What a chart contributes to its figure. */
export interface Drawing extends Pick<Figure, 'legend' | 'draw'> {
  /** Notes that do not apply are falsy. */
  readonly notes?: readonly (string | false | undefined)[];
  /** How many rows or points are drawn, if the chart can leave some out. The title then says so. */
  readonly coverage?: { readonly shown: number; readonly total: number; readonly noun: string };
}

/** A drawing with the name and the title of its figure. */
export type NamedDrawing = Drawing & Pick<Figure, 'name' | 'title'>;

/**
 * Returns the figure of a drawing.
 *
 * @param runs describes the runs that are drawn. Its notes come before those of the drawing.
 */
export function createFigure(
  { name, title, legend, notes = [], coverage, draw }: NamedDrawing,
  runs: Pick<Figure, 'setup' | 'setting' | 'notes'>,
): Figure {
  const part =
    coverage && coverage.shown < coverage.total
      ? ` (${coverage.shown} of ${coverage.total} ${coverage.noun}s)`
      : '';
  const distinct = [...new Set([...runs.notes, ...notes])].flatMap((note) => note || []);
  return {
    name,
    title: visibleLine(`${title}${part}`),
    legend: visibleLine(legend),
    setup: visibleLine(runs.setup),
    notes: distinct.filter((note) => !runs.setting.includes(note)).map(visibleLine),
    setting: runs.setting.map(visibleLine),
    draw,
  };
}
