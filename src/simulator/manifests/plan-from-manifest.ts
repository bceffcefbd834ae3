import { existsSync } from 'node:fs';
import { dirname, isAbsolute, normalize } from 'node:path';
import { inputError, msg, setting } from '../../base/errors/index.ts';
import type { CodeHashes } from '../../base/plugins/hashes.ts';
import type { Registry } from '../../base/plugins/registry.ts';
import { type GraphSource, orderNodes } from '../../graph/index.ts';
import type { Strategies } from '../model/strategies.ts';
import { planOn, type SimulationPlan } from '../plan/plan.ts';
import { computeGraphHashes } from '../plan/plan-graph.ts';
import { withStoredParameters } from '../plan/rules.ts';
import { simulationId } from '../plan/simulation-id.ts';
import type { CodeKind } from '../results/index.ts';
import { codeKey, listUnstoredFiles, simulationFolder } from '../results/index.ts';
import {
  connectionOf,
  endsCutOff,
  hasUnderflow,
  type Manifest,
  parsePluginName,
  rulesOf,
  runGraphsOf,
  timedKindOf,
} from './manifest.ts';

/**
 * Rebuilds the plan that a manifest describes.
 *
 * @param place the name of the manifest in messages
 * @param graphs all or some of the manifest's graphs, in manifest order. If a graph was disconnected, pass the version
 * that was actually simulated.
 * @throws GossipError `input` if a graph or the custom code has changed, or the id does not match the manifest
 */
export async function planFromManifest(
  manifest: Manifest,
  place: string,
  graphs: readonly GraphSource[],
  strategies: Strategies,
): Promise<SimulationPlan> {
  for (const source of graphs) {
    const { sha256 } = manifest.graphs.find(({ name }) => name === source.name) ?? {};
    if (computeGraphHashes(orderNodes(source, manifest.spec.orderNodes)).sha256 !== sha256) {
      throw inputError(`the graph ${source.name} is not the one in ${place}: its SHA-256 differs`, {
        place: source.file,
      });
    }
  }
  const pinned: Strategies = {
    ...pinVersion(strategies, manifest.strategy),
    protocols: pinVersion(strategies.protocols, manifest.protocol ?? null),
  };
  const simulation = {
    name: manifest.simulation,
    spec: manifest.spec,
    place,
    isStored: true as const,
  };
  const connections = graphs.map(({ name }) =>
    connectionOf(manifest.graphs.find((graph) => graph.name === name)!),
  );
  const current = await planOn(simulation, graphs, pinned, manifest.seed, connections);
  const plan = {
    ...current,
    rules: rulesOf(manifest),
    runGraphs: runGraphsOf(manifest),
    underflows: hasUnderflow(manifest),
    timedKind: timedKindOf(manifest),
    addedOutcomes: manifest.format === 1 ? undefined : manifest.addedOutcomes,
    limitsDatagrams: manifest.format === 1 ? undefined : manifest.limitsDatagrams,
    executions: withStoredParameters(current, manifest.executions),
  };
  const id = simulationId(plan.spec, plan.executions, plan, manifest.graphs);
  const folder = simulationFolder(plan.name, id);
  if (id === manifest.id) return { ...plan, id, folder, endsCutOff: endsCutOff(manifest) };
  throw inputError(
    `the id ${manifest.id} in the manifest does not match the id computed from its content (${id}): someone edited the file, or gossip ${manifest.versions.gossip} computes ids differently. Restore the file, or use that version of gossip`,
    { place },
  );
}

/**
 * Returns a registry that loads only the version of the code that the manifest recorded. If the manifest has no hashes
 * of imports, they are dropped from the loaded code too, so that they do not affect the simulation id.
 */
function pinVersion<Loaded extends CodeHashes>(
  registry: Registry<Loaded>,
  recorded: CodeHashes | null,
): Registry<Loaded> {
  return {
    ...registry,
    load: async (name) => ({
      ...(await registry.load(name, recorded)),
      imports: recorded?.imports,
    }),
  };
}

