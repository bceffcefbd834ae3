/**
 * Writes the final overlay of a run to a graph file. The overlay is the graph formed by the nodes' views. This applies
 * to membership protocols with partial views.
 */
import { extname } from 'node:path';
import { inputError } from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import { formatYaml } from '../../../base/text/yaml.ts';
import { toGraphResource } from '../../../graph/formats/resource/to-graph-resource.ts';
import { degreeOf, type Graph, graphFromEdges, labelOf, numberOf } from '../../../graph/index.ts';
import type { TimedRun } from '../../../simulator/engine/events/measurements.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { executeTimedRun } from '../../../simulator/run/executors/execute-run.ts';
import type { RunOptions } from '../../../simulator/run/run-options.ts';
import { createRunSetup } from '../../../simulator/run/run-setup.ts';
import { toOutput } from '../output/kinds.ts';
import { writeOutputs } from '../output/write-outputs.ts';
import { describeRun, firstRun } from './select-run.ts';

/**
 * The output formats by file extension. All of them support comments, so the first line can identify the file as an
 * overlay.
 */
const FORMATS = new Map(
  Object.entries({
    '.yaml': 'yaml',
    '.yml': 'yaml',
    '.adjlist': 'adjlist',
    '.txt': 'edgelist',
    '.edgelist': 'edgelist',
    '.edges': 'edgelist',
  }),
);

/** Matches a label that can be written unquoted in a whitespace-separated list. */
const PLAIN_LABEL = /^[\p{L}\p{N}_.@/-]+$/u;

/**
 * Finds the first simulation whose protocol has partial views, simulates its first run, and writes the final overlay to
 * `file`. Prints which run was used, and which nodes the file omits. The run is not stored in the results.
 *
 * @throws GossipError `input` if no simulation has partial views, if the extension of `file` is unknown, or if
 * its format cannot represent the node labels. Errors from the run and from `writeOutputs` are also thrown.
 */
export async function writeOverlay(
  file: string,
  plans: readonly SimulationPlan[],
  options: Pick<RunOptions, 'measurer' | 'notice' | 'signal'>,
): Promise<void> {
  const plan = plans.find(({ timedKind }) => timedKind?.views === 'partial');
  if (plan === undefined) {
    throw inputError(
      '--overlay requires a membership protocol with partial views, in which each node chooses a few neighbors: use such a protocol, as in --protocol hyparview, or remove --overlay',
    );
  }
  const { graph } = plan.graphs[0].source;
  const format = inferOverlayFormat(file, graph);
  const { host } = await createRunSetup(plan, { history: 'none' }, 0, 0, options);
  let viewOf: TimedRun['viewOf'] = () => null;
  await executeTimedRun(host, 1, { signal: options.signal, onEnd: (run) => ({ viewOf } = run) });
  const { overlay, oneSided } = buildOverlay(graph, viewOf);
  const run = describeRun(firstRun(plan));
  const content = `# The overlay at the end of ${run}\n${serializeOverlay(overlay, format)}`;
  await writeOutputs([{ ...toOutput('overlay', file), content }]);
  const isolated = listNodes(overlay).filter((node) => degreeOf(overlay, node) === 0).length;
  const omitted = format === 'edgelist' ? isolated : 0;
  const remarks = [
    [oneSided, `Edges for which only one of the two nodes has the other in its view: ${oneSided}`],
    [
      graph.nodeCount - overlay.nodeCount,
      `Omitted for being down: ${formatCount(graph.nodeCount - overlay.nodeCount, 'node')}`,
    ],
    [isolated - omitted, `Without a neighbor: ${formatCount(isolated, 'node')}`],
    [
      omitted,
      `Omitted for having no neighbor: ${formatCount(isolated, 'node')} (.adjlist and .yaml files keep such nodes)`,
    ],
  ].flatMap(([count, remark]) => (count === 0 ? [] : [remark]));
  const size = `${formatCount(overlay.nodeCount - omitted, 'node')} and ${formatCount(overlay.edgeCount, 'edge')}`;
  options.notice(
    [`${file} contains the overlay as it was at the end of ${run}: ${size}`, ...remarks].join('. '),
  );
}

function inferOverlayFormat(file: string, { labels }: Graph): string {
  const format = FORMATS.get(extname(file).toLowerCase());
  if (format === undefined) {
    throw inputError(`--overlay ${file}: it must end in one of ${[...FORMATS.keys()].join(', ')}`);
  }
  const unsupportedLabel =
    format === 'yaml' ? undefined : labels?.find((label) => !PLAIN_LABEL.test(label));
  if (unsupportedLabel === undefined) return format;
  throw inputError(
    `--overlay ${file}: an edge list or adjacency list cannot represent the node name ${quoted(unsupportedLabel)}; use a file that ends in .yaml`,
  );
}

const listNodes = ({ nodeCount }: Graph) => Array.from({ length: nodeCount }, (_, node) => node);

/** Builds the graph of the running nodes. Two nodes are connected if at least one of them has the other in its view. */
function buildOverlay(graph: Graph, viewOf: TimedRun['viewOf']) {
  const views = listNodes(graph).map(viewOf);
  const up = listNodes(graph).filter((node) => views[node] !== null);
  const places = new Map(up.map((node, place) => [node, place]));
  const links = up.flatMap((node) =>
    views[node]!.filter((peer) => places.has(peer)).map((peer) => [node, peer]),
  );
  const ends = (side: number) => Uint32Array.from(links, (link) => places.get(link[side])!);
  const overlay: Graph = {
    ...graphFromEdges(up.length, ends(0), ends(1)),
    numbers: Float64Array.from(up, (node) => numberOf(graph, node)),
    labels: graph.labels && up.map((node) => labelOf(graph, node)),
  };
  return { overlay, oneSided: 2 * overlay.edgeCount - links.length };
}

/**
 * Serializes a graph. The writers of `gossip generate` are not used, because they would replace the labels with
 * numbers.
 */
function serializeOverlay(graph: Graph, format: string): string {
  if (format === 'yaml') {
    const resource = toGraphResource({
      graph,
      name: 'overlay',
      file: '',
      labels: {},
      properties: {},
      warnings: [],
      graphType: 'undefined',
      valueList: null,
      adjacencyText: null,
    });
    return formatYaml(resource);
  }
  const { offsets, neighbors } = graph;
  const lines = listNodes(graph).flatMap((node) => {
    const later = neighbors
      .subarray(offsets[node], offsets[node + 1])
      .filter((peer) => peer > node);
    return format === 'adjlist' ? [[node, ...later]] : Array.from(later, (peer) => [node, peer]);
  });
  // Add a line of column names. Without that line, the first edge could be mistaken for a header when the file is read,
  // for example if its nodes have the labels "from" and "to".
  const columns = format === 'edgelist' ? '# source target\n' : '';
  const texts = lines.map((line) => `${line.map((node) => labelOf(graph, node)).join(' ')}\n`);
  return columns + texts.join('');
}
