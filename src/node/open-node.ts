import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError } from '../base/errors/index.ts';
import { registryOfValues } from '../base/plugins/registry.ts';
import { createSha256 } from '../base/runtime/sha256.ts';
import type { ResolveSeed } from '../member/membership/seeds.ts';
import type { Medium } from '../member/saved/saver.ts';
import type { metricsText } from '../server/telemetry/metrics.ts';
import { type Algorithms, createAlgorithms, STRATEGY } from '../strategies/algorithms.ts';
import type { Parameters } from '../strategies/strategy.ts';
import { createHttpTransport, type HttpTransport, type Post } from '../transport/http.ts';
import { listAddresses } from '../transport/names.ts';
import type { PeerListener, PeerTransport } from '../transport/transport.ts';
import { createNodeController, type NodeController } from './controller/controller.ts';
import { createRunnerTurns } from './controller/runner-turns.ts';
import type { TurnParts, Turns } from './controller/turns.ts';
import { createNode } from './node.ts';
import { openNodeStorage } from './saved/storage.ts';
import type { NodeSettings } from './settings.ts';
import { loadWeights, type NodeWeights } from './weights.ts';

/** What a node needs beyond web APIs. */
export interface Platform {
  /** Creates the default transport for neighbors without a URL. Absent if the runtime has no TCP. */
  createTransport?(settings: NodeSettings): PeerTransport;
  /** Looks up a seed for that transport. */
  readonly resolveSeed?: ResolveSeed;
  readonly postExchange: Post;
  openStateFile(settings: NodeSettings): Medium;
  /** Returns the built-in strategies, and those in the folder of the settings. */
  openStrategies(settings: NodeSettings): Algorithms;
  /** If absent, the node has no /metrics. */
  readonly formatMetrics?: typeof metricsText;
}

export interface OpenedNode {
  readonly settings: NodeSettings;
  readonly platform: Platform;
  /** The combinations of parameters that it sweeps. */
  readonly executions: readonly Parameters[];
  /** Tells a runner whether the node has the same settings after a restart. See `NodeState`. */
  readonly settingsHash: string;
  /** See `NodeState`. */
  readonly learningHash: string;
  readonly controller: NodeController;
  readonly transport: HttpTransport;
  readonly listener: PeerListener;
  readonly medium?: Medium;
}

/**
 * Creates a node, and connects it to its transport.
 *
 * @throws GossipError `input` if the algorithm does not match the settings, or the transport cannot listen, and the
 * errors of `openNodeStorage`
 */
export async function openNode(given: NodeSettings, platform: Platform): Promise<OpenedNode> {
  const { name, strategies } = given;
  const weights = await loadWeights(given, () =>
    strategies === undefined
      ? platform.openStrategies(given)
      : createAlgorithms(registryOfValues(STRATEGY, 'strategies', Object.entries(strategies))),
  );
  const settings = { ...given, algorithm: weights.algorithm, numbers: weights.numbers };
  const others = settings.transport ?? createDefaultTransport(settings, platform);
  const transport = createHttpTransport(settings, platform.postExchange, others);
  const medium = settings.stateFile ? platform.openStateFile(settings) : settings.storage;
  const storage = medium ? await openNodeStorage(medium, settings, weights) : undefined;
  const value = storage?.value ?? settings.value;
  const node = createNode({ ...settings, value }, weights, storage?.restored?.node);
  const createTurns = await loadTurns(settings, weights, platform);
  const controller = createNodeController({ node, transport, settings, storage }, createTurns);
  const listener = await transport.listen(name, controller.answer);
  const hash = createSha256();
  hash.update(
    JSON.stringify([weights.codeHash, settings.measures, settings.graphHash, settings.index]),
  );
  const settingsHash = bytesToHex(hash.digest());
  return {
    settings,
    platform,
    executions: weights.executions,
    settingsHash,
    learningHash: weights.learningHash,
    controller,
    transport,
    listener,
    medium,
  };
}

/**
 * Saves a node for the first time, if it was given a `stateFile`. Call it once the node has all its ports, so that a
 * second start of a running node never touches the file.
 *
 * @throws GossipError `input` if that fails
 */
export async function checkStateFile({ controller, settings }: OpenedNode): Promise<void> {
  if (settings.stateFile === undefined || settings.isStateFileDefault) return;
  const problem = await controller.save();
  if (problem !== null) throw inputError(problem);
}

/** Only a node with a period loads the code of a member, because hundreds of others may start at once. */
async function loadTurns(
  settings: NodeSettings,
  { needsMeasures }: NodeWeights,
  { resolveSeed }: Platform,
): Promise<(parts: TurnParts) => Turns> {
  if (settings.period === undefined) return createRunnerTurns;
  const { createClock } = await import('./clock/clock.ts');
  const resolve: ResolveSeed = (!settings.transport && resolveSeed) || (async (seed) => [seed]);
  return (parts) => createClock(parts, needsMeasures, resolve);
}

/** Anyone can use a peer port, so a node whose neighbors all have URLs opens one only if its settings name it. */
function createDefaultTransport(settings: NodeSettings, platform: Platform): PeerTransport | null {
  const { neighbors, seeds, advertise, peerPort, nameOption } = settings;
  const { createTransport } = platform;
  if (seeds.length > 0 && advertise === undefined && seeds.every(({ address }) => address.url))
    throw inputError(
      `${nameOption('advertise')} is missing, and with only URLs in ${nameOption('join')}, this node cannot find out its address: set it to the URL or the host:port at which members reach it`,
    );
  if (listAddresses(settings).some((address) => address?.url === undefined)) {
    if (createTransport !== undefined) return createTransport(settings);
    const withoutUrl = neighbors.find(({ address }) => address?.url === undefined)?.name;
    throw inputError(
      withoutUrl === undefined
        ? `transport is missing, and this runtime has no TCP: give URLs in ${nameOption('join')} and ${nameOption('advertise')}, or pass a transport`
        : `transport is missing, and this runtime cannot reach ${withoutUrl} over TCP: give its URL in ${nameOption('neighbors')}, as in ${withoutUrl}=https://example.org, or pass a transport`,
    );
  }
  if (peerPort === undefined || createTransport === undefined) return null;
  if (settings.peerToken !== undefined && settings.period === undefined)
    settings.log(
      `the TCP port accepts exchanges without ${nameOption('peerToken')}: if no neighbor uses that port, remove ${nameOption('peerPort')}`,
    );
  return createTransport(settings);
}
