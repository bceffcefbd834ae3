/** Node tables in JSON or YAML. They become CSV before planning, which keeps the conversion out of the planner's bundles. */
import { JSON_START, parseJsonTree } from '../formats/trees/json.ts';
import { convertToColumns, type TreeShape } from '../formats/trees/to-columns.ts';
import { createNodeTable, formatNodeTable, isNodeTableColumn } from './node-table.ts';

/** Describes how to find a node table in JSON or YAML. */
export const NODE_RECORDS: TreeShape = {
  rows: 'nodes',
  wrapper: /^(nodes|servers|hosts|peers|validators)$/i,
  isHeader: ([{ cells }]) => cells.some(isNodeTableColumn),
};

/**
 * Converts a value of `nodeTable` that is JSON to CSV, and returns any other value unchanged.
 *
 * @throws GossipError `input` if the JSON is not a node table
 */
export function convertNodeTable(text: string): string {
  if (!JSON_START.test(text)) return text;
  const cells = convertToColumns(parseJsonTree('nodeTable', text), NODE_RECORDS);
  return formatNodeTable(createNodeTable(cells).columns);
}
