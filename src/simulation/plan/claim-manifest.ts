import { inputError } from '../../base/errors/index.ts';
import { RULES, VERSION } from '../../base/runtime/index.ts';
import { manifestKey, type Storage } from '../storage/index.ts';
import { type Manifest, manifestText, parseManifest, rulesOf } from './manifest.ts';
import { decisive } from './simulation-id.ts';

/**
 * Writes the manifest, or returns the existing one if the same simulation was started before. Throws GossipError `input` if
 * the existing manifest is of another simulation, or has other rules.
 */
export async function claim(storage: Storage, folder: string, wanted: Manifest): Promise<Manifest> {
  const key = manifestKey(folder);
  const options = { ifAbsent: true, contentType: 'application/json' };
  if (await storage.put(key, manifestText(wanted), options)) return wanted;
  const bytes = await storage.get(key);
  const place = `${storage.describe()}/${key}`;
  const found = parseManifest(bytes ?? new Uint8Array(), place);
  refuseOtherRules(found, place);
  if (isSameSimulation(found, wanted)) return found;
  throw inputError(
    `${storage.describe()}/${folder} holds results of another simulation; choose another --results or --name`,
  );
}

/** Throws GossipError `input` if this version would play the runs of a manifest differently. */
export function refuseOtherRules(manifest: Manifest, place: string): void {
  const rules = rulesOf(manifest);
  if (rules === RULES) return;
  throw inputError(
    `gossip ${manifest.versions.gossip} played its runs with rules ${rules}, but this version (${VERSION.gossip}) has rules ${RULES}: use a version with rules ${rules}, or choose another --results to start again`,
    { place },
  );
}

/** Whether two manifests describe the same simulation. Their formats and file names may differ. */
export function isSameSimulation(one: Manifest, other: Manifest): boolean {
  return JSON.stringify(comparable(one)) === JSON.stringify(comparable(other));
}

function comparable({ simulation, id, seed, schedule, spec, ...rest }: Manifest) {
  // The hash of a graph covers planted communities. Earlier manifests had them only if an algorithm used communities.
  const isPlanted = spec.communities === 'planted';
  return {
    ...{ simulation, id, seed, schedule, spec: decisive(spec) },
    executions: rest.executions,
    strategy: rest.strategy?.sha256,
    protocol: rest.protocol?.sha256,
    graphs: rest.graphs.map((graph) => [
      ...[graph.name, graph.sha256, graph.nodes, graph.edges],
      ...[graph.measureDecimals, isPlanted ? null : graph.communities, graph.betweennessSample],
    ]),
  };
}
