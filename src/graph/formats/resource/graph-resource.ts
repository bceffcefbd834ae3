import * as z from 'zod';
import { inputError } from '../../../base/errors/index.ts';
import { byName, createMapSchema, UNCOMPILED, withRules } from '../../../base/schema/index.ts';
import { generateSpec, MAX_EDGES } from '../../generators/index.ts';
import { type GraphSource, RESOURCE_FORMAT } from '../../source.ts';
import { fieldError, type Locate, locateField } from '../field-error.ts';
import { withLabels } from '../label.ts';
import { nameProblem } from '../name.ts';
import { type AttributeTexts, withAttributeTexts } from '../numeric-attributes.ts';
import { pickReading, readingSpec } from '../reading-spec.ts';
import { parseAdjacency, withoutComma } from './adjacency-lines.ts';
import { originSpec } from './origin.ts';
import {
  estimateRequestedSize,
  generateRequestedGraph,
  type MemoryBudget,
} from './requested-graph.ts';

const MAX_LINES = 10_000_000;
const MAX_NODES = 1_000_000_000;
const MAX_ENTRIES = 1000;
const MAX_KEY_LENGTH = 1000;
const MAX_LABEL_LENGTH = 1000;
const MAX_TEXT_LENGTH = 10_000;
const MAX_LIST_LENGTH = 1 << 28;
const MAX_OBJECT_KEY_LENGTH = 512;

const text = z.string().max(MAX_TEXT_LENGTH);
/** One segment of an object key. It cannot begin with a dot, which rules out "..". */
const segment = '[A-Za-z0-9_-][A-Za-z0-9._-]*';
const objectKey = `^${segment}(/${segment})*$`;

/** A Graph resource (gossip.io/v1). The metadata may have any other fields that Kubernetes writes. */
export const graphResource = z.strictObject({
  apiVersion: z.literal('gossip.io/v1'),
  kind: z.literal('Graph'),
  metadata: z.looseObject({
    name: z.string(),
    labels: createMapSchema(MAX_TEXT_LENGTH, text, MAX_ENTRIES).nullish(),
  }),
  spec: withRules(
    z.strictObject({
      adjacencyList: z
        .array(z.string().max(MAX_LIST_LENGTH))
        .max(MAX_LINES)
        .optional()
        .describe('one line per node: its id and its neighbors, such as "4 2 6,"'),
      nodeLabels: z
        .array(z.string().max(MAX_LABEL_LENGTH))
        .max(MAX_LINES)
        .optional()
        .describe('labels of the nodes 0, 1, 2 … in the adjacencyList'),
      source: z
        .strictObject({
          object: withRules(z.string().max(MAX_OBJECT_KEY_LENGTH), [
            {
              message:
                'the key must consist of letters, digits, "-", "_", "." and "/", and no path segment may begin with "."',
              holds: (key) => new RegExp(objectKey).test(key),
              cel: `self.matches(${JSON.stringify(objectKey)})`,
            },
          ]).describe(
            'object key of the graph file in the results storage, such as graphs/big.txt.gz',
          ),
          nodes: z.int().min(1).max(MAX_NODES).describe('number of nodes'),
          ...readingSpec.shape,
        })
        .optional()
        .describe(
          'location of a graph file, for a graph that exceeds the size limit of a resource (about 1.4 MiB)',
        ),
      generate: generateSpec
        .optional()
        .describe(
          'generates a random graph from a graph family (run "gossip generate" to list the families)',
        ),
      graphType: text.optional().describe('how the graph was made'),
      valueList: z
        .string()
        .max(MAX_LIST_LENGTH)
        .optional()
        .describe('start values in ascending order of node id, such as 51,14,98'),
      communities: z
        .string()
        .max(MAX_LIST_LENGTH)
        .optional()
        .describe('the community of each node, in ascending order of node id, such as 0,0,1'),
      nodeAttributes: createMapSchema(MAX_KEY_LENGTH, z.string().max(MAX_LIST_LENGTH), MAX_ENTRIES)
        .optional()
        .describe(
          'numeric node attributes that strategies and clock.rate can refer to: each is a list in ascending order of node id, such as 0.5,1,0.25',
        ),
      edgeAttributes: createMapSchema(MAX_KEY_LENGTH, z.string().max(MAX_LIST_LENGTH), MAX_ENTRIES)
        .optional()
        .describe(
          'numeric edge attributes, such as "weight", that strategies can refer to: each is a list with one number per edge, with the edges sorted by their smaller node id and then by their larger node id',
        ),
      origin: originSpec
        .optional()
        .describe('the settings that "gossip generate" used to create the graph'),
      graphProperties: createMapSchema(
        MAX_KEY_LENGTH,
        z.union([text, z.number(), z.boolean()]),
        MAX_ENTRIES,
      )
        .optional()
        .describe('additional properties to include in results'),
    }),
    [
      {
        message:
          'a graph must have exactly one of the fields "adjacencyList", "source" and "generate"',
        holds: ({ adjacencyList, source, generate }) =>
          [adjacencyList, source, generate].filter((field) => field !== undefined).length === 1,
        cel: '[has(self.adjacencyList), has(self.source), has(self.generate)].filter(one, one).size() == 1',
      },
      ...(['graphType', 'graphProperties', 'origin'] as const).map((field) => ({
        field,
        message: 'remove this field: it is set automatically for a generated graph',
        holds: (spec: { readonly [Name in typeof field | 'generate']?: unknown }) =>
          spec[field] === undefined || spec.generate === undefined,
        cel: field === 'graphProperties' ? null : `!has(self.${field}) || !has(self.generate)`,
      })),
      {
        field: 'nodeLabels',
        message:
          'remove this field or add an adjacencyList; if spec.source is set, the labels are read from the graph file',
        holds: ({ adjacencyList, nodeLabels }) =>
          nodeLabels === undefined || adjacencyList !== undefined,
        cel: '!has(self.nodeLabels) || has(self.adjacencyList)',
      },
    ],
  ),
});

