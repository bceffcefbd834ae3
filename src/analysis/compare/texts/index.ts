export { answerOf } from './answer.ts';
export { csvOf, latexOf, markdownOf, markdownTable, markdownText } from './formats.ts';
export { captionOf, problemsOf } from './notes.ts';
export { type Detail, type TextTable, tablesOf } from './tables.ts';
