/**
 * Serializes run setups to JSON for an exported page. A setup is written without its graph. Graphs are stored
 * separately, because several simulations can use the same graph.
 */
import { type Graph, numberOf } from '../../../../graph/index.ts';
import type { HostConfiguration } from '../../../../simulator/model/index.ts';
import { loadSetup, parseSetup, toSetup } from '../../../../simulator/model/setup.ts';
import { BUILTIN_CODE } from '../../replay/builtin-code.ts';

/** Returns why an exported page cannot replay the runs of this configuration, or null if it can. */
export function findReplayProblem({ behavior, time }: HostConfiguration): string | null {
  if (time?.isLive) return 'its runs are live';
  const protocol =
    time?.workload.kind === 'broadcast' ? time.workload.protocol : behavior?.origin.protocol;
  if (protocol?.sha256) return `the protocol ${protocol.name} is not built in`;
  // Other strategies need no code in a replay, because the setup has their weights.
  const learner = behavior?.origin.learning?.strategy;
  return learner?.sha256
    ? `the strategy ${learner.name} learns from exchanges and is not built in`
    : null;
}

/** Serializes the setup of a configuration that an exported page can replay. */
export function serializeSetup(configuration: HostConfiguration): string {
  const { graph, start, ...setup } = toSetup(configuration);
  // The start kind `numbers` uses each node's numeric id as its start value. The exported graph does not include these
  // ids, so write the start values out as an explicit list.
  const numbers = () =>
    Float64Array.from({ length: graph.nodeCount }, (_, node) => numberOf(graph, node));
  const listed = start.kind === 'numbers' ? { kind: 'values', values: numbers() } : start;
  return JSON.stringify({ ...setup, start: listed }, (_, value) => {
    if (value instanceof Float64Array) return { float64: Array.from(value) };
    if (value instanceof Uint32Array) return { uint32: Array.from(value) };
    return value === Infinity ? { infinite: true } : value;
  });
}

/** Restores a configuration from the output of `serializeSetup`. Throws GossipError `input` if the text is invalid. */
export function deserializeSetup(text: string, graph: Graph): Promise<HostConfiguration> {
  const setup = JSON.parse(text, (_, value) => {
    if (value?.float64 !== undefined) return Float64Array.from(value.float64);
    if (value?.uint32 !== undefined) return Uint32Array.from(value.uint32);
    return value?.infinite ? Infinity : value;
  });
  return loadSetup(parseSetup({ ...setup, graph }), BUILTIN_CODE);
}