/** A Graph resource without an adjacency list: its graph is either generated or kept in object storage. */
export interface UnlistedGraph
  extends AttributeTexts,
    Omit<
      GraphSource,
      'graph' | 'attributes' | 'numericAttributes' | 'usedAttributes' | 'adjacencyText' | 'warnings'
    > {
  readonly nodes: number;
  /** Approximate number of edges, if the graph is generated. */
  readonly edges?: number;
  /** The key of the graph's file in object storage; null if the graph is generated. */
  readonly object: string | null;
}

/**
 * Converts a Graph resource to a `GraphSource`, generating the graph if the resource has `spec.generate`. Does not
 * check that `valueList` has one value per node.
 *
 * @param value the parsed YAML document
 * @throws GossipError with the file, line and field if the resource is invalid, or if its graph is in object storage
 */
export function parseGraphResource(
  value: unknown,
  file: string,
  locate: Locate,
  budget: MemoryBudget = { bytes: Infinity },
): GraphSource {
  const { described, spec } = parse(value, file, locate);
  const { adjacencyList, generate: generateFields } = spec;
  if (generateFields !== undefined) {
    return withAttributeTexts(
      generateRequestedGraph(generateFields, described, locate, budget),
      spec,
    );
  }
  if (adjacencyList === undefined) {
    throw inputError(
      'this resource refers to an object in the results storage, which gossip can read only when it runs on a cluster; use a local copy of the graph file instead',
      { place: locateField(file, ['spec', 'source'], locate) },
    );
  }
  const { graph: numbered, details } = parseAdjacency(adjacencyList, described.name, file, locate);
  const place = locateField(file, ['spec', 'nodeLabels'], locate);
  const graph = withLabels(numbered, spec.nodeLabels, place);
  const adjacencyText = adjacencyList.map(withoutComma).join(',');
  const read = { format: RESOURCE_FORMAT, details };
  const warnings =
    spec.edgeAttributes === undefined || isAscending(adjacencyList)
      ? []
      : [
          `${file}: the values in edgeAttributes are assigned to the edges in sorted order (by smaller node id, then by larger node id), but this adjacencyList is in a different order`,
        ];
  return withAttributeTexts({ ...described, graph, adjacencyText, read, warnings }, spec);
}

