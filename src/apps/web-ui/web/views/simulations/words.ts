import type { Table } from '../../../../../analysis/answer/answer.ts';

/**
 * Returns the label and the value of each main outcome in a table. For several rows, it gives the range of the values:
 * "3.13 to 16.50". If the runs do not establish a value, such as a mean of runs that did not end, it gives the words
 * of that cell instead.
 */
export function resultTexts({ columns, rows }: Table): [label: string, text: string][] {
  return columns.flatMap(({ label, priority }, index) => {
    if (priority > 1) return [];
    const cells = rows.map((row) => row[index]).sort((a, b) => Number(a.value) - Number(b.value));
    const ends = new Set([cells[0], cells.at(-1)!].map(({ lines }) => lines[0]));
    return [[label, cells.find(({ value }) => value === null)?.text ?? [...ends].join(' to ')]];
  });
}

/**
 * Derives a title from the name of an example's simulation file. For the example "karate", the file
 * "karate-default-memory.yaml" gets the title "default memory".
 */
export function exampleTitle(file: string, example: string): string {
  const stem = file.replace(/\.[a-z]+$/i, '');
  const suffix = stem.startsWith(`${example}-`) ? stem.slice(example.length + 1) : stem;
  return suffix.replaceAll(/[-_]+/g, ' ');
}
