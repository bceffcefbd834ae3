import { visible } from '../../../base/text/index.ts';
import { xmlText } from '../../../simulator/pictures/xml.ts';
import { type Cell, type Column, headText, type Table } from '../../answer/answer.ts';
import { arrangeTable, MAX_UNWRAPPED_LENGTH } from '../../answer/arrange.ts';
import { captionText } from '../../answer/caption.ts';
import { svgText } from '../charts/canvas.ts';
import type { Figure } from '../charts/figure.ts';
import { VARIABLES } from '../charts/palette.ts';

/** A piece of an HTML document. */
export interface Html {
  readonly html: string;
}

type Part = string | number | Html | null | readonly Part[];

/** A template tag for HTML that escapes all interpolated strings. Null renders as nothing. */
export function html(pieces: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return { html: String.raw({ raw: pieces }, ...parts.map(renderPart)) };
}

function renderPart(part: Part): string {
  if (part === null) return '';
  if (typeof part === 'string' || typeof part === 'number') return xmlText(visible(`${part}`));
  return 'html' in part ? part.html : part.map(renderPart).join('');
}

/** Returns a string as HTML that browsers may wrap after underscores. */
export function breakable(text: string): Html {
  const parts = text.split(/(?<=_)/);
  return html`${parts.map((part, index) => (index === 0 ? part : html`<wbr>${part}`))}`;
}

/** In characters. Cells wrap, so more fit than in a terminal. */
const MAX_TABLE_WIDTH = 160;

/** Returns a sortable table. */
export function renderHtmlTable(table: Table): Html {
  const { title, columns, rows, transposed } = arrangeTable(table, MAX_TABLE_WIDTH);
  // Treat a column as numeric if any of its cells is a number, such as a column of ranks, or one that mixes numbers
  // with "unlimited". The type becomes the CSS class, which also determines how the column is sorted.
  const kinds = columns.map(({ type }, index): Column['type'] =>
    rows.some((cells) => typeof cells[index].value === 'number') ? 'number' : type,
  );
  // Different outcomes have no order to sort them in.
  const renderHead = (column: Column, index: number) =>
    html`<th scope="col" class="${kinds[index]}"${tooltip(column)}>${transposed ? breakable(headText(column)) : html`<button type="button">${headText(column)}</button>`}</th>`;
  return html`<div class="scroll" role="region" aria-label="Table: ${title}" tabindex="0"><table>
<thead><tr>${columns.map(renderHead)}</tr></thead>
<tbody>
${rows.map((cells, row) => html`<tr${tooltip(transposed?.[row])}>${cells.map((cell, index) => renderCell(cell, kinds[index]))}</tr>\n`)}</tbody>
</table></div>`;
}

/** A cell may wrap before its interval, and before each remark, and a long text between any words. */
function renderCell({ text, value }: Cell, kind: Column['type']): Html {
  const [first, ...details] = text.split(/ (?=[(±])|(?<=[,:]) /);
  const content = html`${breakable(first)}${details.map((detail) => html` <wbr>${breakable(detail)}`)}`;
  if (typeof value === 'number')
    return html`<td class="${kind}" data-value="${value}">${content}</td>`;
  const isPhrase = first.length > MAX_UNWRAPPED_LENGTH;
  return html`<td class="${kind}${isPhrase ? ' phrase' : ''}">${content}</td>`;
}

function tooltip(column?: Column): Html | null {
  return column?.definition === undefined ? null : html` title="${column.definition}"`;
}

/**
 * Renders a figure with its title, caption, download buttons and folded notes. The figure is drawn twice: for wide and
 * for narrow screens.
 *
 * @param stated the sentences that the report has elsewhere, which the notes then leave out
 */
export function drawnFigure(figure: Figure, document: Document, stated: readonly string[]): Html {
  const { name, title, draw } = figure;
  const notes = figure.notes.filter((note) => !stated.includes(note));
  const drawn = [false, true].map((isNarrow): Html => {
    const svg = draw({ document, palette: VARIABLES, isNarrow });
    svg.setAttribute('role', 'img');
    svg.setAttribute('aria-labelledby', `${name}-title`);
    return { html: svgText(svg) };
  });
  return html`<figure id="${name}">
<h3 id="${name}-title">${breakable(title)}</h3>
<div class="wide">${drawn[0]}</div>
<div class="narrow">${drawn[1]}</div>
<figcaption><p>${captionText(figure)}</p><div class="downloads">${['svg', 'png'].map(
    (format) =>
      html`<button type="button" value="${format}" aria-label="Download as ${format.toUpperCase()}: ${title}">${format.toUpperCase()}</button>`,
  )}</div></figcaption>
</figure>
${notes.length === 0 ? null : html`<details class="printed notes"><summary>Notes on the figure</summary><p>${notes.join(' ')}</p></details>`}
`;
}
