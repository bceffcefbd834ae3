import type { ClusterStatementASTNode, DotASTNode, LiteralASTNode } from '@ts-graphviz/ast';
import { inputError, type Place } from '../../base/errors/index.ts';
import type { Collector, FileMetadata } from './collector.ts';
import { collectListed, type ListedEdge, type ListedNode } from './listed-graph.ts';
import { wholeText } from './text.ts';

/** The file size is limited because the parser needs more than 100 bytes of memory per byte of input. */
const MAX_BYTES = 4 << 20;
/**
 * Limits the total number of nodes, edges and attributes, because `{a b …} -- {c d …}` and default attributes let a
 * small file use a lot of memory.
 */
const MAX_ITEMS = 1 << 21;
const KEYWORD = /^(node|edge|graph|digraph|subgraph|strict)$/i;

/**
 * Matches the constructs that must be removed before parsing, because the parser rejects them in some positions where
 * DOT allows them. These are comments, the "] [" between two attribute lists, and the name of a subgraph used as an
 * edge endpoint. The pattern also matches quoted strings and HTML labels, so that their contents can be kept unchanged.
 */
const TO_SIMPLIFY =
  /("[^"\\]*(?:\\.?[^"\\]*)*"?|<(?:[^<>]|<[^<>]*>)*>)|\/\*.*?(?:\*\/|$)|(?:\/\/|#)[^\r\n]*|\]\s*\[|(-[->])\s*subgraph\b\s*(?:\w+\s*)?(?=\{)/gis;

type Attributes = ReadonlyMap<string, string>;

/**
 * Reads a graph in the DOT language of Graphviz. Nodes are named by their ids, and ports are ignored.
 *
 * @throws GossipError with file and line
 */
export async function readDot(
  chunks: AsyncGenerator<Uint8Array>,
  into: Collector,
): Promise<FileMetadata> {
  const { file } = into;
  const { children } = await parseDot(file, await wholeText(chunks, file, MAX_BYTES));
  const graph = children.find((child) => child.type === 'Graph');
  if (graph === undefined)
    throw inputError('invalid DOT: it has no "graph { … }"', { place: file });
  const { directed, strict } = graph;
  const nodes = new Map<string, ListedNode & { values: Map<string, string> }>();
  const edges = new Map<string | number, ListedEdge>();
  let remainingItems = MAX_ITEMS;

  function mergeAttributes(
    place: Place,
    ...lists: Iterable<readonly [string, string]>[]
  ): Map<string, string> {
    const values = new Map(lists.flatMap((list) => [...list]));
    remainingItems -= 1 + values.size;
    if (remainingItems >= 0) return values;
    throw inputError(
      `a DOT file can have at most ${MAX_ITEMS} nodes, edges and attributes; convert a larger graph to an edge list`,
      { place },
    );
  }

  function getOrAddNode({ value: id, quoted }: LiteralASTNode, defaults: Attributes, place: Place) {
    if (!quoted && KEYWORD.test(id))
      throw inputError(
        `"${id}" is a keyword of DOT: if it is a node name, put it in quotes. To use a subgraph as an endpoint of an edge, write it as {a b}`,
        { place },
      );
    if (!nodes.has(id)) nodes.set(id, { id, values: mergeAttributes(place, defaults), place });
    return nodes.get(id)!;
  }

  /**
   * Collects the nodes and edges in `statements`. Default attributes apply to later statements, up to the end of their
   * subgraph.
   */
  function walk(
    statements: readonly ClusterStatementASTNode[],
    nodeDefaults: Attributes,
    edgeDefaults: Attributes,
  ): void {
    for (const statement of statements) {
      const place = { file, line: statement.location?.start.line ?? 1 };
      if (statement.type === 'Subgraph') {
        walk(statement.children, nodeDefaults, edgeDefaults);
        continue;
      }
      const explicitAttributes = statement.children.flatMap((child) =>
        child.type === 'Attribute' ? [[child.key.value, child.value.value] as const] : [],
      );
      if (statement.type === 'AttributeList') {
        if (statement.kind === 'Node')
          nodeDefaults = mergeAttributes(place, nodeDefaults, explicitAttributes);
        if (statement.kind === 'Edge')
          edgeDefaults = mergeAttributes(place, edgeDefaults, explicitAttributes);
      } else if (statement.type === 'Node') {
        const { values } = getOrAddNode(statement.id, nodeDefaults, place);
        for (const [name, value] of explicitAttributes) values.set(name, value);
      } else if (statement.type === 'Edge') {
        const ends = statement.targets.map((end) => {
          const group = end.type === 'NodeRef' ? [end] : end.children;
          return new Set(group.map(({ id }) => getOrAddNode(id, nodeDefaults, place).id));
        });
        for (let step = 1; step < ends.length; step++) {
          for (const source of ends[step - 1]) {
            for (const target of ends[step]) {
              // A strict graph has no duplicate edges. Listing an edge again only updates its attributes.
              const pair = directed || source < target ? [source, target] : [target, source];
              const key = strict ? JSON.stringify(pair) : edges.size;
              const values = mergeAttributes(
                place,
                (edges.get(key)?.values as Attributes) ?? edgeDefaults,
                explicitAttributes,
              );
              const isArc = directed && !/^(both|none)$/.test(values.get('dir') ?? '');
              edges.set(key, { source, target, isArc, values, place });
            }
          }
        }
      }
    }
  }
  walk(graph.children, new Map(), new Map());
  for (const { id, values } of nodes.values()) {
    // Graphviz writes \N as the default label. It stands for the node's id.
    if (values.get('label') === '\\N') values.set('label', id);
  }
  return { format: collectListed(into, 'DOT', [...nodes.values()], edges.values()) };
}

/** The cause that the DOT parser attaches to a syntax error. */
interface ParserError {
  readonly location?: { readonly start: { readonly line: number } };
  readonly found?: string | null;
}

async function parseDot(file: string, text: string): Promise<DotASTNode> {
  const { parse } = await import('@ts-graphviz/ast');
  try {
    // Keep line breaks, so that line numbers stay correct.
    const simple = text
      .replace(/\r\n?/g, '\n')
      .replace(
        TO_SIMPLIFY,
        (all, kept, operator = '') => kept ?? `${operator} ${all.replace(/[^\n]+/g, '')}`,
      );
    return parse(simple, { maxInputSize: 0, maxASTNodes: MAX_ITEMS, maxEdgeChainDepth: 2000 });
  } catch (cause) {
    const { message, cause: inner } = cause as Error;
    const { location, found } = (inner ?? {}) as ParserError;
    const reason = message.startsWith('Expected')
      ? found
        ? `${JSON.stringify(found)} is unexpected here`
        : 'the file ends too early and may be incomplete'
      : message.split(/\.\s/)[0].slice(0, 200);
    throw inputError(
      `cannot read this DOT file: ${reason}. If Graphviz can read the file, convert it to simpler DOT by running: dot -Tcanon`,
      { place: location ? { file, line: location.start.line } : file, cause },
    );
  }
}
