/** Reads start values from a node attribute or a table, and stores them as the graph's `valueList`. */

import { inputError, type Place } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import { isNumeric } from '../formats/numeric-attributes.ts';
import {
  ambiguousPointWarning,
  type Columns,
  mixedDecimalMarksMessage,
  THOUSANDS,
} from '../formats/tables/cells.ts';
import { createNodeNames } from '../node-names.ts';
import type { GraphSource } from '../source.ts';
import { attributeTexts, type CompletedGraph } from './attributes.ts';
import { cellsFor, type Quantity } from './cells.ts';

/** Maximum absolute value of a start value, so that the sum over all nodes stays finite. */
export const MAX_START_VALUE = 1e300;

const mayBe = (name: string) => /^((start|initial)[ _-]?)?values?$/i.test(name);

/** Describes how to find start values in a table. */
export const VALUES: Quantity = {
  noun: 'value',
  plural: 'values',
  mayBe,
  choose(names) {
    const found = names.filter(mayBe);
    return found.length === 1 ? found[0] : found.find((name) => name === 'value');
  },
};

/**
 * Sets a graph's start values from a node attribute. Returns null if the graph has no such attribute.
 *
 * @throws GossipError `input` if a node has no numeric value
 */
export function withValueAttribute(source: GraphSource, attribute: string): CompletedGraph | null {
  const texts = attributeTexts(source, attribute);
  if (texts === null) return null;
  const { file } = source;
  const notice = `${file}: start values are read from the node attribute "${attribute}"`;
  const fix = `set its attribute "${attribute}" to a number`;
  return { source: withValues(source, texts, () => file, fix), notices: [notice] };
}

/** Matches a number with a decimal comma. */
const COMMA = /^[-+]?\d*,\d+(e[-+]?\d+)?$/i;

/**
 * Sets a graph's start values from a table.
 *
 * @throws GossipError `input` with the line if the rows do not match the graph's nodes, or if a node has no numeric
 * value
 */
export function withValueTable(source: GraphSource, table: Columns): CompletedGraph {
  const { file, separator } = table;
  const { lines, notices, ...cells } = cellsFor(table, source, VALUES);
  const texts = cells.texts.map((text) => text.replace('\u2212', '-'));
  const locateNode = (node: number) => ({ file, line: lines[node] });
  const comma = texts.find(
    (text) => COMMA.test(text) && (separator === ';' || !THOUSANDS.test(text)),
  );
  const point = texts.findIndex((text) => text.includes('.'));
  if (comma !== undefined && point >= 0) {
    throw inputError(mixedDecimalMarksMessage(texts[point], comma), { place: locateNode(point) });
  }
  const numbers = texts.map((text) => (comma && COMMA.test(text) ? text.replace(',', '.') : text));
  const fix = 'write numbers such as 1234.5, without units or thousands separators';
  const isDoubtful =
    separator === ';' &&
    point >= 0 &&
    texts.every((text) => !text.includes('.') || THOUSANDS.test(text));
  const doubt = `${file}: ${ambiguousPointWarning(texts[point])}`;
  return {
    source: withValues(source, numbers, locateNode, fix),
    notices: isDoubtful ? [...notices, doubt] : notices,
  };
}

function withValues(
  source: GraphSource,
  texts: readonly string[],
  locateNode: (node: number) => Place | string,
  fix: string,
): GraphSource {
  const values = texts.map((text, node) => {
    if (isNumeric(text) && Math.abs(Number(text)) <= MAX_START_VALUE) return Number(text);
    const problem =
      text === ''
        ? `no value: ${fix}`
        : isNumeric(text)
          ? `the value ${quoted(text)}, which is too large: the maximum magnitude is ${MAX_START_VALUE}`
          : `the value ${quoted(text)}, which is not a number: ${fix}`;
    const named = createNodeNames(source).describe(node);
    throw inputError(`node ${named} of graph ${source.name} has ${problem}`, {
      place: locateNode(node),
    });
  });
  return { ...source, valueList: values.join(), hasAddedValues: true };
}
