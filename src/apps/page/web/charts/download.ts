import { type Picture, svgFile } from './svg.ts';

/** Resolution of PNG files, relative to the page. */
const SHARPNESS = 2;

/** Lets the browser download a file. */
export function download(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Some browsers read the URL only after the click.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Downloads a text as a CSV file; `name` is without extension. */
export function downloadCsv(name: string, text: string): void {
  download(`${name}.csv`, new Blob([text], { type: 'text/csv' }));
}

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
    canvas.width = picture.width * SHARPNESS;
    canvas.height = picture.height * SHARPNESS;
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

/** Converts a title to a file name of letters, digits and hyphens. */
export function fileName(text: string): string {
  return (
    text
      .replace(/[^A-Za-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 100) || 'chart'
  );
}
