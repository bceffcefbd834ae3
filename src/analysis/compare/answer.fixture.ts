/** For tests: the parts of the answers of a comparison, as plain texts. */
import { spellFlag } from '../../simulator/model/notation/to-flags.ts';
import { buildCaption as captionOfAnswer, headText, listNoteTexts } from '../answer/answer.ts';
import { renderLatex } from '../answer/latex.ts';
import { renderMarkdown } from '../answer/markdown.ts';
import { timedAnswer } from './answers/summary.ts';
import { createComparisonAnswers } from './index.ts';
import { timedRows } from './questions/timed-rows.ts';

const answersOf = (comparison) => createComparisonAnswers(comparison, spellFlag);

/** The headline, followed by the further findings. */
export const conclusionsOf = (comparison) =>
  answersOf(comparison).flatMap((answer) => [
    ...answer.headline,
    ...listNoteTexts(answer, 'finding'),
  ]);

export const headlineOf = (comparison) => answersOf(comparison).flatMap(({ headline }) => headline);

export const warningsOf = (comparison) =>
  answersOf(comparison).flatMap((answer) => listNoteTexts(answer, 'warning'));

/** All that is said besides the explanations, as one text. */
export const saidOf = (comparison) =>
  [...conclusionsOf(comparison), ...warningsOf(comparison)].join(' ');

export const captionOf = (comparison) =>
  answersOf(comparison).flatMap((answer) => captionOfAnswer(answer));

export const tablesOf = (comparison) =>
  answersOf(comparison).flatMap(({ tables }) => tables.map(textTable));

export const latexOf = (comparison) => answersOf(comparison).map(renderLatex).join('\n');

export const markdownOf = (comparison) => answersOf(comparison).map(renderMarkdown).join('\n');

/** The table of `gossip run` for timed samples, and all that it says. */
export function summaryOf(samples) {
  const { headline, tables, notes } = timedAnswer(timedRows(samples), false, spellFlag);
  const text = [
    ...headline,
    ...notes.map((note) => note.text),
    ...captionOfAnswer({ headline, tables, notes }),
  ].join(' ');
  return { ...textTable(tables[0]), headline, text };
}

/** A table with the texts of its heads and cells. */
function textTable({ title, columns, rows }) {
  return {
    title,
    head: columns.map(headText),
    rows: rows.map((cells) => cells.map(({ text }) => text)),
  };
}
