import { bytesToHex } from '@noble/hashes/utils.js';
import { inputError } from '../base/errors/index.ts';
import { registryOfValues } from '../base/plugins/registry.ts';
import { createSha256 } from '../base/runtime/sha256.ts';
import type { metricsText } from '../server/telemetry/metrics.ts';
import { type Algorithms, createAlgorithms, STRATEGY } from '../strategies/algorithms.ts';
import type { Parameters } from '../strategies/strategy.ts';
import { createHttpTransport, type HttpTransport, type PostExchange } from '../transport/http.ts';
import type { PeerListener, PeerTransport } from '../transport/transport.ts';
import { createNodeController, type NodeController } from './controller/controller.ts';
import { createNode } from './node.ts';
import type { NodeSettings } from './settings.ts';
import { openNodeStorage } from './storage.ts';
import { loadWeights } from './weights.ts';

/** What a node needs beyond web APIs. */
export interface Platform {
  /** Creates the default transport for neighbors without a URL. Absent if the runtime has no TCP. */
  createTransport?(settings: NodeSettings): PeerTransport;
  readonly postExchange: PostExchange;
  /** Returns the built-in strategies, and those in the folder of the settings. */
  openStrategies(settings: NodeSettings): Algorithms;
  /** If absent, the node has no /metrics. */
  readonly formatMetrics?: typeof metricsText;
}

/** A node that answers its neighbors. */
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
  const storage = await openNodeStorage(settings, weights);
  const node = createNode(settings, weights, storage?.restored?.node);
  const controller = createNodeController(node, transport, settings, storage);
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
  };
}

/** Anyone can use a peer port, so a node whose neighbors all have URLs opens one only if its settings name it. */
function createDefaultTransport(settings: NodeSettings, platform: Platform): PeerTransport | null {
  const { neighbors, peerPort, nameOption } = settings;
  const { createTransport } = platform;
  const withoutUrl = neighbors.find(({ address }) => address?.url === undefined)?.name;
  if (withoutUrl !== undefined) {
    if (createTransport !== undefined) return createTransport(settings);
    throw inputError(
      `transport is missing, and this runtime cannot reach ${withoutUrl} over TCP: give its URL in ${nameOption('neighbors')}, as in ${withoutUrl}=https://example.org, or pass a transport`,
    );
  }
  if (peerPort === undefined || createTransport === undefined) return null;
  if (settings.peerToken !== undefined && settings.period === undefined)
    settings.log(
      `the TCP port accepts exchanges without ${nameOption('peerToken')}: if no neighbor uses that port, remove ${nameOption('peerPort')}`,
    );
  return createTransport(settings);
}
