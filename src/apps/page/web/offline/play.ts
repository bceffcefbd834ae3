/** The setups of an exported page, as JSON. Simulations share their graphs, so a setup is written without its graph. */
import { type Graph, numberOf } from '../../../../graph/index.ts';
import type { HostConfiguration } from '../../../../model/index.ts';
import { BUILTIN_PROTOCOLS } from '../../../../model/protocols/index.ts';
import type { NodeCode } from '../../../../model/setup.ts';
import { loadSetup, parseSetup, toSetup } from '../../../../model/setup.ts';

/** Returns why a page cannot play the runs of this configuration; null if it can. */
export function playProblem({ behavior }: HostConfiguration): string | null {
  if (behavior === undefined) return null;
  const { protocol } = behavior.origin;
  if (protocol.sha256 !== null) return `the protocol ${protocol.name} is not built in`;
  return behavior.createLearner === null ? null : 'its algorithm learns from exchanges';
}

/** Returns the setup of a configuration that a page can play. */
export function setupText(configuration: HostConfiguration): string {
  const { graph, start, ...setup } = toSetup(configuration);
  // The page's graph lacks the numbers of its nodes.
  const numbers = () =>
    Float64Array.from({ length: graph.nodeCount }, (_, node) => numberOf(graph, node));
  const listed = start.kind === 'numbers' ? { kind: 'values', values: numbers() } : start;
  return JSON.stringify({ ...setup, start: listed }, (_, value) => {
    if (value instanceof Float64Array) return { float64: Array.from(value) };
    return value === Infinity ? { infinite: true } : value;
  });
}

/** Returns the configuration of the text of `setupText`. Throws GossipError `input` if it is invalid. */
export function configurationOf(text: string, graph: Graph): Promise<HostConfiguration> {
  const setup = JSON.parse(text, (_, value) => {
    if (value?.float64 !== undefined) return Float64Array.from(value.float64);
    return value?.infinite ? Infinity : value;
  });
  return loadSetup(parseSetup({ ...setup, graph }), BUILTIN);
}

const BUILTIN: NodeCode = {
  loadProtocol: async ({ name }) => BUILTIN_PROTOCOLS[name as keyof typeof BUILTIN_PROTOCOLS],
  loadStrategy: () => Promise.reject(new Error('an exported page has no strategies')),
};
