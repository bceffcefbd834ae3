export { answerOf } from './answer.ts';
export { type Detail, type TextTable, tablesOf } from './columns.ts';
export { csvOf } from './csv.ts';
export { latexOf } from './latex.ts';
export { markdownOf, markdownTable, markdownText } from './markdown.ts';
export { captionOf, problemsOf } from './notes.ts';
