import { type Document, isMap, isNode, isScalar, isSeq, LineCounter } from 'yaml';
import { inputError } from '../../../base/errors/index.ts';
import { copyTree, createBranch, createScalar, type Tree, type TreeFile } from './tree.ts';
import { parseDocuments } from './yaml-documents.ts';
import { checkNodes } from './yaml-nodes.ts';

/**
 * Parses a YAML file, within the same limits as a resource.
 *
 * @throws GossipError `input` if the file is invalid, or does not have exactly one document
 */
export function parseYamlTree(file: string, text: string): TreeFile {
  const lines = new LineCounter();
  const documents = [...parseDocuments(file, text, lines)].filter(
    ({ contents }) => isMap(contents) || isSeq(contents),
  );
  if (documents.length !== 1) {
    throw inputError(
      `the file has ${documents.length} YAML documents with data: write the table as one document`,
      { place: file },
    );
  }
  checkNodes(documents[0], file, lines);
  return convertDocument(file, text, documents[0], lines);
}

/** Converts a document of `text`, after `checkNodes` has replaced its aliases. */
export function convertDocument(
  file: string,
  text: string,
  { contents }: Document,
  lines: LineCounter,
): TreeFile {
  const offsetOf = (node: unknown) => (isNode(node) && node.range?.[0]) || 0;

  const anchors = new Map<string, Tree>();

  /** An alias shares the values of its anchor, so that these count as used if it is. */
  function convert(node: unknown, key: string, start: unknown = node): Tree {
    const { line } = lines.linePos(offsetOf(start));
    const anchor = isNode(node) ? node.anchor : undefined;
    if (anchor === undefined) return convertNode(node, key, line);
    if (text[offsetOf(node)] !== '*' || !anchors.has(anchor))
      anchors.set(anchor, convertNode(node, key, line));
    return copyTree(anchors.get(anchor)!, { key, line });
  }

  function convertNode(node: unknown, key: string, line: number): Tree {
    if (isSeq(node)) {
      const children = node.items.map((item, index) => convert(item, `${index}`));
      return createBranch('list', key, line, children);
    }
    if (isMap(node)) {
      const fields = node.items.map((pair) => convert(pair.value, String(pair.key), pair.key));
      return createBranch('object', key, line, mergeFields(fields));
    }
    const hasValue = isScalar(node) && node.value !== null && !Number.isNaN(node.value);
    // Keep the spelling, because 007 and 0x1f may be names.
    return createScalar(key, line, hasValue ? node.source! : '');
  }

  const comments = text.slice(0, offsetOf(contents)).match(/#.*/g)?.join('\n');
  return { file, root: convert(contents, ''), comments };
}

/** Applies "<<: *defaults". YAML 1.2 has dropped it, but lists of servers still use it. */
function mergeFields(fields: readonly Tree[]): Tree[] {
  const byKey = new Map(fields.map((field) => [field.key, field]));
  const merged = byKey.get('<<');
  byKey.delete('<<');
  for (const defaults of merged?.kind === 'list' ? merged.children : [merged]) {
    for (const field of defaults?.children ?? [])
      if (!byKey.has(field.key)) byKey.set(field.key, field);
  }
  return [...byKey.values()];
}
