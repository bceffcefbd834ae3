import { visible } from '../../../base/errors/index.ts';
import { xmlText } from '../../../simulation/pictures/xml.ts';

/** A piece of an HTML document. */
export interface Html {
  readonly html: string;
}

type Part = string | number | Html | null | readonly Part[];

/** Template tag for HTML that escapes all texts; null is empty. */
export function html(pieces: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return { html: String.raw({ raw: pieces }, ...parts.map(written)) };
}

function written(part: Part): string {
  if (part === null) return '';
  if (typeof part === 'string' || typeof part === 'number') return xmlText(visible(`${part}`));
  return 'html' in part ? part.html : part.map(written).join('');
}

/** Returns a text that browsers may break after underscores. */
export function breakable(text: string): Html {
  const parts = text.split(/(?<=_)/);
  return html`${parts.map((part, index) => (index === 0 ? part : html`<wbr>${part}`))}`;
}
