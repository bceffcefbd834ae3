import { type Figure, svgText } from '../charts/canvas.ts';
import { VARIABLES } from '../charts/palette.ts';
import { breakable, type Html, html } from './html.ts';

/** Returns a figure with a wide and a narrow drawing, its title, its caption and its downloads. */
export function drawnFigure({ name, title, caption, draw }: Figure, document: Document): Html {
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
<figcaption><p>${caption}</p><div class="downloads">${['svg', 'png'].map(
    (format) =>
      html`<button type="button" value="${format}" aria-label="Download as ${format.toUpperCase()}: ${title}">${format.toUpperCase()}</button>`,
  )}</div></figcaption>
</figure>
`;
}