/**
 * Returns the size and metadata of a resource's graph without loading or generating the graph. Returns null if the
 * resource has an adjacency list.
 *
 * @throws GossipError in the same cases as `parseGraphResource`
 */
export function unlistedGraph(value: unknown, file: string, locate: Locate): UnlistedGraph | null {
  const { described, spec } = parse(value, file, locate);
  const { nodeAttributes, edgeAttributes } = spec;
  if (spec.source !== undefined) {
    const { object, nodes } = spec.source;
    const reading = pickReading(spec.source);
    return {
      ...described,
      object,
      nodes,
      ...(Object.keys(reading).length > 0 && { reading }),
      ...(nodeAttributes && { nodeAttributes }),
      ...(edgeAttributes && { edgeAttributes }),
    };
  }
  if (spec.generate === undefined) return null;
  const { nodes, edges } = estimateRequestedSize(spec.generate, file, locate);
  return { ...described, nodes, edges: Math.round(Math.min(edges, MAX_EDGES)), object: null };
}

/**
 * Combines a Graph resource with the graph that was read from its storage object.
 *
 * @throws GossipError if the graph's node count differs from `spec.source.nodes`
 */
export function graphFromObject(resource: UnlistedGraph, read: GraphSource): GraphSource {
  const { object, nodes, nodeAttributes, edgeAttributes, ...described } = resource;
  const { graph, attributes, numericAttributes, listedEdges, adjacencyText, warnings } = read;
  if (graph.nodeCount === nodes) {
    const beside = {
      ...(read.read && { read: read.read }),
      ...(attributes && { attributes }),
      ...(numericAttributes && { numericAttributes }),
      ...(listedEdges && { listedEdges }),
    };
    const source = { ...described, graph, ...beside, adjacencyText, warnings };
    return withAttributeTexts(source, resource);
  }
  throw inputError(
    `spec.source.nodes is ${nodes}, but ${object} has a graph of ${graph.nodeCount} nodes`,
    { place: described.file },
  );
}

/**
 * Returns whether an adjacency list has each edge exactly once, on the line of the endpoint with the smaller id, with
 * lines and neighbors in ascending order.
 */
function isAscending(adjacencyList: readonly string[]): boolean {
  const lines = adjacencyList
    .flatMap((line) => line.split(','))
    .map((line) => line.trim().split(/\s+/).map(Number))
    .filter((nodes) => nodes.length > 1);
  const ascends = (nodes: number[]) => nodes.every((node, i) => i === 0 || nodes[i - 1] < node);
  return lines.every(ascends) && ascends(lines.map(([node]) => node));
}

function parse(value: unknown, file: string, locate: Locate) {
  const parsed = graphResource.safeParse(value, UNCOMPILED);
  if (!parsed.success) throw fieldError(graphResource, parsed.error, value, file, locate);
  const { metadata, spec } = parsed.data;
  const problem = nameProblem(metadata.name);
  if (problem !== null) {
    const place = locateField(file, ['metadata', 'name'], locate);
    throw inputError(`${JSON.stringify(metadata.name)} ${problem}`, { place });
  }
  const described = {
    name: metadata.name,
    labels: byName(metadata.labels ?? {}),
    graphType: spec.graphType ?? 'undefined',
    valueList: spec.valueList ?? null,
    ...(spec.communities !== undefined && { communities: spec.communities }),
    ...(spec.origin !== undefined && { origin: spec.origin }),
    properties: byName(spec.graphProperties ?? {}),
    file,
  };
  return { described, spec };
}
