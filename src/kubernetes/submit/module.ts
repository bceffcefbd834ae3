/** A WebAssembly module is too large for a ConfigMap, so a Simulation states only its hash. */
import { basename } from 'node:path';
import { inputError } from '../../base/errors/index.ts';
import { isModuleFile } from '../../base/plugins/index.ts';
import type { PlannedSimulation } from '../../simulator/plan/index.ts';
import { MODULE_FOLDER } from '../../simulator/requests/deployment.ts';

/** Checks whether the pods must take a simulation's protocol from their image. */
export function usesModule({ simulation, plan }: PlannedSimulation): boolean {
  return isModuleFile(plan.protocol.file) && simulation.deployment?.protocols === undefined;
}

/**
 * Returns the deployment's fields for a simulation's module, or no fields if it has none.
 *
 * @throws GossipError `input` if the simulation's resource states another hash
 */
export function resolveModuleFields(planned: PlannedSimulation): { moduleSha256?: string } {
  if (!usesModule(planned)) return {};
  const { simulation, plan } = planned;
  const { file, sha256 } = plan.protocol;
  if ((simulation.deployment?.moduleSha256 ?? sha256) === sha256) return { moduleSha256: sha256! };
  throw inputError(
    `${simulation.place}: spec.moduleSha256 differs from the SHA-256 of ${file}, which is ${sha256}: update the field, or remove it`,
  );
}

/** Returns a reminder of what the image must contain, if a simulation uses a module. */
export function describeModule(planned: PlannedSimulation): string[] {
  if (!usesModule(planned)) return [];
  const { file } = planned.plan.protocol;
  return [
    `${file} is not uploaded: the pods' image must contain the same file as ${MODULE_FOLDER}/${basename(file)}`,
  ];
}
