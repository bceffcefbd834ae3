import { xmlText } from '../../../../simulator/pictures/xml.ts';
import { download } from './download.ts';

/** An SVG element of a picture. */
export interface SvgShape {
  readonly tag: 'circle' | 'line' | 'path' | 'rect' | 'text';
  readonly attributes: Readonly<Record<string, string | number>>;
  /** The content of a text element, or the tooltip of another element. */
  readonly text?: string;
}

/** A picture made of SVG shapes, for display in the web UI or export to a file. Sizes are in pixels. */
export interface Picture {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly shapes: readonly SvgShape[];
  /** An SVG element that was drawn elsewhere. A file has it unescaped, after the shapes. */
  readonly markup?: string;
}

/** The colors of a chart's parts, as CSS colors. */
export interface ChartPalette {
  readonly ground: string;
  readonly text: string;
  readonly quiet: string;
  readonly line: string;
}

/** The web UI's palette. It uses CSS variables, so it follows the current theme. */
export const PAGE_PALETTE: ChartPalette = {
  ground: 'var(--ground)',
  text: 'var(--text)',
  quiet: 'var(--quiet)',
  line: 'var(--line)',
};

/** Formats a picture as an SVG file. */
export function svgFile({ width, height, title, shapes, markup }: Picture, ground: string): string {
  const size = `width="${width}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif">`,
    `<title>${xmlText(title)}</title>`,
    `<rect ${size} fill="${xmlText(ground)}"/>`,
    ...shapes.map(element),
    ...(markup === undefined ? [] : [markup]),
    '</svg>\n',
  ].join('\n');
}

function element({ tag, attributes, text }: SvgShape): string {
  const written = Object.entries(attributes).map(
    ([name, value]) => ` ${name}="${xmlText(`${value}`)}"`,
  );
  const opened = `<${tag}${written.join('')}`;
  if (text === undefined) return `${opened}/>`;
  return tag === 'text'
    ? `${opened}>${xmlText(text)}</text>`
    : `${opened}><title>${xmlText(text)}</title></${tag}>`;
}

/** Creates a line between two points. */
export function line(
  [x1, y1]: readonly [number, number],
  [x2, y2]: readonly [number, number],
  stroke: string,
  width = 1,
): SvgShape {
  return {
    tag: 'line',
    attributes: {
      x1: round(x1),
      y1: round(y1),
      x2: round(x2),
      y2: round(y2),
      stroke,
      'stroke-width': width,
    },
  };
}

/** Creates a text element whose baseline passes through the given point. */
export function label(
  text: string,
  [x, y]: readonly [number, number],
  fill: string,
  { anchor = 'start', size = 12 }: { anchor?: 'start' | 'middle' | 'end'; size?: number } = {},
): SvgShape {
  return {
    tag: 'text',
    attributes: { x: round(x), y: round(y), fill, 'text-anchor': anchor, 'font-size': size },
    text,
  };
}

/** Rounds to hundredths of a pixel. */
export function round(pixels: number): number {
  return Math.round(pixels * 100) / 100;
}

/** The scale factor of exported PNG files, relative to the picture's size on screen. */
const PNG_SCALE = 2;

/** Downloads a picture as an SVG file. */
export function downloadSvg(name: string, picture: Picture, ground: string): void {
  download(`${name}.svg`, svgBlob(picture, ground));
}

/** Downloads a picture as a PNG file. */
export async function downloadPng(name: string, picture: Picture, ground: string): Promise<void> {
  const url = URL.createObjectURL(svgBlob(picture, ground));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = picture.width * PNG_SCALE;
    canvas.height = picture.height * PNG_SCALE;
    canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'));
    if (blob !== null) download(`${name}.png`, blob);
  } finally {
    URL.revokeObjectURL(url);
  }
}

function svgBlob(picture: Picture, ground: string): Blob {
  return new Blob([svgFile(picture, ground)], { type: 'image/svg+xml' });
}
