import type { Graph } from '../../../../graph/index.ts';
import { graphFromEdges } from '../../../../graph/index.ts';
import type {
  BehaviorOrigin,
  BehaviorSettings,
  HostConfiguration,
  Start,
} from '../../../../model/index.ts';
import { BUILTIN_PROTOCOLS } from '../../../../model/protocols/index.ts';
import type { ExportedPlay, ExportedStart } from './exported.ts';

/** Returns the host configuration of exported runs, equal to that of the original runs. */
export function hostOf(
  play: ExportedPlay,
  edges: { readonly nodes: number; readonly sources: number[]; readonly targets: number[] },
  words: readonly number[],
): HostConfiguration {
  const { seed, memory, priorPartnerFactor, aggregate, schedule, redraw, tolerance } = play;
  return {
    ...{ seed, memory, priorPartnerFactor, aggregate, schedule, redraw, tolerance },
    graph: graphFromEdges(
      edges.nodes,
      Uint32Array.from(edges.sources),
      Uint32Array.from(edges.targets),
    ),
    graphWords: words,
    weights: play.weights === null ? null : Float64Array.from(play.weights),
    start:
      play.start.kind === 'values'
        ? { kind: 'values', values: Float64Array.from(play.start.values) }
        : play.start,
    ...(play.rates && { rates: Float64Array.from(play.rates) }),
    ...(play.behavior && { behavior: behaviorOf(play.behavior) }),
    ...(play.until && { until: play.until }),
    ...(play.faults && {
      faults: JSON.parse(play.faults, (_, value) => (value === ENDLESS ? Infinity : value)),
    }),
  };
}

/** Infinity, which JSON cannot represent. */
const ENDLESS = 'Infinity';

/** Loads a behavior with a built-in protocol. */
function behaviorOf(origin: BehaviorOrigin): BehaviorSettings {
  const { fanOut, interest } = origin;
  const name = origin.protocol.name as keyof typeof BUILTIN_PROTOCOLS;
  return { origin, protocol: BUILTIN_PROTOCOLS[name], fanOut, interest, createLearner: null };
}

/** Returns why a page cannot play the runs of this configuration; null if it can. */
export function playProblem({ behavior }: HostConfiguration): string | null {
  if (behavior === undefined) return null;
  const { protocol } = behavior.origin;
  if (protocol.sha256 !== null) return `the protocol ${protocol.name} is not built in`;
  return behavior.createLearner === null ? null : 'its algorithm learns from exchanges';
}

/** Returns the exported form of a host configuration, without its graph. The inverse of hostOf. */
export function playOf(
  host: HostConfiguration,
  rest: Pick<ExportedPlay, 'graph' | 'execution' | 'on' | 'maxRounds'>,
): ExportedPlay {
  const { seed, memory, priorPartnerFactor, aggregate, schedule, redraw, tolerance } = host;
  return {
    ...rest,
    ...{ seed, memory, priorPartnerFactor, aggregate, schedule, redraw, tolerance },
    weights: host.weights === null ? null : Array.from(host.weights),
    start: startOf(host.start, host.graph),
    ...(host.rates && { rates: Array.from(host.rates) }),
    ...(host.behavior && { behavior: host.behavior.origin }),
    ...(host.until && { until: host.until }),
    ...(host.faults && {
      faults: JSON.stringify(host.faults, (_, value) => (value === Infinity ? ENDLESS : value)),
    }),
  };
}

function startOf(start: Start, { numbers, nodeCount }: Graph): ExportedStart {
  if (start.kind === 'values') return { kind: 'values', values: Array.from(start.values) };
  if (start.kind !== 'numbers') return start;
  const values = Array.from({ length: nodeCount }, (_, node) => numbers?.[node] ?? node);
  return { kind: 'values', values };
}
