import type { TextTable } from '../../compare/texts/index.ts';
import { breakable, type Html, html } from './html.ts';

/** Returns a sortable table. */
export function tableOf({ title, head, rows, isNumber }: TextTable): Html {
  const kind = (column: number) => (isNumber[column] ? 'number' : column === 1 ? 'name' : 'text');
  return html`<div class="scroll" role="region" aria-label="Table: ${title}" tabindex="0"><table>
<thead><tr>${head.map((text, column) => html`<th scope="col" class="${kind(column)}"><button type="button">${text}</button></th>`)}</tr></thead>
<tbody>
${rows.map((cells) => html`<tr>${cells.map((text, column) => html`<td class="${kind(column)}">${breakable(text)}</td>`)}</tr>\n`)}</tbody>
</table></div>`;
}
