import { buffer } from 'node:stream/consumers';
import Pdf from 'pdfkit';
import svgToPdf from 'svg-to-pdfkit';
import { POINTS } from '../charts/canvas.ts';

/** Converts an SVG picture to a PDF file of the same size, with vector lines, selectable text and an embedded font. */
export async function svgToPdfBuffer(
  svg: string,
  { width, height, title }: { width: number; height: number; title: string },
  font: Buffer,
): Promise<Buffer> {
  const size: [number, number] = [width * POINTS, height * POINTS];
  // Pass an empty font name, so that the default font (Helvetica) is not loaded. Its file is not in the bundle.
  const pdf = new Pdf({ size, margin: 0, font: '', info: { Title: title } });
  const bytes = buffer(pdf);
  // A later command recognizes the file by this first object. The document's information would be far from both ends.
  pdf.ref({ Generator: 'Gossip' }).end(undefined);
  pdf.registerFont('Inter', font).scale(POINTS);
  svgToPdf(pdf, svg, 0, 0, { width, height, assumePt: true, fontCallback: () => 'Inter' });
  pdf.end();
  return bytes;
}
