import { isDeepStrictEqual } from 'node:util';
import { inputError } from '../../../base/errors/index.ts';
import {
  type DeploymentSpec,
  type PlannedSimulation,
  partsOf,
  type SimulationPlan,
  type SimulationSpec,
  simulationResource,
} from '../../../simulation/plan/index.ts';
import { type Simulation, type SimulationStatus, seenSimulation } from '../operator/index.ts';

/** Rejects an existing Simulation that differs from the requested one. Throws GossipError `input`. */
export function refuseOther(
  found: Simulation,
  wanted: Simulation,
  { plan, drawn }: PlannedSimulation,
  namespace: string,
): void {
  const { asked, name, going, status } = seenSimulation(found);
  const place = `the namespace ${namespace} already has a Simulation ${name}`;
  if (going) throw inputError(`${place}, which is being deleted: try again later`);
  const difference =
    (typeof asked === 'string' ? asked : differenceOf(asked, wanted, drawn)) ??
    otherGraph(status.accepted, plan);
  if (difference === null) return;
  throw inputError(
    `${place}, which differs (${difference}) and cannot be changed: use another --name, or delete the existing one (kubectl delete simulation ${name} -n ${namespace})`,
  );
}

/**
 * Names the first graph that differs from the one the operator accepted. Returns null if none does, or if nothing was
 * accepted yet.
 */
function otherGraph(accepted: SimulationStatus['accepted'], { graphs }: SimulationPlan) {
  const hashOf = (graph: string) => graphs.find(({ source }) => source.name === graph)?.sha256;
  for (const { name, sha256 } of accepted ?? [])
    if (sha256 !== undefined && sha256 !== hashOf(name)) return `its graph ${name} differs`;
  return null;
}

/** Fields of a spec that users may change later. */
const MUTABLE = ['suspend', 'ttlSecondsAfterFinished'];

/** The parts of a spec, including defaults. */
type Parts = { readonly spec: SimulationSpec; readonly deployment: DeploymentSpec };

/**
 * Returns the first field in which an existing Simulation differs from the requested one, as "spec.x: existing 1,
 * requested 2", or null if they are equal.
 *
 * @param anySeed whether to ignore the seed, because the user did not give one
 */
export function differenceOf(there: Parts, wanted: Simulation, anySeed: boolean): string | null {
  const here = partsOf(simulationResource.parse(wanted).spec);
  const one: Record<string, unknown> = { ...there.spec, ...there.deployment };
  const other: Record<string, unknown> = { ...here.spec, ...here.deployment };
  const ignored = anySeed ? [...MUTABLE, 'seed'] : MUTABLE;
  const names = new Set([...Object.keys(one), ...Object.keys(other)]);
  for (const name of names) {
    if (ignored.includes(name)) continue;
    const texts = [one[name], other[name]].map((value) =>
      // The id of a node can be a number or a text.
      name === 'source' && value !== undefined ? String(value) : value,
    );
    if (isDeepStrictEqual(texts[0], texts[1])) continue;
    const [shown, given] = texts.map((value) =>
      value === undefined ? 'nothing' : JSON.stringify(value),
    );
    return `spec.${name}: existing ${shown}, requested ${given}`;
  }
  return null;
}
