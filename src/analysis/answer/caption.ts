/** Captions of tables and figures. Whatever does not fit their three sentences is a note. */
import { formatCount } from '../../base/text/index.ts';
import type { Answer, Table } from './answer.ts';
import { bareTitle, hasIntervals } from './arrange.ts';

/** A caption. Each field is one sentence. */
export interface Caption {
  /** What is shown, without a final period. */
  readonly title: string;
  /** What the marks and intervals are. Empty if there is nothing to explain. */
  readonly legend: string;
  /** The graphs, the settings that are not defaults, the runs and the seed, as `settingsLine` lists them. */
  readonly setup: string;
}

/** Returns the sentences of a caption that follow its title. */
export function captionText({ legend, setup }: Caption): string {
  return [legend, setup && `Setup: ${setup}`].filter(Boolean).join(' ');
}

/** Returns the line of an answer that lists its graphs, settings, runs and seed. Empty if it has none. */
export function findSetup({ notes }: Answer): string {
  return notes.find(({ id, level }) => id === 'settings' && level === 'context')?.text ?? '';
}

/** Returns the caption of one of an answer's tables. */
export function tableCaption(answer: Answer, table: Table): Caption {
  return {
    title: describeTable(table),
    legend: hasIntervals(table) ? 'All intervals are 95 % confidence intervals.' : '',
    setup: findSetup(answer),
  };
}

/** The title of a ranking only names its graphs, which does not say what the table shows. */
function describeTable(table: Table): string {
  const { title, columns, rows } = table;
  const subject = columns.find(({ type }) => type === 'name');
  return subject && columns.some(({ id }) => id === 'rank' || id === 'speed_up')
    ? `Results of ${formatCount(rows.length, subject.label)} on ${title}`
    : bareTitle(table);
}
