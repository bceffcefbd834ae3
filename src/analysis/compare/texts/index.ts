export { answerOf } from './answer.ts';
export { csvOf } from './csv.ts';
export { latexOf, latexTables, markdownOf, markdownTable, markdownText } from './formats.ts';
export { captionOf, problemsOf, shortCaption } from './notes.ts';
export { type Detail, tablesOf } from './tables.ts';
export type { TextTable } from './text-table.ts';
