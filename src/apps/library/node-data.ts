import { inputError, type Message } from '../../base/errors/index.ts';
import { isRecord } from '../../base/schema/record.ts';
import { excerpt } from '../../base/text/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import {
  type CompletedGraph,
  listAttributes,
  withCommunityAttribute,
} from '../../graph/node-data/attributes.ts';
import { convertNodeTable } from '../../graph/node-data/node-records.ts';
import { formatNodeTable } from '../../graph/node-data/node-table.ts';
import { withValueAttribute, withValueTable } from '../../graph/node-data/values.ts';
import { startWithValues } from '../../simulator/requests/parse-request.ts';
import type { SimulateOptions, SweepOptions } from './options.ts';

/**
 * Adds the communities and start values from the options to a graph.
 *
 * @returns `source` is the extended graph, and `notices` are messages about it. `implied` contains the options that
 * follow from the added data, such as `start: 'values'`.
 * @throws GossipError `input` if the communities or values do not match the nodes of the graph
 */
export function withNodeData(
  graph: GraphSource,
  { communities, values, start }: Pick<SweepOptions, 'communities' | 'values' | 'start'>,
) {
  let source = graph;
  const notices: Message[] = [];
  const implied: { communities?: 'planted'; start?: SweepOptions['start'] } = {};

  function add(option: 'communities' | 'values', found: CompletedGraph | null): void {
    if (found === null) {
      const words = option === 'values' ? '' : '"louvain", "planted" or ';
      const name = JSON.stringify(excerpt(String({ communities, values }[option])));
      throw inputError(
        `${option}: ${name}: it must be ${words}the name of a node attribute; ${listAttributes(source, option === 'values')}`,
      );
    }
    source = found.source;
    notices.push(...found.notices);
  }

  if (typeof communities === 'string' && communities !== 'louvain' && communities !== 'planted') {
    add('communities', withCommunityAttribute(source, communities));
    implied.communities = 'planted';
  }
  if (values !== undefined) {
    implied.start = startWithValues(start);
    add(
      'values',
      typeof values === 'string'
        ? withValueAttribute(source, values)
        : withValueTable(source, toValueTable(values)),
    );
  }
  return { source, notices, implied };
}

/**
 * Converts the option `nodeTable` to a CSV string. Throws GossipError `input` if it is an array that contains anything
 * other than objects.
 */
export function nodeTableText(table: SimulateOptions['nodeTable']): string | undefined {
  if (typeof table === 'string') return convertNodeTable(table);
  if (!Array.isArray(table)) return table as string | undefined;
  const names = [...new Set(table.flatMap((row) => Object.keys(row ?? {})))];
  if (names.length === 0 || !table.every(isRecord))
    throw inputError(
      'nodeTable: it must have an object for each row, such as { count: 20, upload: "50Mbit" }',
    );
  return formatNodeTable(
    new Map(names.map((name) => [name, table.map((row) => String(row[name] ?? ''))])),
  );
}

/**
 * Converts a map from nodes to numbers into a two-column table. The position of an entry in the map serves as its line
 * number in the table.
 */
function toValueTable(values: object) {
  const entries: [unknown, unknown][] =
    values instanceof Map ? [...values] : Object.entries(values);
  const columns = ['', 'value'].map((name, at) => [
    name,
    ...entries.map((entry) => String(entry[at])),
  ]);
  return { file: 'values', columns, lines: [...columns[0].keys()], separator: ',' };
}
