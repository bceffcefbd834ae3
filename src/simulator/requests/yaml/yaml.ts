import { type Document, isNode, LineCounter } from 'yaml';
import { inputError } from '../../../base/errors/index.ts';
import type { Locate } from '../../../graph/formats/index.ts';
import { wholeText } from '../../../graph/formats/text.ts';
import type { TreeFile } from '../../../graph/formats/trees/tree.ts';
import { convertDocument } from '../../../graph/formats/trees/yaml.ts';
import { parseDocuments } from '../../../graph/formats/trees/yaml-documents.ts';
import { checkNodes } from '../../../graph/formats/trees/yaml-nodes.ts';
import { restoreStringFields } from './string-fields.ts';

/** Maximum size of a file, in bytes. */
const MAX_FILE_BYTES = 2 ** 28;

/** A non-empty document of a YAML file. */
export interface YamlDocument {
  readonly value: unknown;
  /** Returns the document with the order and the spelling that it has in the file. */
  readonly toTree: () => TreeFile;
  /** Returns the line of a field. */
  readonly locate: Locate;
  /** Warnings, one sentence each. */
  readonly warnings: readonly string[];
}

/**
 * Reads the documents of a YAML file.
 *
 * @throws GossipError `input` with the file and the line if the file is invalid or has no document
 */
export async function readYaml(
  file: string,
  chunks: AsyncGenerator<Uint8Array>,
): Promise<YamlDocument[]> {
  const decoded = await wholeText(chunks, file, MAX_FILE_BYTES);
  // The parser does not take a CR alone for a line end.
  const text = decoded.replace(/\r(?!\n)/g, '\n');
  const lines = new LineCounter();
  const documents: YamlDocument[] = [];
  for (const document of parseDocuments(file, text, lines)) {
    const warnings = checkNodes(document, file, lines);
    restoreStringFields(document);
    const value = document.toJS();
    if (value === null) continue;
    const toTree = () => convertDocument(file, text, document, lines);
    documents.push({ value, toTree, locate: (path) => findLine(document, path, lines), warnings });
  }
  if (documents.length > 0) return documents;
  throw inputError('the file is empty: it has no Graph and no Simulation', {
    place: file,
  });
}

function findLine(
  document: Document,
  path: (string | number)[],
  lines: LineCounter,
): number | undefined {
  const node = path.length === 0 ? document.contents : document.getIn(path, true);
  return isNode(node) && node.range ? lines.linePos(node.range[0]).line : undefined;
}
