import { bytesToHex } from '@noble/hashes/utils.js';
import { registryOfValues } from '../../base/plugins/registry.ts';
import { createSha256 } from '../../base/runtime/sha256.ts';
import { createStrategies, STRATEGY } from '../../model/strategies/algorithms.ts';
import type { Parameters, Strategies } from '../../model/strategies/index.ts';
import type { metricsText } from '../telemetry/metrics.ts';
import { createNodeHost, type NodeHost } from './host.ts';
import { createNode } from './node.ts';
import type { NodeSettings } from './settings.ts';
import type { PeerListener, PeerTransport } from './transport.ts';
import { loadWeights } from './weights.ts';

/** What a node needs beyond web APIs. */
export interface Platform {
  /** Creates the transport of a node whose options name none. */
  createTransport(settings: NodeSettings): PeerTransport;
  /** Returns the built-in strategies, and those in the folder of the settings. */
  openStrategies(settings: NodeSettings): Strategies;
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
  readonly host: NodeHost;
  readonly listener: PeerListener;
}

/**
 * Creates a node, and connects it to its transport.
 *
 * @throws GossipError `input` if the algorithm does not match the settings, or the transport cannot listen
 */
export async function openNode(settings: NodeSettings, platform: Platform): Promise<OpenedNode> {
  const { name, strategies } = settings;
  const weights = await loadWeights(settings, () =>
    strategies === undefined
      ? platform.openStrategies(settings)
      : createStrategies(registryOfValues(STRATEGY, 'strategies', Object.entries(strategies))),
  );
  const transport = settings.transport ?? platform.createTransport(settings);
  const host = createNodeHost(createNode(settings, weights), transport, settings);
  const listener = await transport.listen(name, host.answer);
  const hash = createSha256();
  hash.update(
    JSON.stringify([weights.codeHash, settings.measures, settings.graphHash, settings.index]),
  );
  const settingsHash = bytesToHex(hash.digest());
  return { settings, platform, executions: weights.executions, settingsHash, host, listener };
}
