import type { GraphSource } from '../../../../graph/index.ts';
import { fileProblems } from './files.ts';
import type { Limits, ReadRequest } from './jobs.ts';
import { refuseBeyond } from './limits.ts';
import type { Preparing } from './preparing.ts';
import { refusal } from './refusal.ts';

/** Implements Jobs.read: prepares a simulation on the graph, and returns the graph. */
export async function readGraph(
  { files, examples, graph }: ReadRequest,
  preparing: Preparing,
  limits: Limits,
): Promise<GraphSource> {
  const wrong = fileProblems(files);
  if (wrong.length > 0) throw refusal(wrong);
  const prepared = await preparing.prepare({
    files: [...files.map(({ name, content }) => ({ name, content })), simulationOn(graph)],
    examples,
    graphs: [],
    strategies: [],
    protocols: [],
    jobs: 1,
  });
  if ('problems' in prepared) throw refusal(prepared.problems);
  refuseBeyond({ ...limits, runs: 0 }, prepared.simulations, 0);
  return prepared.simulations.at(-1)!.graphs[0].source;
}

function simulationOn(graph: string) {
  const resource = {
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name: 'preview' },
    spec: { graphSelector: { matchLabels: { name: graph } }, algorithm: 'default', repetitions: 1 },
  };
  return {
    name: 'preview of a graph.json',
    content: new TextEncoder().encode(JSON.stringify(resource)),
  };
}
