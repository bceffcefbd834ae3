import { inputError } from '../../../base/errors/index.ts';
import { deriveKey, integer, Purpose, seedWords } from '../../../base/random/index.ts';
import { nameProblem } from '../../../graph/formats/index.ts';
import { describe, generate, nameOf, type Request } from '../../../graph/generators/index.ts';
import type { GraphSource, Origin } from '../../../graph/index.ts';
import type { Near } from './nearest-graphs.ts';

/** The names, labels and start values of generated graphs. */
export interface Naming {
  /** The name of all graphs. Default: a name made from the parameters. */
  readonly name?: string;
  readonly series?: string;
  /** Whether the graphs have start values. */
  readonly values?: boolean;
}

/** A generated graph, and the changes that connected it. */
export interface MadeGraph {
  readonly source: GraphSource;
  readonly addedEdges: number;
  readonly removedNodes: number;
}

/** Maximum length of a label and of a pod name on Kubernetes. */
const LONGEST_NAME = 63;

/**
 * Rejects an invalid name of graphs.
 *
 * @param written the flag or field with the name, for messages
 * @throws GossipError `input`
 */
export function refuseName(written: string, name: string | undefined): void {
  const problem = name === undefined ? null : nameProblem(name);
  if (problem !== null) throw inputError(`${written} ${JSON.stringify(name)} ${problem}`);
  if ((name?.length ?? 0) > LONGEST_NAME)
    throw inputError(`${written} has ${name?.length} characters: use at most ${LONGEST_NAME}`);
}

/**
 * Generates graphs one after the other. Graphs with the same name become name, name-1, name-2 and so on, as in the
 * published system.
 *
 * @param near the measure that selected the graphs, which becomes part of their origin
 */
export function* makeGraphs(
  requests: readonly Request[],
  { name: given, series, values = false }: Naming,
  near: Near | null,
): Generator<MadeGraph> {
  const times = new Map<string, number>();
  for (const request of requests) {
    const made = generate(request);
    const base = shortened(given ?? nameOf(request.family, request.parameters), 0);
    const before = times.get(base) ?? 0;
    times.set(base, before + 1);
    const name = before === 0 ? base : `${shortened(base, `-${before}`.length)}-${before}`;
    const source = describe({ ...request, ...originOf(near) }, made, {
      name,
      labels: series === undefined ? {} : { series },
      valueList: values ? drawValues(made.graph.nodeCount, request.seed) : null,
      file: name,
    });
    yield { source, addedEdges: made.addedEdges, removedNodes: made.removedNodes };
  }
}

function originOf(near: Near | null): Pick<Origin, 'near'> {
  if (near === null) return {};
  const { measure, value, by } = near;
  const { file } = by[measure];
  return { near: { measure, value, ...(file && { sha256: file.sha256 }) } };
}

/** Returns the end of a long name, which starts with a letter or digit. `less` is the length to keep free. */
function shortened(name: string, less: number): string {
  return name.slice(-(LONGEST_NAME - less)).replace(/^[^a-z0-9]+/, '');
}

/** Draws start values as the published system does: uniformly from 1 to the number of nodes. */
function drawValues(nodeCount: number, seed: number): string {
  const { k0, k1 } = deriveKey([Purpose.start, ...seedWords(seed)]);
  return Array.from({ length: nodeCount }, (_, node) =>
    (1 + integer(k0, k1, node, nodeCount)).toString(),
  ).join();
}
