import { RULES, VERSION } from '../../base/runtime/version.ts';
import { blockSizeOf } from './block-size.ts';
import type { HistoryKind } from './history.ts';
import type { Manifest } from './manifest.ts';
import type { SimulationPlan } from './plan.ts';

/** What the runner has measured of a graph, for the manifest. */
export interface MeasuredGraph {
  readonly communities: Uint32Array | null;
  readonly betweennessSample: number | null;
}

/** Returns the manifest of a plan whose graphs have been measured. */
export function manifestOf(
  plan: SimulationPlan,
  measured: readonly MeasuredGraph[],
  history: HistoryKind,
  timestamp: string,
): Manifest {
  const { sha256, file } = plan.algorithm;
  const { protocol } = plan;
  return {
    format: 2,
    rules: RULES,
    versions: VERSION,
    simulation: plan.name,
    id: plan.id,
    timestamp,
    seed: plan.seed,
    schedule: plan.schedule,
    history,
    runsPerBlock: blockSizeOf(plan, history),
    spec: plan.spec,
    executions: plan.executions.map((parameters) => ({ ...parameters })),
    strategy: sha256 === null ? null : { file, sha256 },
    ...(protocol.sha256 !== null && {
      protocol: { file: protocol.file, sha256: protocol.sha256 },
    }),
    graphs: plan.graphs.map(({ source, sha256, decimals, start }, index) => ({
      name: source.name,
      file: source.file,
      sha256,
      nodes: source.graph.nodeCount,
      edges: source.graph.edgeCount,
      origin: source.origin,
      attributes: source.usedAttributes && [...source.usedAttributes],
      measureDecimals: decimals,
      communities: measured[index].communities?.join(' ') ?? null,
      betweennessSample: measured[index].betweennessSample,
      start: start.kind,
    })),
  };
}
