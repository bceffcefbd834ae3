import { type Document, isCollection, isPair, isScalar, isSeq, type Scalar } from 'yaml';
import { parseParameterValue } from '../../../strategies/parameters.ts';

/** The string fields of Graphs and Simulations. */
const STRING_FIELDS = [
  ['metadata', 'name'],
  ['spec', 'algorithm'],
  ['spec', 'graphType'],
  ['spec', 'valueList'],
  ['spec', 'communities'],
  // In a Graph, this field is a map and is left unchanged.
  ['spec', 'source'],
];

/** Fields that are lists or maps of strings. */
const COLLECTIONS = [
  ['metadata', 'labels'],
  ['spec', 'adjacencyList'],
  ['spec', 'edgeAttributes'],
  ['spec', 'graphSelector', 'matchLabels'],
  ['spec', 'nodeAttributes'],
  ['spec', 'nodeLabels'],
  ['spec', 'simulationProperties'],
];

/**
 * Restores a resource's string fields to their source text. YAML would convert `007` to 7 and `1e3` to 1000. Undoing
 * that conversion lets users write graph names, labels and node names without quotes.
 *
 * A parameter value in an unusual number format also stays a string, because only the strategy knows the parameter's
 * type.
 */
export function restoreStringFields(document: Document): void {
  for (const path of STRING_FIELDS) {
    const node = document.getIn(path, true);
    if (isScalar(node)) restoreSourceText(node);
  }
  for (const path of COLLECTIONS) eachScalar(document.getIn(path, true), restoreSourceText);
  const sources = document.getIn(['spec', 'source'], true);
  if (isSeq(sources)) eachScalar(sources, restoreSourceText);
  eachScalar(document.getIn(['spec', 'parameters'], true), (node) => {
    // YAML also spells a boolean as True or TRUE.
    if (typeof node.value !== 'boolean') restoreSourceText(node);
    if (node.type === 'PLAIN') node.value = parseParameterValue(String(node.value));
  });
}

function restoreSourceText(node: Scalar): void {
  // An empty field has no source text.
  if (node.source) node.value = node.source;
}

/** Calls `action` for each scalar of a list or map, including nested ones. */
function eachScalar(node: unknown, action: (node: Scalar) => void): void {
  if (!isCollection(node)) return;
  for (const item of node.items) {
    const value = isPair(item) ? item.value : item;
    if (isScalar(value)) action(value);
    else eachScalar(value, action);
  }
}
