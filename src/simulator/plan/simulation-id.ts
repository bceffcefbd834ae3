import { bytesToHex } from '@noble/hashes/utils.js';
import { fingerprint } from '../../base/plugins/hashes.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { byName } from '../../base/schema/index.ts';
import type { Parameters } from '../../strategies/index.ts';
import { namesWhere, type SimulationSpec } from '../model/settings.ts';
import type { Connection } from '../networks/connection.ts';
import type { SimulationCode } from './model/executions.ts';

/** The revisions that a simulation's runs follow. See `SimulationPlan`. */
interface Revisions {
  readonly rules: number;
  readonly runGraphs?: number;
  readonly underflows?: boolean;
}

/** Returns a hash of everything that a simulation's results depend on, 8 hex digits. */
export function simulationId(
  spec: SimulationSpec,
  combinations: readonly Parameters[],
  { algorithm, protocol, rules, runGraphs, underflows }: SimulationCode & Revisions,
  graphs: readonly { readonly sha256: string; readonly connection?: Connection | null }[],
): string {
  const connections = graphs.map(({ connection }) => connection && byName({ ...connection }));
  const isRescaled = algorithm.memory === 'complex' && !underflows;
  const content = {
    ...pickIdFields(spec),
    ...(rules > 1 && { rules }),
    ...(runGraphs && { runGraphs }),
    // Keeps a command from finding stored runs whose weights underflowed. In a cold start that is rare, so ids stay.
    ...(isRescaled && mayUnderflowBeforeNews(spec, combinations) && { rescalesWeights: true }),
    executions: combinations,
    strategy: fingerprint(algorithm),
    // Omitted for built-in protocols, so that simulations which use them keep the ids that they had before custom
    // protocols existed.
    ...(protocol.sha256 !== null && { protocolSha256: fingerprint(protocol) }),
    graphs: graphs.map(({ sha256 }) => sha256),
    // Result rows record how many nodes were left out of a disconnected graph. Two different input graphs must
    // therefore get different ids, even if the simulated component is the same.
    ...(connections.some(Boolean) && { connections }),
  };
  const hash = createSha256();
  hash.update(JSON.stringify(byName(content)));
  return bytesToHex(hash.digest()).slice(0, 8);
}

/** Whether complex memory, which lowers a weight up to twice a round, can make it subnormal in the earlier rounds. */
function mayUnderflowBeforeNews(
  { runningFor = 0 }: SimulationSpec,
  combinations: readonly Parameters[],
): boolean {
  const factors = combinations.map(({ priorPartnerFactor }) => Number(priorPartnerFactor));
  return factors.some((factor) => factor > 0 && 2 * runningFor * Math.log2(factor) < -1022);
}

/** Fields that are excluded from the id, because the graphs and executions already reflect them. */
const REDUNDANT = ['graphSelector', ...namesWhere(({ isInId }) => isInId === false)];

/**
 * Returns the fields of a spec that go into the simulation id: those that results depend on, unless the graphs and
 * executions already reflect them.
 */
export function pickIdFields(spec: SimulationSpec): Partial<SimulationSpec> {
  return Object.fromEntries(Object.entries(spec).filter(([field]) => !REDUNDANT.includes(field)));
}
