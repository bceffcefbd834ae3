import { inputError, msg, offer, setting } from '../../base/errors/index.ts';
import { fingerprint } from '../../base/plugins/hashes.ts';
import { VERSION } from '../../base/runtime/index.ts';
import type { Storage } from '../../storage/index.ts';
import { LATEST_RULES } from '../plan/rules.ts';
import { pickIdFields } from '../plan/simulation-id.ts';
import { manifestKey } from '../results/index.ts';
import { formatContinueCommand } from './continue-command.ts';
import { endsCutOff, type Manifest, manifestText, parseManifest, rulesOf } from './manifest.ts';

/**
 * Writes the manifest to a results folder, and returns it. If the same simulation was started in that folder before,
 * returns the existing manifest instead.
 *
 * @throws GossipError `input` if the existing manifest belongs to a different simulation, or uses simulation rules from
 * a later version of Gossip
 */
export async function claim(storage: Storage, folder: string, wanted: Manifest): Promise<Manifest> {
  const key = manifestKey(folder);
  const options = { ifAbsent: true, contentType: 'application/json' };
  if (await storage.put(key, manifestText(wanted), options)) return wanted;
  const bytes = await storage.get(key);
  const place = `${storage.describe()}/${key}`;
  const found = parseManifest(bytes ?? new Uint8Array(), place);
  rejectNewerRules(found, place);
  if (!isSameSimulation(found, wanted)) {
    throw inputError(
      msg`${storage.describe()}/${folder} holds results of another simulation; choose another ${setting('results')} folder${offer` or another ${'name'}`}`,
    );
  }
  if (endsCutOff(found) === endsCutOff(wanted)) return found;
  throw inputError(
    msg`${storage.describe()}/${folder} holds the same simulation with a different stopping rule: the stored runs ${endsCutOff(found) ? 'end' : 'continue'} when nodes are permanently cut off; choose another ${setting('results')} folder, or finish the stored simulation as it began:\n${formatContinueCommand(storage, folder)}`,
  );
}

/** Throws GossipError `input` if a manifest uses simulation rules from a later version of Gossip. */
export function rejectNewerRules(manifest: Manifest, place: string): void {
  const rules = rulesOf(manifest);
  if (rules <= LATEST_RULES) return;
  throw inputError(
    msg`gossip ${manifest.versions.gossip} ran this simulation with revision ${rules} of the simulation rules, but this version (${VERSION.gossip}) only supports revisions up to ${LATEST_RULES}: use a newer version that supports revision ${rules}, or choose another ${setting('results')} folder to start again`,
    { place },
  );
}

/** Whether two manifests describe the same simulation. Their formats and file names may differ. */
export function isSameSimulation(manifest: Manifest, other: Manifest): boolean {
  return JSON.stringify(comparable(manifest)) === JSON.stringify(comparable(other));
}

function comparable({ simulation, id, seed, schedule, spec, ...rest }: Manifest) {
  // Do not compare communities that are stored with the graph (`planted`), because the graph's hash already includes
  // them. Manifests from earlier versions only recorded such communities if an algorithm used them.
  const isPlanted = spec.communities === 'planted';
  return {
    simulation,
    id,
    seed,
    schedule,
    spec: pickIdFields(spec),
    executions: rest.executions,
    strategy: rest.strategy && fingerprint(rest.strategy),
    protocol: rest.protocol && fingerprint(rest.protocol),
    graphs: rest.graphs.map((graph) => [
      graph.name,
      graph.sha256,
      graph.nodes,
      graph.edges,
      graph.measureDecimals,
      isPlanted ? null : graph.communities,
      graph.betweennessSample,
    ]),
  };
}