/**
 * Rejects a simulation whose custom code is not available. Code runs only from folders that the user has specified,
 * because the manifest may come from someone else.
 *
 * @param results path of the simulation's folder, which may contain a copy of the code
 * @throws GossipError `input` that names the option to add
 */
export function rejectUnavailableCode(
  manifest: Manifest,
  strategies: Strategies,
  results: string,
): void {
  const missing = findMissingCode(manifest, strategies);
  if (missing === null) return;
  const { kind, name, file, sha256, imports, option } = missing;
  if (manifest.protocol?.isExecutable && kind === 'protocol') {
    // The stored copy is not executable, and lacks any files that the program reads, so suggest the original.
    throw inputError(
      msg`${results}: ${name} is an executable, which runs only with your permission: review ${file} (SHA-256 ${sha256}), then pass ${isAbsolute(file) ? setting({ programs: file }) : msg`its path in ${setting('programs')}`} to gossip run or gossip verify`,
    );
  }
  const unstored = listUnstoredFiles(results, missing, existsSync);
  const copy = unstored.length === 0 ? normalize(codeKey(results, missing)) : undefined;
  const found = copy ?? (isAbsolute(file) && existsSync(file) ? file : undefined);
  const lack = existsSync(results) ? `, because the results lack ${unstored.join(', ')}` : '';
  const fix =
    found === undefined
      ? msg`name its folder in ${setting(option)}${lack}`
      : msg`add ${setting({ [option]: dirname(found) })}`;
  throw inputError(
    msg`${results}: ${name} is a custom ${kind}, whose code runs only with your permission: review ${found ?? file} (SHA-256 ${sha256})${imports ? ' and its imports' : ''}, then ${fix}`,
  );
}

/**
 * Returns the number of sampled source nodes (pivots) from which betweenness is estimated; null if betweenness is exact
 * or not used.
 */
export function findBetweennessSample({ graphs }: Manifest): number | null {
  return (
    graphs.find(({ betweennessSample }) => betweennessSample !== null)?.betweennessSample ?? null
  );
}

/** A custom strategy or protocol of a simulation. */
export interface CustomCode extends CodeHashes {
  readonly kind: CodeKind;
  /**
   * The name of the strategy or protocol in the simulation's spec. If the spec combines two protocols, this is only the
   * custom protocol's name, not the combined name.
   */
  readonly name: string;
  /** The name of the code's file. Older manifests have its absolute path. */
  readonly file: string;
  /** The SHA-256 of the code's file, in hex. */
  readonly sha256: string;
  /** The option with which the user specifies the folder that contains the code. */
  readonly option: 'strategies' | 'protocols';
}

/** Returns the custom code of a simulation: its strategy, then its protocol. */
export function listCustomCode({ spec, strategy, protocol }: Manifest): CustomCode[] {
  const codes: CustomCode[] = [];
  if (strategy !== null) {
    codes.push({ kind: 'strategy', name: spec.algorithm, ...strategy, option: 'strategies' });
  }
  if (protocol !== undefined) {
    codes.push({
      kind: 'protocol',
      name: spec.protocol!.includes('+')
        ? parsePluginName(protocol.file, protocol.isExecutable)!
        : spec.protocol!,
      ...protocol,
      option: 'protocols',
    });
  }
  return codes;
}

/**
 * Returns the simulation's first custom strategy or protocol that is not available, or null if all are available. Does
 * not execute any custom code.
 */
export function findMissingCode(manifest: Manifest, strategies: Strategies): CustomCode | null {
  const known = { strategy: strategies, protocol: strategies.protocols };
  const isMissing = ({ kind, name }: CustomCode) => !known[kind].isCustom(name);
  return listCustomCode(manifest).find(isMissing) ?? null;
}
