import { buildCaption, listNoteTexts } from '../../src/analysis/answer/answer.ts';
import { markdownTable, markdownText } from '../../src/analysis/answer/markdown.ts';
import { answerFigures } from '../../src/analysis/report/figures.ts';
import { spellFlag } from '../../src/simulation/requests/to-flags.ts';
import { type Claim, testClaims } from './claims.ts';
import type { Answered } from './figure.ts';

/** What a page is made of. */
export interface RenderedStudy {
  readonly name: string;
  /** The text of its file. */
  readonly yaml: string;
  readonly comparison: Answered;
  readonly claims: readonly Claim[];
}

/** Writes a study as a Markdown page: question, answer, figure, table, published claims, and the command that repeats it. */
export function pageOf({ name, yaml, comparison, claims }: RenderedStudy): string {
  const comment = /^(#.*\n)+/.exec(yaml)?.[0].replace(/^# ?/gm, '').replace(/\s+/g, ' ') ?? name;
  const [question, ...background] = comment.trim().split(/(?<=\?) /);
  const { series } = comparison;
  // Each of many graphs has a table, which the report shows.
  const whole = comparison.answer;
  const tables = whole.tables.slice(0, series.length || undefined);
  const tested = testClaims(claims, comparison);
  const [answer] = answerFigures(comparison, spellFlag);
  const shown = answer?.title ?? `Speed-ups over ${comparison.baseline}`;
  const file = `examples/studies/${name}.yaml`;
  return `${[
    `# ${question}`,
    background.join(' '),
    ...[whole.headline, listNoteTexts(whole, 'finding')].map((sentences) =>
      markdownText(sentences.join(' ')),
    ),
    `![${shown}, with 95 % intervals](${name}.svg)`,
    ...tables.map(markdownTable),
    ...listNoteTexts(whole, 'warning')
      .filter(() => answer)
      .map(markdownText),
    `<details><summary>What the columns mean</summary>\n\n${buildCaption(whole, tables)
      .map((text) => `- ${markdownText(text)}`)
      .join('\n')}\n\n</details>`,
    ...(tested === null
      ? []
      : ['## Does it confirm the published results?', tested.summary, markdownTable(tested.table)]),
    '## Repeat it',
    `[\`${file}\`](../../../${file}) is the study. This command runs it and writes a report with all tables and figures:`,
    `\`\`\`sh\ngossip study ${file} --report ${name}.html\n\`\`\``,
  ]
    .filter((part) => part !== '')
    .join('\n\n')}\n`;
}
