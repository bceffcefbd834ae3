import { writeFile } from 'node:fs/promises';
import { parseHTML } from 'linkedom';
import type { Comparison } from '../compare/index.ts';
import { writeWhole } from '../results/index.ts';
import { contentOf, titleOf } from './document/content.ts';
import { documentOf } from './document/document.ts';
import { figuresOf, type Shown } from './figures.ts';

/** Data that a report shows in addition to the comparison. */
export interface Reported extends Shown {
  /** The command line that reproduces the report. */
  readonly command: string;
}

/** Returns a comparison as one self-contained HTML document. */
export async function reportText(comparison: Comparison, reported: Reported): Promise<string> {
  const { document } = parseHTML('<html></html>');
  const figures = figuresOf(comparison, reported);
  const content = contentOf(comparison, figures, reported.command, document);
  return documentOf(titleOf(comparison), content);
}

/**
 * Writes a comparison as one self-contained HTML file, atomically.
 *
 * @throws GossipError if the file cannot be written
 */
export async function writeReport(
  comparison: Comparison,
  reported: Reported,
  file: string,
): Promise<void> {
  const text = await reportText(comparison, reported);
  await writeWhole(file, (path) => writeFile(path, text));
}
