import { excerpt, inputError } from '../../base/errors/index.ts';
import type { BuiltGraph } from '../csr.ts';
import type { GraphSource, NodeAttributes, NumericAttributes } from '../source.ts';
import { alikeWarning } from './label.ts';
import { nameFromFile } from './name.ts';

/** Content of a file that simulations do not use, such as "edge weight", with its number of occurrences. */
export type Unused = Map<string, number>;

const mostNames = 20;

/** Counts unused content. If there are too many kinds, the rest is counted together. */
export function countUnused(unused: Unused, name: string, times = 1): void {
  const short = excerpt(name);
  const key = unused.has(short) || unused.size < mostNames ? short : 'others';
  unused.set(key, (unused.get(key) ?? 0) + times);
}

/**
 * Creates the source for a file in a format other than YAML.
 *
 * @param attributes node attributes that may be communities
 * @param numericAttributes node attributes whose values are numbers
 */
export function fileSource(
  file: string,
  built: BuiltGraph,
  unused: Unused,
  attributes: NodeAttributes = new Map(),
  numericAttributes: NumericAttributes = new Map(),
): GraphSource {
  const numeric = [...numericAttributes.entries()].filter(
    ([name, values]) => typeof values !== 'string' && unused.delete(`node ${name}`),
  );
  if (built.graph.nodeCount === 0) {
    throw inputError('the graph is empty: it has no nodes and no edges', { place: file });
  }
  return {
    name: nameFromFile(file),
    labels: {},
    graph: built.graph,
    graphType: 'undefined',
    valueList: null,
    ...(attributes.size > 0 && { attributes }),
    ...(numericAttributes.size > 0 && { numericAttributes }),
    properties: {},
    adjacencyText: null,
    file,
    warnings: [
      ...alikeWarning(file, built.graph.labels),
      ...unusedWarning(file, unused),
      ...attributesWarning(file, attributes),
      ...numericWarning(
        file,
        numeric.map(([name]) => name),
      ),
      ...droppedWarning(file, built),
    ],
  };
}

/** Warns about removed self-loops and duplicate edges, if there were any. */
export function droppedWarning(where: string, { loops, doubles }: BuiltGraph): string[] {
  if (loops === 0 && doubles === 0) return [];
  return [
    `${where}: ignored ${count(loops, 'self-loop')} and ${count(doubles, 'duplicate edge')}.`,
  ];
}

function unusedWarning(where: string, unused: Unused): string[] {
  if (unused.size === 0) return [];
  const names = [...unused].map(([name, times]) => `${name} (${times})`);
  return [`${where}: ignored weights and attributes: ${names.join(', ')}.`];
}

function attributesWarning(where: string, attributes: NodeAttributes): string[] {
  if (attributes.size === 0) return [];
  const names = [...attributes].map(([name, texts]) => `${name} (${texts.size})`);
  return [
    `${where}: these node attributes are used only with communities: planted (--communities planted): ${names.join(', ')}.`,
  ];
}

function numericWarning(where: string, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  return [
    `${where}: these node attributes are used only if a strategy or clock.rate names them: ${names.join(', ')}.`,
  ];
}

function count(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}
