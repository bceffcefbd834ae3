import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { inputError, shellWord } from '../../base/errors/index.ts';
import { sourceHash } from '../../graph/content-hash.ts';
import { type GraphSource, orderNodes } from '../../graph/index.ts';
import type { Strategies } from '../../model/strategies/index.ts';
import { codeKey, simulationFolder } from '../storage/index.ts';
import type { Manifest } from './manifest.ts';
import { missingCodeOf } from './model/custom-code.ts';
import { planOn, type SimulationPlan } from './plan.ts';
import { simulationId } from './simulation-id.ts';

/**
 * Returns the plan of a manifest.
 *
 * @param place the name of the manifest in messages
 * @param graphs all graphs of the manifest, or some of them, in its order
 * @throws GossipError `input` if a graph or the custom code has changed, or the id does not match the manifest
 */
export async function planOfManifest(
  manifest: Manifest,
  place: string,
  graphs: readonly GraphSource[],
  strategies: Strategies,
): Promise<SimulationPlan> {
  for (const source of graphs) {
    const { sha256 } = manifest.graphs.find(({ name }) => name === source.name) ?? {};
    if (sourceHash(orderNodes(source, manifest.spec.orderNodes)) !== sha256) {
      throw inputError(`the graph ${source.name} is not the one in ${place}: its SHA-256 differs`, {
        place: source.file,
      });
    }
  }
  const { protocols } = strategies;
  const played: Strategies = {
    ...strategies,
    load: (name) => strategies.load(name, manifest.strategy?.sha256 ?? null),
    protocols: {
      ...protocols,
      load: (name) => protocols.load(name, manifest.protocol?.sha256 ?? null),
    },
  };
  const simulation = { name: manifest.simulation, spec: manifest.spec, place };
  const plan = await planOn(simulation, graphs, played, manifest.seed);
  const id = simulationId(plan.spec, plan.executions, plan, manifest.graphs);
  if (id === manifest.id) return { ...plan, id, folder: simulationFolder(plan.name, id) };
  throw inputError(
    `its id ${manifest.id} does not match its content (${id}): someone edited the file, or gossip ${manifest.versions.gossip} computes ids differently. Restore the file, or use that version`,
    { place },
  );
}

/**
 * Refuses a simulation with custom code that is not available. Code runs only from folders that the user has named, because
 * the manifest may come from somebody else.
 *
 * @param results path of the simulation's folder, which may contain a copy of the code
 * @throws GossipError `input` with the flag to add
 */
export function refuseUnnamedCode(
  manifest: Manifest,
  strategies: Strategies,
  results: string,
): void {
  const missing = missingCodeOf(manifest, strategies);
  if (missing === null) return;
  const { kind, name, file, sha256, flag } = missing;
  const found = [codeKey(results, missing), file].find((path) => existsSync(path));
  const folder = found === undefined ? '<its folder>' : shellWord(dirname(found));
  throw inputError(
    `${results}: ${name} is a custom ${kind}, whose code runs only with your permission: read ${found ?? file} (SHA-256 ${sha256}), then add ${flag} ${folder}`,
  );
}

/** Returns the number of pivots for the estimate of betweenness; null if it is exact or not used. */
export function sampleOf({ graphs }: Manifest): number | null {
  return (
    graphs.find(({ betweennessSample }) => betweennessSample !== null)?.betweennessSample ?? null
  );
}
